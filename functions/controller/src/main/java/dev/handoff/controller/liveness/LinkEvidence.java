package dev.handoff.controller.liveness;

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
import dev.handoff.events.spec.Isolation;
import dev.handoff.events.spec.LinkSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the verdicts from the store by what nodes report about the peer link. The three rules
 * are those of docs/explanation/peer-link.md: failsafe, fast detection and release.
 */
final class LinkEvidence {

  private final Evidence evidence;
  private final ClusterRecord record;
  private final Map<String, LivenessVerdict> byStore;

  private LinkEvidence(Evidence evidence, Map<String, LivenessVerdict> byStore) {
    this.evidence = evidence;
    this.record = evidence.record();
    this.byStore = byStore;
  }

  static Map<String, LivenessVerdict> refine(
      Evidence evidence, Map<String, LivenessVerdict> byStore) {
    Map<String, LivenessVerdict> verdicts = new TreeMap<>(byStore);
    verdicts.replaceAll(new LinkEvidence(evidence, byStore)::refine);
    return verdicts;
  }

  private LivenessVerdict refine(String node, LivenessVerdict verdict) {
    Beat beat = verdict.lastBeat().orElse(null);
    LinkReport own = beat == null ? null : beat.link();
    if (beat != null && own != null && !beat.leaving()) {
      Optional<String> witness =
          verdict.canTakeGroups() ? Optional.empty() : failsafeWitness(node, beat);
      if (witness.isPresent()) {
        return new LivenessVerdict.Alive(beat, witness.get());
      }
      LinkSpec link = record.spec().beat().link();
      if (link != null && !verdict.isOffline() && isLostByAll(beat, own)) {
        verdict = new LivenessVerdict.Silent(beat, link.timeout().multipliedBy(2));
      }
    }
    boolean linked = beat == null ? record.spec().beat().link() != null : own != null;
    boolean isolates = record.spec().isolation().action() != Isolation.Action.IGNORE;
    return linked
            && isolates
            && verdict instanceof LivenessVerdict.Silent silent
            && !isReleased(node, own, silent)
        ? new LivenessVerdict.Silent(beat, silent.instead(), silent.silentFor(), true)
        : verdict;
  }

  /**
   * An owner without the store keeps its groups while all live peers hear it. That ends when it has
   * new orders or still needs an order to start, because it cannot read them.
   */
  private Optional<String> failsafeWitness(String node, Beat beat) {
    NodeReading reading = evidence.readings().get(node);
    Orders orders = reading == null ? null : reading.orders();
    List<String> owned =
        record.groups().keySet().stream()
            .filter(group -> node.equals(record.group(group).owner()))
            .toList();
    boolean settledOwner =
        record.node(node).presence() == NodeRecord.Presence.PRESENT
            && orders != null
            && orders.boot().equals(beat.boot())
            && orders.planVersion().equals(beat.planVersion())
            && orders.orders().stream().allMatch(order -> hasCarriedOut(beat, order))
            && !owned.isEmpty()
            && owned.stream().allMatch(group -> hasItsStartOrder(beat, group));
    boolean heardByAll = livePeers(node).allMatch(peer -> report(peer).state(node).isUp());
    return livePeers(node)
        .filter(peer -> settledOwner && heardByAll && report(peer).state(node) == State.FAILSAFE)
        .findFirst();
  }

  /** During a handover the stored orders may lag behind the record, so the beat must show it. */
  private boolean hasItsStartOrder(Beat beat, String group) {
    Assignment assignment = record.group(group);
    return assignment.ordersStart(beat.node(), beat.boot())
        && (assignment.phase().handoverUnderWay() == null
            || beat.group(group)
                .filter(report -> report.epoch() == assignment.epoch())
                .isPresent());
  }

  private static boolean hasCarriedOut(Beat beat, Order order) {
    Progress done = order.role() == Role.ACTIVE ? Progress.ACTIVE : Progress.STANDBY;
    return beat.groups().contains(new GroupReport(order.group(), order.epoch(), done))
        && order.stopped().stream()
            .flatMap(name -> beat.resource(name).stream())
            .noneMatch(service -> service.state() == ResourceReport.State.RUNNING);
  }

  /**
   * A node that loses a link writes a beat at once. So it is lost if every live peer has lost it,
   * and its beat is still the one that it last announced, which shows these links up.
   */
  private boolean isLostByAll(Beat beat, LinkReport own) {
    var lost =
        new LinkReport.Peer(beat.node(), State.LOST, new BeatId(beat.boot(), beat.sequence()));
    List<String> peers = livePeers(beat.node()).toList();
    return !peers.isEmpty()
        && !Liveness.inGraceWindow(evidence, record.spec().beat())
        && peers.stream()
            .allMatch(peer -> own.state(peer).isUp() && report(peer).peers().contains(lost));
  }

  /**
   * A node needs the promises of all its peers, so the release by one of them ends its lease. The
   * release names a beat, and stays true however old it is. A node that joined later does not
   * count: the lost node does not need its promise.
   */
  private boolean isReleased(String node, @Nullable LinkReport own, LivenessVerdict.Silent silent) {
    Beat beat = silent.beat();
    BeatId last =
        beat == null
            ? LastBeat.ofMalformed(silent.instead(), evidence.now()).id()
            : new BeatId(beat.boot(), beat.sequence());
    var released = new LinkReport.Peer(node, State.RELEASED, last);
    Stream<String> peers =
        own == null || own.peers().isEmpty()
            ? byStore.keySet().stream()
            : own.peers().stream().map(LinkReport.Peer::node);
    return peers.anyMatch(peer -> !peer.equals(node) && report(peer).peers().contains(released));
  }

  private Stream<String> livePeers(String node) {
    return byStore.keySet().stream()
        .filter(peer -> !peer.equals(node) && byStore.get(peer) instanceof LivenessVerdict.Alive);
  }

  private LinkReport report(String node) {
    Beat beat = evidence.beat(node);
    return beat == null || beat.link() == null ? new LinkReport(null, List.of()) : beat.link();
  }
}
