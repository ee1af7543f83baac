package dev.handoff.importer.model;

import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Kind;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.ConfiguredConstraint.ResourceSet;
import dev.handoff.importer.model.ConfiguredConstraint.SetConstraint;
import dev.handoff.importer.model.Settings.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Expands a constraint on resource sets into constraints between pairs of resources, as Pacemaker
 * does.
 */
final class Sets {

  private static final int MAX_PAIRS = 2_000;

  private final SetConstraint constraint;

  private final List<ConfiguredConstraint> pairs = new ArrayList<>();

  Sets(SetConstraint constraint) {
    this.constraint = constraint;
  }

  List<ConfiguredConstraint> expandToPairs()
      throws MalformedConfigurationException, UnsupportedFeatureException {
    ResourceSet previousSet = null;
    for (ResourceSet set : constraint.sets()) {
      if (constraint.kind() == Kind.ORDER
          && !set.settings().booleanValue("require-all", true)
          && set.members().size() > 1) {
        throw new UnsupportedFeatureException(
            "waiting for one of several is not supported (require-all=false)");
      }
      if (set.settings().booleanValue("sequential", true)) {
        for (int i = 1; i < set.members().size(); i++) {
          addConstraintsWithinSet(set, set.members().subList(0, i), set.members().get(i));
        }
      }
      if (previousSet != null) {
        addConstraintsBetweenSets(previousSet, set);
      }
      previousSet = set;
    }
    return pairs;
  }

  /**
   * Adds the constraint between a member of a sequential set and the previous member. A colocation
   * with a negative score gets a constraint for every earlier member, because the member must avoid
   * them all.
   */
  private void addConstraintsWithinSet(ResourceSet set, List<String> earlierMembers, String member)
      throws MalformedConfigurationException {
    if (constraint.kind() == Kind.COLOCATION
        && set.settings().withDefaults(constraint.settings()).value("score", "").startsWith("-")) {
      for (String earlierMember : earlierMembers) {
        addPairConstraint(member, earlierMember, set, set);
      }
    } else if (constraint.kind() == Kind.ORDER
        || !set.settings().value("ordering", "group").equals("group")) {
      addPairConstraint(earlierMembers.getLast(), member, set, set);
    } else {
      addPairConstraint(member, earlierMembers.getLast(), set, set);
    }
  }

  /**
   * Adds the constraints between the members of two consecutive resource sets. Of a sequential set,
   * only the first or last member is used, because the other members are already chained to it.
   */
  private void addConstraintsBetweenSets(ResourceSet earlier, ResourceSet later)
      throws MalformedConfigurationException {
    if (earlier.members().isEmpty() || later.members().isEmpty()) {
      return;
    }
    boolean isOrder = constraint.kind() == Kind.ORDER;
    List<String> from = earlier.members();
    List<String> to = later.members();
    // Default 'sequential' to false for an order constraint, because an order applies to all
    // members of a set unless the set is explicitly sequential.
    if (earlier.settings().booleanValue("sequential", !isOrder)) {
      from = List.of(isOrder ? from.getLast() : from.getFirst());
    }
    if (later.settings().booleanValue("sequential", !isOrder)) {
      to = List.of(isOrder ? to.getFirst() : to.getLast());
    }
    for (String firstId : from) {
      for (String secondId : to) {
        addPairConstraint(firstId, secondId, earlier, later);
      }
    }
  }

  private void addPairConstraint(
      String firstId, String secondId, ResourceSet firstSet, ResourceSet secondSet)
      throws MalformedConfigurationException {
    if (pairs.size() == MAX_PAIRS) {
      throw new MalformedConfigurationException(
          constraint.line(), 0, "a constraint of more than " + MAX_PAIRS + " pairs");
    }
    Map<String, Setting> settings = new LinkedHashMap<>(constraint.settings().byName());
    boolean isOrder = constraint.kind() == Kind.ORDER;
    if (firstSet.equals(secondSet)) {
      for (String name : isOrder ? List.of("kind", "symmetrical") : List.of("score")) {
        putIfNotNull(settings, name, firstSet.settings().get(name));
      }
    }
    String setAttribute = isOrder ? "action" : "role";
    putIfNotNull(
        settings, isOrder ? "first-action" : "rsc-role", firstSet.settings().get(setAttribute));
    putIfNotNull(
        settings,
        isOrder ? "then-action" : "with-rsc-role",
        secondSet.settings().get(setAttribute));
    Settings pairSettings = new Settings(settings);
    pairs.add(
        isOrder
            ? new Order(constraint.id(), constraint.line(), firstId, secondId, pairSettings)
            : new Colocation(constraint.id(), constraint.line(), firstId, secondId, pairSettings));
  }

  private static void putIfNotNull(
      Map<String, Setting> settings, String name, @Nullable Setting setting) {
    if (setting != null) {
      settings.put(name, setting);
    }
  }
}
