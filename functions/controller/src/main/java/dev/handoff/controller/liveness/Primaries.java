package dev.handoff.controller.liveness;

import dev.handoff.controller.eligibility.Eligibility;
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
 * The nodes that say they are the primary of a group which follows a check. Placement, status and
 * alerts all count them here.
 *
 * <p>Placement keeps one rule: <em>if exactly one node passes, the group belongs there, and
 * otherwise it stays where it is</em>. There is no tie-break. After a failover by Redis Sentinel
 * the newer of two claims is right, and after a restart of the old master it is wrong.
 */
public record Primaries(
    ClusterRecord record, GroupSpec group, Probe.Primary check, ClusterLiveness liveness) {

  /** Returns the primaries of a group; empty if it follows no check. */
  public static Optional<Primaries> of(
      ClusterRecord record, GroupSpec group, ClusterLiveness liveness) {
    return record
        .spec()
        .followedBy(group.name())
        .map(check -> new Primaries(record, group, check, liveness));
  }

  /** Returns the reachable nodes on which the check passes, in the order of the spec. */
  public List<String> passingNodes() {
    return record.spec().nodes().stream()
        .map(NodeSpec::name)
        .filter(node -> Probe.Primary.PASSES.equals(primaryCheckResultOf(node)))
        .filter(node -> liveness.heartbeatOf(node).filter(record.node(node)::isInDoubt).isEmpty())
        .toList();
  }

  /**
   * Returns the node on which the group belongs; empty: it stays. A node that an operator has
   * barred does not compete, so a ban settles which of two primaries gets the clients.
   */
  public Optional<String> findSolePrimary() {
    List<String> allowed =
        passingNodes().stream()
            .filter(node -> !Eligibility.isExcludedBySpecOrOperator(record, group, node))
            .toList();
    // The check is new, and one node reports before the others. It may not be the only primary.
    return allowed.size() == 1
            && !record.pending().probes().contains(check.name())
            && !ownerMayBePrimary()
        ? Optional.of(allowed.getFirst())
        : Optional.empty();
  }

  /**
   * Returns whether an owner that is neither lost nor barred may be a primary, although it does not
   * say so now.
   */
  private boolean ownerMayBePrimary() {
    String owner = record.group(group.name()).owner();
    if (owner == null
        || passingNodes().contains(owner)
        || Eligibility.isExcludedBySpecOrOperator(record, group, owner)) {
      return false;
    }
    // All nodes have lost the store, and a former primary is the first to get through again.
    return Probe.Primary.PASSES.equals(primaryCheckResultOf(owner))
        || refusesPlanContainingCheck(owner);
  }

  /** Returns whether a node has no result because it refuses the plan that brought the check. */
  private boolean refusesPlanContainingCheck(String node) {
    return primaryCheckResultOf(node) == null
        && liveness.heartbeatOf(node).filter(beat -> beat.beacon().refusesPlan()).isPresent();
  }

  /** Returns whether every node has a result. */
  public boolean allNodesHaveResult() {
    return record.spec().nodes().stream()
        .allMatch(node -> primaryCheckResultOf(node.name()) != null);
  }

  /** Returns why the check keeps the group off a node; empty: it does not. */
  public Optional<String> ineligibilityReason(String node) {
    if (findSolePrimary().map(node::equals).orElseGet(() -> isGroupOnOrMovingTo(node))) {
      return Optional.empty();
    }
    return Optional.of(
        passingNodes().contains(node) ? "it is not the only primary" : describeWhyNotPrimary(node));
  }

  /**
   * Returns whether the group is on a node, or on its way there. A group that is being adopted has
   * no owner yet, but a node may run it.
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

  /** Returns whether a node could not tell if it became the primary. */
  public boolean cannotRunCheck(String node) {
    return Probe.Primary.UNKNOWN.equals(primaryCheckResultOf(node))
        || refusesPlanContainingCheck(node);
  }

  /** Returns why clients that reach a node find no primary; empty: they do, or it is not known. */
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
   * Returns why the check last failed on each node, to append to a sentence. It is empty if a node
   * passes, because the others are then ordinary replicas.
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

  /** Returns the value of the probe on a node; null if the node is lost, or has none. */
  private @Nullable String primaryCheckResultOf(String node) {
    Beat beat = liveness.heartbeatOf(node).orElse(null);
    if (beat == null) {
      return null;
    }
    // The owner's beacon restarts while two nodes pass. Its missing result must not break the tie.
    Assignment assignment = record.group(group.name());
    boolean ownerBeaconRestarted =
        beat.beacon().measuring()
            && node.equals(assignment.owner())
            && beat.boot().equals(assignment.ownerBoot());
    // One check of the true primary times out. The address would go to the stale one, and stay.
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
   * Returns whether another node has claimed to be the primary for so long that the owner's check
   * has passed meanwhile. In an ordinary switchover the new primary may only be the first to
   * report.
   */
  private boolean hasLastingPrimaryConflict(String owner) {
    LastBeat last = record.node(owner).lastBeat();
    Duration checkDuration = check.timing().interval().plus(check.timing().timeout());
    return last != null
        && record.warnings().stream()
            .filter(tie -> tie.warning().kind() == WarningKind.SEVERAL_PRIMARIES)
            .filter(tie -> group.name().equals(tie.warning().group()))
            .anyMatch(tie ->
                tie.raised() != null || last.since().isAfter(tie.since().plus(checkDuration)));
  }
}
