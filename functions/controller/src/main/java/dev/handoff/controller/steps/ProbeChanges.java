package dev.handoff.controller.steps;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Rule;
import dev.handoff.placement.AttributeCondition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes a probe's value to the journal when it crosses a threshold in a location rule. Other
 * measurements are not recorded, except that each node's record lists which probes have passed.
 */
public final class ProbeChanges {
  /**
   * The number of undelivered events at which no more probe changes are recorded until the outbox
   * has been delivered. The limit keeps the record small.
   */
  private static final int MAX_OUTBOX_SIZE = 50;

  private ProbeChanges() {}

  public static ClusterRecord recordChanges(
      ClusterRecord record, ClusterLiveness liveness, Instant now) {
    Stream<Rule> rules =
        record.spec().constraints().stream()
            .flatMap(constraint ->
                constraint instanceof Constraint.ByRule by ? Stream.of(by.rule()) : Stream.empty());
    Stream<Rule> elections =
        record.spec().probes().stream()
            .filter(Probe.Primary.class::isInstance)
            .map(probe ->
                new Rule.Compare(
                    probe.name(), Rule.Operator.EQ, Probe.Primary.PASSES, Rule.Type.STRING));
    List<AttributeCondition> conditions =
        Stream.concat(rules, elections).flatMap(AttributeCondition::allIn).toList();
    ClusterRecord next = record;
    for (LivenessVerdict verdict : liveness.verdicts()) {
      if (verdict instanceof LivenessVerdict.Alive(Beat beat, _)) {
        next = withPassedProbes(next, beat);
      }
    }
    for (AttributeCondition condition : conditions) {
      for (LivenessVerdict verdict : liveness.verdicts()) {
        if (verdict instanceof LivenessVerdict.Alive(Beat beat, _)
            && next.outbox().size() < MAX_OUTBOX_SIZE) {
          next = recordIfThresholdCrossed(next, condition, beat, now);
        }
      }
    }
    return next;
  }

  /**
   * Returns the record with the node's list of passed probes updated. Probes that pass in this
   * heartbeat are added, and probes that are no longer in the spec are removed.
   */
  private static ClusterRecord withPassedProbes(ClusterRecord record, Beat beat) {
    NodeRecord node = record.node(beat.node());
    List<String> passed =
        record
            .spec()
            .namedProbes()
            .filter(probe ->
                node.passedProbes().contains(probe.name())
                    || probe.isPass(beat.attributes().get(probe.name())))
            .map(Probe::name)
            .toList();
    return passed.equals(node.passedProbes())
        ? record
        : record.withNode(beat.node(), node.withPassedProbes(passed));
  }

  private static ClusterRecord recordIfThresholdCrossed(
      ClusterRecord record, AttributeCondition condition, Beat beat, Instant now) {
    NodeRecord node = record.node(beat.node());
    if (beat.beacon().measuring() || !condition.distinguishes(node.probes(), beat.attributes())) {
      return record;
    }
    String probe = condition.attribute();
    String value = beat.attributes().get(probe);
    Map<String, String> values = new TreeMap<>(node.probes());
    String before = value == null ? values.remove(probe) : values.put(probe, value);
    ClusterEvent event = new ClusterEvent.ProbeChanged(beat.node(), probe, before, value);
    for (Probe each : record.spec().probes()) {
      if (each instanceof Probe.Primary primary && primary.name().equals(probe)) {
        event =
            new ClusterEvent.PrimaryChanged(
                primary.group(), beat.node(), Probe.Primary.Result.of(value));
      }
    }
    Map<String, NodeRecord> nodes = new TreeMap<>(record.nodes());
    nodes.put(beat.node(), node.withProbes(values));
    return record.withNodes(nodes).withEvent(now, event);
  }
}
