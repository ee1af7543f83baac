package dev.handoff.placement;

import dev.handoff.events.spec.Rule;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;

/** A part of a location rule that tests one node attribute. */
public record AttributeCondition(String attribute, Rule rule) {

  /**
   * Returns all conditions of a rule that test a node attribute, in the order in which they appear.
   */
  public static Stream<AttributeCondition> allIn(Rule rule) {
    return switch (rule) {
      case Rule.Defined r -> Stream.of(new AttributeCondition(r.attribute(), r));
      case Rule.NotDefined r -> Stream.of(new AttributeCondition(r.attribute(), r));
      case Rule.Compare r -> Stream.of(new AttributeCondition(r.attribute(), r));
      case Rule.Between _ -> Stream.empty();
      case Rule.All r -> r.rules().stream().flatMap(AttributeCondition::allIn);
      case Rule.Any r -> r.rules().stream().flatMap(AttributeCondition::allIn);
    };
  }

  /** Returns whether this condition is true for exactly one of the two sets of node attributes. */
  public boolean distinguishes(Map<String, String> one, Map<String, String> other) {
    return matches(one) != matches(other);
  }

  private boolean matches(Map<String, String> attributes) {
    return matches(rule, attributes);
  }

  /**
   * Returns whether a rule is true for a node with these attributes. The rule must not test the
   * date.
   */
  public static boolean matches(Rule rule, Map<String, String> attributes) {
    return RuleEvaluator.matches(
        rule, new Candidate("", Candidate.Availability.ONLINE, attributes), Instant.EPOCH);
  }
}
