package dev.handoff.controller.liveness;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.LivenessVerdict.Unreachable.Caveat;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.link.LinkReport.State;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.SelfFencing;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refines the verdicts of {@link Liveness} with the nodes' reports about the peer link, their
 * optional direct connection. It implements the three rules in docs/explanation/peer-link.md:
 * failsafe mode, fast detection and release.
 */
final class LinkEvidence {

  private final Evidence evidence;
  private final ClusterRecord record;
  private final Map<String, LivenessVerdict> storeVerdicts;

  private LinkEvidence(Evidence evidence, Map<String, LivenessVerdict> storeVerdicts) {
    this.evidence = evidence;
    this.record = evidence.record();
    this.storeVerdicts = storeVerdicts;
  }

  static Map<String, LivenessVerdict> refineVerdicts(
      Evidence evidence, Map<String, LivenessVerdict> storeVerdicts) {
    Map<String, LivenessVerdict> verdicts = new TreeMap<>(storeVerdicts);
    verdicts.replaceAll(new LinkEvidence(evidence, storeVerdicts)::refineVerdict);
    return verdicts;
  }

  private LivenessVerdict refineVerdict(String node, LivenessVerdict storeVerdict) {
    Beat beat = storeVerdict.lastBeat().orElse(null);
    LinkReport ownReport = beat == null ? null : beat.link();
    LivenessVerdict verdict = storeVerdict;
    if (beat != null && ownReport != null && !beat.leaving()) {
      // Failsafe mode: treat the node as alive if a peer still reaches it over the link. In that
      // case, the node's heartbeats have stopped only because it cannot reach the store.
      Optional<String> witness =
          verdict.canTakeGroups() ? Optional.empty() : findPeerConfirmingFailsafe(beat, ownReport);
      if (witness.isPresent()) {
        return new LivenessVerdict.Alive(beat, witness.get());
      }
      // Fast detection: if all live peers have lost their link to the node, declare the node
      // unreachable without waiting for the heartbeat timeout.
      LinkSpec link = record.spec().beat().link();
      if (link != null && !verdict.isOffline() && isReportedLostByAllPeers(beat, ownReport)) {
        verdict = LivenessVerdict.Unreachable.afterBeat(beat, link.timeout().multipliedBy(2));
      }
    }
    if (!(verdict instanceof LivenessVerdict.Unreachable unreachable)) {
      return verdict;
    }
    // Assume that the node may still be serving until a peer reports that its self-fencing lease
    // has expired. Missing heartbeats do not prove this, because peers can extend the lease over
    // the peer link. The last heartbeat may be malformed or outdated, so also ask the record
    // whether the node uses the link.
    boolean usesLink = ownReport != null || record.beatTimingOf(node).link() != null;
    boolean selfFences = record.spec().selfFencing().action() != SelfFencing.Action.IGNORE;
    Set<Caveat> caveats = EnumSet.noneOf(Caveat.class);
    if (usesLink && selfFences && !hasPeerReportedLeaseExpired(node, ownReport, unreachable)) {
      caveats.add(Caveat.LEASE_MAY_LAST);
    }
    if (beat != null && !Liveness.isNextHeartbeatOverdue(evidence, beat)) {
      caveats.add(Caveat.ONLY_REPORTED_BY_PEERS);
    }
    return new LivenessVerdict.Unreachable(
        beat, unreachable.malformedText(), unreachable.unreachableFor(), caveats);
  }

  /**
   * Returns a peer that can still reach an owner that is cut off from the state store, or empty if
   * the owner is not in failsafe mode. Declaring an owner lost stops its services, because its
   * peers no longer extend its lease. The controller therefore declares such an owner lost only if
   * the owner has new orders that it cannot read, or if another node may serve better.
   */
  private Optional<String> findPeerConfirmingFailsafe(Beat beat, LinkReport ownReport) {
    String node = beat.node();
    List<String> ownedGroups =
        record.groups().keySet().stream()
            .filter(group -> node.equals(record.group(group).owner()))
            .toList();
    if (ownedGroups.isEmpty() || !hasCarriedOutAllOrders(beat, ownedGroups)) {
      return Optional.empty();
    }
    // Consider only the peers that the owner's last heartbeat lists. A node that joined later has
    // no link to the owner, and the owner's lease does not depend on that node.
    List<String> peers =
        livePeersOf(node)
            .filter(peer -> ownReport.peers().stream().anyMatch(known -> known.node().equals(peer)))
            .toList();
    if (!peers.stream().allMatch(peer -> linkReportOf(peer).state(node).isUp())) {
      return Optional.empty();
    }
    // An owner that cannot reach the store signals FAILSAFE to its peers as long as its health is
    // unchanged. Without that signal, let the owner be declared lost, so that its groups fail over.
    // If no other node could take over, keep the owner anyway, because stopping it would not help.
    boolean replaceable =
        !record.maintenance()
            && livePeersOf(node)
                .anyMatch(peer -> ownedGroups.stream().anyMatch(g -> isEligibleForGroup(peer, g)));
    return peers.stream()
        .filter(peer -> !replaceable || linkReportOf(peer).state(node) == State.FAILSAFE)
        .findFirst();
  }

