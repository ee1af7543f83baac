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
      // Failsafe: the beats have stopped, but only because the node has lost the store.
      Optional<String> witness =
          verdict.canTakeGroups() ? Optional.empty() : findPeerConfirmingFailsafe(beat, ownReport);
      if (witness.isPresent()) {
        return new LivenessVerdict.Alive(beat, witness.get());
      }
      // Fast detection: the beat timeout is not over yet, but the peers know that the node is gone.
      LinkSpec link = record.spec().beat().link();
      if (link != null && !verdict.isOffline() && isReportedLostByAllPeers(beat, ownReport)) {
        verdict = LivenessVerdict.Unreachable.afterBeat(beat, link.timeout().multipliedBy(2));
      }
    }
    if (!(verdict instanceof LivenessVerdict.Unreachable unreachable)) {
      return verdict;
    }
    // Release: promises postpone self-fencing, so a silence in the store does not show that the
    // node has stopped. Its last beat need not show the link: that beat may be malformed, or may
    // have landed after a later one.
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
   * the owner is not in failsafe mode. Declaring an owner lost stops it, because its peers no
   * longer extend its lease. The controller therefore declares it lost only if it has orders that
   * it cannot read, or if another node may serve better.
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
    // A node that has joined since the owner's last beat cannot hear it, and it needs no promise
    // from that node.
    List<String> peers =
        livePeersOf(node)
            .filter(peer -> ownReport.peers().stream().anyMatch(known -> known.node().equals(peer)))
            .toList();
    if (!peers.stream().allMatch(peer -> linkReportOf(peer).state(node).isUp())) {
      return Optional.empty();
    }
    // An owner whose group or probe has changed since its last beat does not claim failsafe mode,
    // so that it is replaced. That only helps if there is a replacement.
    boolean replaceable =
        !record.maintenance()
            && livePeersOf(node)
                .anyMatch(peer -> ownedGroups.stream().anyMatch(g -> isEligibleForGroup(peer, g)));
    return peers.stream()
        .filter(peer -> !replaceable || linkReportOf(peer).state(node) == State.FAILSAFE)
        .findFirst();
  }

  /**
   * Whether the node has carried out all orders for the groups that it holds. An unread plan does
   * not count as an outstanding order, because the node is judged by the plan that it has.
   */
  private boolean hasCarriedOutAllOrders(Beat beat, List<String> ownedGroups) {
    NodeReading reading = evidence.readings().get(beat.node());
    Orders orders = reading == null ? null : reading.orders();
    // A node that was declared lost stays lost: its peers may have released it meanwhile.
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
   * Returns whether a node has got its order to run a group. During a handover the stored orders
   * may lag behind the record, so the beat must show it.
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
   * Returns whether the peer link shows that a node is lost. A live node writes a beat as soon as
   * it loses a link. A node is therefore lost if no live peer can reach it, and its stored beat is
   * still the one that it last announced, in which those links are up.
   */
  private boolean isReportedLostByAllPeers(Beat beat, LinkReport ownReport) {
    var lostReport =
        new LinkReport.Peer(beat.node(), State.LOST, new BeatId(beat.boot(), beat.sequence()));
    List<String> peers = livePeersOf(beat.node()).toList();
    // The peers give the node one link timeout to write that beat. While a spec is unconfirmed, the
    // node may have a longer one than they have, and not even have noticed the loss.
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
   * Returns whether a peer has reported that a lost node's lease has expired. All peers must extend
   * a lease, so one such report is enough. The report refers to a specific beat, and never becomes
   * outdated. Peers that joined later are ignored, because the lease does not depend on them.
   */
  private boolean hasPeerReportedLeaseExpired(
      String node, @Nullable LinkReport ownReport, LivenessVerdict.Unreachable unreachable) {
    Beat beat = unreachable.beat();
    BeatId lastBeatId =
        beat == null
            ? LastBeat.ofMalformed(unreachable.malformedText(), evidence.now()).id()
            : new BeatId(beat.boot(), beat.sequence());
    var releasedReport = new LinkReport.Peer(node, State.RELEASED, lastBeatId);
    // A node that lists no peer uses no promise. Then any node can measure the timeout.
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
