package dev.handoff.controller.liveness;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.events.Beat;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Probe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Determines which nodes claim to be a database's primary, for a group that follows the primary by
 * a {@code follows} check. Placement, status and alerts all use this class.
 *
 * <p>Placement applies one rule: <em>if exactly one node passes the check, the group belongs on
 * that node, and otherwise the group stays where it is</em>. There is no tie-break, because neither
 * claim is always right. For example, the newer claim is right after a failover by Redis Sentinel,
 * but wrong after a restart of the old master.
 */
public record Primaries(
    ClusterRecord record, GroupSpec group, Probe.Primary check, ClusterLiveness liveness) {

  /** Returns the primaries of a group, or empty if the group has no {@code follows} check. */
  public static Optional<Primaries> of(
      ClusterRecord record, GroupSpec group, ClusterLiveness liveness) {
    return record
        .spec()
        .followedBy(group.name())
        .map(check -> new Primaries(record, group, check, liveness));
  }

  /**
   * Returns the reachable nodes that pass the {@code follows} check and so claim to be the primary,
   * in the order of the spec.
   */
  public List<String> passingNodes() {
    return record.spec().nodes().stream()
        .map(NodeSpec::name)
        .filter(node -> Probe.Primary.PASSES.equals(primaryCheckResultOf(node)))
        .filter(node -> liveness.heartbeatOf(node).filter(record.node(node)::isInDoubt).isEmpty())
        .toList();
  }

  /**
   * Returns the only node that claims to be the primary, or empty if there is no clear primary and
   * the group should stay where it is. Nodes that are banned, on standby or forbidden by the spec
   * are ignored, so an operator can use a ban to choose between two primaries.
   */
  public Optional<String> findSolePrimary() {
    List<String> allowed =
        passingNodes().stream()
            .filter(node -> !Eligibility.isExcludedBySpecOrOperator(record, group, node))
            .toList();
    // If the check is new, choose no primary until all reachable nodes have reported a result,
    // because the first node to report may not be the only primary.
    return allowed.size() == 1
            && !record.pending().probes().contains(check.name())
            && !ownerMayBePrimary()
        ? Optional.of(allowed.getFirst())
        : Optional.empty();
  }

  /**
   * Returns whether the owner may be a primary although it is not among {@link #passingNodes},
   * because its heartbeat may be outdated or it does not run the check. The result is false if the
   * owner is lost, or is excluded by the spec or an operator.
   */
  private boolean ownerMayBePrimary() {
    String owner = record.group(group.name()).owner();
    if (owner == null
        || passingNodes().contains(owner)
        || Eligibility.isExcludedBySpecOrOperator(record, group, owner)) {
      return false;
    }
    // Assume that the owner is still a primary if its last heartbeat says so, even if that
    // heartbeat is outdated. Otherwise, after a store outage, an old primary could get the group
    // just by reconnecting first.
    return Probe.Primary.PASSES.equals(primaryCheckResultOf(owner))
        || refusesPlanContainingCheck(owner);
  }

  /**
   * Returns whether a node has no result for the {@code follows} check because the node refuses the
   * plan that introduced the check.
   */
  private boolean refusesPlanContainingCheck(String node) {
    return primaryCheckResultOf(node) == null
        && liveness.heartbeatOf(node).filter(beat -> beat.beacon().refusesPlan()).isPresent();
  }

  /** Returns whether every node has reported a result for the {@code follows} check. */
  public boolean allNodesHaveResult() {
    return record.spec().nodes().stream()
        .allMatch(node -> primaryCheckResultOf(node.name()) != null);
  }

  /**
   * Returns why the {@code follows} check keeps the group off a node, or empty if the check allows
   * the node.
   */
  public Optional<String> ineligibilityReason(String node) {
    if (findSolePrimary().map(node::equals).orElseGet(() -> isGroupOnOrMovingTo(node))) {
      return Optional.empty();
    }
    return Optional.of(
        passingNodes().contains(node) ? "it is not the only primary" : describeWhyNotPrimary(node));
  }

  /**
   * Returns whether the group is on a node or is moving to it. A new group has no owner yet, so for
   * a new group this returns whether the node may already be running it.
   */
  private boolean isGroupOnOrMovingTo(String node) {
    Assignment assignment = record.group(group.name());
    return assignment.isNew()
        ? assignment.holders().containsKey(node)
        : node.equals(assignment.destination());
  }

  private String describeWhyNotPrimary(String node) {
    if (refusesPlanContainingCheck(node)) {
      return "it refuses the spec, so it does not run the check that the group follows";
    }
    return cannotRunCheck(node)
        ? "it cannot run the check that the group follows; 'handoff-beacon check' there shows why"
        : "it is not the primary";
  }

  /**
   * Returns whether a node cannot run the {@code follows} check, and so would not notice if it
   * became the primary.
   */
  public boolean cannotRunCheck(String node) {
    return Probe.Primary.UNKNOWN.equals(primaryCheckResultOf(node))
        || refusesPlanContainingCheck(node);
  }

  /**
   * Returns why clients that connect to a node would not reach the primary, or empty if the node is
   * a primary or its result is unknown.
   */
  public Optional<String> whyNotServedBy(String node) {
    String result = primaryCheckResultOf(node);
    List<String> others = passingNodes();
    String elsewhere = "; the check passes on " + String.join(" and ", others);
    if (refusesPlanContainingCheck(node) && !others.isEmpty()) {
      return Optional.of(
          node
              + " refuses the spec, and keeps the group although it may be no primary"
              + elsewhere);
    }
    if (result == null || result.equals(Probe.Primary.PASSES)) {
      return Optional.empty();
    }
    if (!others.isEmpty()) {
      return Optional.of(node + " is not the primary" + elsewhere);
    }
    if (cannotRunCheck(node)) {
      return Optional.of(node + ": " + describeWhyNotPrimary(node) + describeCheckFailures());
    }
    return Optional.of(
        liveness.nodes().stream()
            .filter(this::refusesPlanContainingCheck)
            .map(refusing -> "; " + refusing + " refuses the spec, so it does not run the check")
            .collect(Collectors.joining("", "no node is the primary", describeCheckFailures())));
  }

  /**
   * Returns why the {@code follows} check last failed on each node, as text in parentheses to
   * append to a sentence. Returns an empty string if any node passes, because the other nodes are
   * then ordinary replicas.
   */
  public String describeCheckFailures() {
    Map<String, List<String>> nodesByReason = new LinkedHashMap<>();
    for (NodeSpec node : record.spec().nodes()) {
      liveness
          .heartbeatOf(node.name())
          .map(beat -> beat.beacon().notPrimary().get(group.name()))
          .ifPresent(
              why -> nodesByReason.computeIfAbsent(why, _ -> new ArrayList<>()).add(node.name()));
    }
    return nodesByReason.isEmpty() || !passingNodes().isEmpty()
        ? ""
        : nodesByReason.entrySet().stream()
            .map(entry -> "on " + String.join(" and ", entry.getValue()) + ": " + entry.getKey())
            .collect(Collectors.joining("; ", " (", ")"));
  }

  /**
   * Returns the result of the {@code follows} check on a node, or null if the node is lost or has
   * no result.
   */
  private @Nullable String primaryCheckResultOf(String node) {
    Beat beat = liveness.heartbeatOf(node).orElse(null);
    if (beat == null) {
      return null;
    }
    // If the owner's beacon has just restarted and has no result yet, use the recorded result.
    // Otherwise, while two nodes claim to be the primary, the restart would move the group.
    Assignment assignment = record.group(group.name());
    boolean ownerBeaconRestarted =
        beat.beacon().measuring()
            && node.equals(assignment.owner())
            && beat.boot().equals(assignment.ownerBoot());
    // While two nodes claim to be the primary, ignore the owner's first few failed checks.
    // Otherwise, one timeout on the true primary would move the address to the stale primary, where
    // it would stay.
    if (node.equals(assignment.owner())
        && beat.beacon().wavering().contains(group.name())
        && hasLastingPrimaryConflict(node)) {
      return Probe.Primary.PASSES;
    }
    String value = beat.attributes().get(check.name());
    return value == null && ownerBeaconRestarted
        ? record.node(node).probes().get(check.name())
        : value;
  }

  /**
   * Returns whether the owner and another node have both claimed to be the primary for longer than
   * one run of the check. A shorter overlap is not a conflict, because in an ordinary switchover of
   * the database, the new primary may simply report first.
   */
  private boolean hasLastingPrimaryConflict(String owner) {
    LastBeat last = record.node(owner).lastBeat();
    Duration checkDuration = check.timing().interval().plus(check.timing().timeout());
    return last != null
        && ActiveWarning.find(record, WarningKind.SEVERAL_PRIMARIES, group.name()).stream()
            .anyMatch(tie ->
                tie.raised() != null || last.since().isAfter(tie.since().plus(checkDuration)));
  }
}