  /**
   * Returns whether the node has carried out all orders for the groups that it may be running. An
   * unread plan does not count as an outstanding order, because the controller judges the node by
   * the plan that the node already has.
   */
  private boolean hasCarriedOutAllOrders(Beat beat, List<String> ownedGroups) {
    NodeReading reading = evidence.readings().get(beat.node());
    Orders orders = reading == null ? null : reading.orders();
    // Require the node to be online. A node that was already declared lost must stay lost, because
    // its peers may since have reported that its lease has expired.
    return record.node(beat.node()).presence() == NodeRecord.Presence.ONLINE
        && orders != null
        && orders.boot().equals(beat.boot())
        && ownedGroups.stream().allMatch(group -> hasReceivedStartOrder(beat, group))
        && orders.orders().stream()
            .filter(order -> order.role() != Role.LEAVE)
            .filter(order -> record.group(order.group()).holders().containsKey(beat.node()))
            .allMatch(order -> hasCarriedOutOrder(beat, order));
  }

  private boolean isEligibleForGroup(String node, String group) {
    Beat beat =
        Objects.requireNonNull(storeVerdicts.get(node)).heartbeatIfReachable().orElseThrow();
    return new Eligibility(record, record.spec().group(group).orElseThrow(), beat)
        .obstacles()
        .isEmpty();
  }

  /**
   * Returns whether a node has received its order to run a group. During a handover, the node's
   * heartbeat must also report the current epoch, because the stored orders may lag behind the
   * cluster record.
   */
  private boolean hasReceivedStartOrder(Beat beat, String group) {
    Assignment assignment = record.group(group);
    return assignment.ordersStart(beat.node(), beat.boot())
        && (assignment.phase().handoverUnderWay() == null
            || beat.group(group)
                .filter(report -> report.epoch() == assignment.epoch())
                .isPresent());
  }

  private static boolean hasCarriedOutOrder(Beat beat, Order order) {
    Progress expectedProgress = order.role() == Role.ACTIVE ? Progress.ACTIVE : Progress.BACKUP;
    return beat.groups().contains(new GroupReport(order.group(), order.epoch(), expectedProgress))
        && order.stopped().stream()
            .flatMap(name -> beat.resource(name).stream())
            .noneMatch(service -> service.state() == ResourceReport.State.RUNNING);
  }

  /**
   * Returns whether the peer link shows that a node is lost. This requires that no live peer can
   * reach the node, and that the store still has the last heartbeat that the node announced to its
   * peers, with those links up. If only the links had failed, the node would have written a new
   * heartbeat immediately.
   */
  private boolean isReportedLostByAllPeers(Beat beat, LinkReport ownReport) {
    var lostReport =
        new LinkReport.Peer(beat.node(), State.LOST, new BeatId(beat.boot(), beat.sequence()));
    List<String> peers = livePeersOf(beat.node()).toList();
    // Trust the peers' reports only if the node and its peers all use the current spec. With an
    // older spec, the node may have a longer link timeout. Its peers could then report it as lost
    // before it has noticed the broken links and written a new heartbeat.
    boolean sameTiming =
        Stream.concat(Stream.of(beat.node()), peers.stream())
            .allMatch(node -> record.node(node).formerPlans() == null);
    return !peers.isEmpty()
        && sameTiming
        && !Liveness.isInGracePeriod(evidence, record.spec().beat())
        && peers.stream()
            .allMatch(peer ->
                ownReport.state(peer).isUp() && linkReportOf(peer).peers().contains(lostReport));
  }

  /**
   * Returns whether a peer has released a lost node, which means that the peer reports the node's
   * lease as expired. One report is enough, because a lease is extended only if all peers extend
   * it. The report refers to a specific heartbeat, and so never becomes outdated. Peers that joined
   * after that heartbeat are ignored, because the lease does not depend on them.
   */
  private boolean hasPeerReportedLeaseExpired(
      String node, @Nullable LinkReport ownReport, LivenessVerdict.Unreachable unreachable) {
    Beat beat = unreachable.beat();
    BeatId lastBeatId =
        beat == null
            ? LastBeat.ofMalformed(unreachable.malformedText(), evidence.now()).id()
            : new BeatId(beat.boot(), beat.sequence());
    var releasedReport = new LinkReport.Peer(node, State.RELEASED, lastBeatId);
    // If the lost node had no peers, let any other node report that its lease has expired. No peer
    // could extend that lease, so any node can measure when it ends.
    Stream<String> peers =
        ownReport == null || ownReport.peers().isEmpty()
            ? storeVerdicts.keySet().stream()
            : ownReport.peers().stream().map(LinkReport.Peer::node);
    return peers.anyMatch(
        peer -> !peer.equals(node) && linkReportOf(peer).peers().contains(releasedReport));
  }

  private Stream<String> livePeersOf(String node) {
    return storeVerdicts.keySet().stream()
        .filter(
            peer -> !peer.equals(node) && storeVerdicts.get(peer) instanceof LivenessVerdict.Alive);
  }

  private LinkReport linkReportOf(String node) {
    Beat beat = evidence.heartbeatOf(node);
    return beat == null || beat.link() == null ? new LinkReport(null, List.of()) : beat.link();
  }
}
