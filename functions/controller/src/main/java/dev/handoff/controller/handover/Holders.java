package dev.handoff.controller.handover;

import static dev.handoff.controller.handover.Holders.Clearance.CLEAR;
import static dev.handoff.controller.handover.Holders.Clearance.STOPPED;
import static dev.handoff.controller.handover.Holders.Clearance.STOPPING;
import static dev.handoff.controller.handover.Holders.Clearance.UNCLEAN;

import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Holder;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks the holders of a group, which are the nodes that may still be running it. {@link
 * Handovers} never orders a node to start a group while another node holds it. This prevents a
 * service from running twice. Start reading at {@link #updateFromReadings} and {@code clearance}.
 *
 * <p>A node becomes a holder in the commit that orders it to start (see {@link Assignment}), or
 * when the state store shows that it may be running the group. Each handover increments the group's
 * epoch (its generation number), and orders every node except the owner to be a backup in that
 * epoch.
 *
 * <p>Only this class removes a holder, and it needs two proofs. First, the node runs no part of the
 * group: it has reported so in a later epoch than its start order, or it has been cut off long
 * enough for self-fencing to stop it. Second, the node will not start again: the state store shows
 * that its start order has been replaced. Neither proof is needed if the cloud has powered the node
 * off or an operator has removed it.
 *
 * <p>A node's <em>plan</em> is its part of the spec, and the node may still be using an old plan. A
 * service is <em>exclusive</em> if only the owner may run it, and <em>controlled</em> if Handoff
 * also starts and stops it. A node's <em>lease</em> is how long self-fencing lets it serve without
 * contact with the cluster. Peers extend the lease over the optional peer <em>link</em>. A peer
 * <em>releases</em> a node by reporting that the last extension has expired.
 */
public final class Holders {

  /** Whether a holder may still run its group: the table of internals/handover.md. */
  enum Clearance {
    /** The node runs nothing of the group and will not start it. It is no longer a holder. */
    CLEAR,
    /**
     * The node is stopped or lost, but its start order or its lease may still be valid. The
     * addresses may move.
     */
    STOPPED,
    /** The node may run the group, and has until the deadline to stop it. */
    STOPPING,
    /**
     * The node may run the group and will not stop it. It is fenced, or the group is put on hold.
     */
    UNCLEAN
  }

  private Holders() {}

  /**
   * Returns the assignment of a group with the holders that the readings show.
   *
   * @param record as it was read, without the new beats. Each beat is evidence only once, so that
   *     the last beat of a cleared node does not make it a holder again
   */
  public static Assignment updateFromReadings(
      ClusterRecord record, GroupSpec group, Map<String, NodeReading> readings) {
    Assignment assignment = record.group(group.name());
    Map<String, Holder> holders = new TreeMap<>(assignment.holders());
    // Under this epoch, the node's report counts once it has applied a present or a first order.
    long previousEpoch = Math.max(0, assignment.epoch() - 1);
    readings.forEach((node, reading) -> {
      // The record was lost. Its successor cannot know which orders the node has carried out.
      Orders orders = reading.orders();
      boolean isUnknown = assignment.isNew() || record.node(node).presence() == Presence.NEVER_SEEN;
      if (isUnknown
          && orders != null
          && !orders.isClusterDestroyed()
          && !record.hasIssued(orders)
          && !group.controlledServices().isEmpty()) {
        holders.putIfAbsent(node, new Holder(previousEpoch, orders.boot(), true));
      }
      if (reading instanceof NodeReading.Heard(Beat beat, _)) {
        // Somebody has started a service by hand, or a node that was cleared is back and runs it.
        boolean runs =
            new ReportedState(beat, group).runsGroup()
                || (assignment.isNew() && mayRunGroupUnderAnotherName(record, group, beat));
        if (runs && (assignment.isNew() || !record.node(node).hasSeen(beat))) {
          holders.putIfAbsent(node, Holder.inferred(previousEpoch));
        } else if (assignment.isNew() && record.isObeyedBy(beat) && record.hasIssued(orders)) {
          holders.remove(node); // It runs nothing, and no node has been ordered to start.
        }
      }
    });
    return holders.equals(assignment.holders()) ? assignment : assignment.withHolders(holders);
  }

  /**
   * Returns whether a node may run a group's program as a service that the spec lacks. For example,
   * a cluster is created again with other names, and the node still runs a service of the former
   * one.
   */
  private static boolean mayRunGroupUnderAnotherName(
      ClusterRecord record, GroupSpec group, Beat beat) {
    return !group.controlledServices().isEmpty()
        && beat.reportsUnknownService(record.spec())
        && record.worstCasePlansOf(beat.node()).unknown();
  }

  /** Returns the assignment without the holders that are clear. The owner stays. */
  static Assignment withoutClearedHolders(HandoverContext context, Assignment assignment) {
    Map<String, Holder> remaining = new TreeMap<>(assignment.holders());
    otherHoldersInState(context, assignment, CLEAR).forEach(remaining::remove);
    return assignment.withHolders(remaining);
  }

  /** Returns the holders in this state, except the owner. */
  static List<String> otherHoldersInState(
      HandoverContext context, Assignment assignment, Clearance state) {
    return assignment.otherHolders().stream()
        .filter(node -> clearanceOf(context, assignment, node) == state)
        .toList();
  }

  /**
   * Returns a holder's state, based on its last report, its stop deadline and its stored orders.
   */
  static Clearance clearanceOf(HandoverContext context, Assignment assignment, String node) {
    if (context.cluster().node(node).isEmpty()
        || context.fenceResults().get(node) instanceof Fenced.Off) {
      return CLEAR;
    }
    Holder holder = Objects.requireNonNull(assignment.holders().get(node));
    Clearance state = clearanceFromLiveness(context, node, holder);
    if (state == STOPPING && isStoppedAndSelfFenced(context, node)) {
      // The report is late, and has replaced a newer beat. With the reply to that one, the node has
      // read its old order and started. So the report must be younger than the backup order.
      if (!isBackupOrderOlderThanTimeout(context, assignment, node)) {
        return STOPPING;
      }
      state = STOPPED;
    }
    if (state == STOPPING && hasTimeLeftToStop(context, assignment, node, holder)) {
      return STOPPING;
    }
    // Without fencing of either kind, the spec prefers running twice to waiting for a person.
    boolean mayRunTwice =
        !isSelfFencingEnabled(context.cluster()) && context.cluster().fence() == Fencing.NONE;
    if (state != STOPPED && !mayRunTwice) {
      return UNCLEAN;
    }
    if (!context.group().exclusiveServices().isEmpty()
        && isReleaseOverdue(context.record(), node, context.livenessOf(node), context.now())) {
      return UNCLEAN;
    }
    return isStartOrderRevoked(context, node, holder) && !mayLostNodeStillServe(context, node)
        ? CLEAR
        : STOPPED;
  }

  /**
   * Returns whether the peers' release of a lost node is long overdue. The peers may be unreachable
   * too and still be extending the node's lease. Without fencing, an operator must be alerted.
   */
  public static boolean isReleaseOverdue(
      ClusterRecord record, String node, LivenessVerdict verdict, Instant now) {
    LastBeat last = record.node(node).lastBeat();
    BeatSpec timing = record.beatTimingOf(node);
    return verdict.mayStillHoldLease()
        && record.spec().fence() == Fencing.NONE
        && last != null
        && now.isAfter(
            last.since()
                .plus(timing.timeout().multipliedBy(3))
                .plus(timing.quietDelay())
                .plusSeconds(60));
  }

  /**
   * Returns whether a node reports that it has stopped the group, and that it stays cut off. A node
   * whose reads of the store are refused never reports a later epoch. But it starts nothing before
   * it has stored another beat, and it reads its orders after that.
   */
  private static boolean isStoppedAndSelfFenced(HandoverContext context, String node) {
    return context.record().node(node).staysSelfFenced()
        && context
            .reportOf(node)
            .filter(r -> r.beat().reportsCutOff() && r.hasStopped())
            .filter(r -> !mayRunGroupUnderAnotherName(context.record(), context.group(), r.beat()))
            .isPresent();
  }

  /**
   * Returns whether the node's backup order was stored at least one beat timeout ago, which is the
   * longest that a beat can be in transit. The time is derived from the stop deadline, which was
   * set when the order was stored.
   */
  private static boolean isBackupOrderOlderThanTimeout(
      HandoverContext context, Assignment assignment, String node) {
    return !(assignment.phase() instanceof Phase.Releasing releasing)
        || !context
            .stopDeadline(assignment)
            .isBefore(releasing.deadline().plus(context.record().beatTimingOf(node).timeout()));
  }

  private static boolean hasTimeLeftToStop(
      HandoverContext context, Assignment assignment, String node, Holder holder) {
    // The store fails to show the beat of a node that was never ordered to start. That is no reason
    // to power it off.
    if (context.livenessOf(node) instanceof LivenessVerdict.Unreadable && holder.boot() == null) {
      return true;
    }
    // A holder that appears later in a handover has no deadline, so the handover must return to
    // Releasing. Outside a handover nobody waits for the holder.
    return assignment.phase() instanceof Phase.Releasing releasing
        ? context.now().isBefore(releasing.deadline())
        : assignment.phase().handoverUnderWay() == null;
  }

  /**
   * Whether the store shows that the holder's start order is gone. A lost node that returns obeys
   * what is stored. If the write of its backup order had failed, it would start beside the owner.
   */
  private static boolean isStartOrderRevoked(HandoverContext context, String node, Holder holder) {
    Order order = context.orders().get(node);
    return order == null
        ? !(context.livenessOf(node) instanceof LivenessVerdict.Unreadable)
        : order.role() == Role.BACKUP && order.epoch() > holder.epoch();
  }

  /**
   * Whether a node that the link has shown to be lost may still serve: no peer has released it, or
   * it is yet to be powered off.
   */
  private static boolean mayLostNodeStillServe(HandoverContext context, String node) {
    LivenessVerdict verdict = context.livenessOf(node);
    boolean awaitsFence =
        verdict.isOnlyReportedLostByPeers() && context.cluster().fence() != Fencing.NONE;
    return (verdict.mayStillHoldLease() || awaitsFence)
        && !context.group().exclusiveServices().isEmpty();
  }

  /** Returns whether the holder runs the group, by its liveness and its last beat alone. */
  private static Clearance clearanceFromLiveness(
      HandoverContext context, String node, Holder holder) {
    LivenessVerdict verdict = context.livenessOf(node);
    // A spec may drop the group's last service while the group moves. Its address still waits.
    boolean runsDropped =
        verdict
            .lastBeat()
            .filter(beat -> beat.reportsUnknownService(context.cluster()))
            .isPresent();
    if (context.group().exclusiveServices().isEmpty() && !runsDropped) {
      return STOPPED; // The cloud lets an address point to only one node.
    }
    if (verdict
            .lastBeat()
            .filter(beat -> mayRunGroupUnderAnotherName(context.record(), context.group(), beat))
            .isPresent()
        && !verdict.isOffline()) {
      return STOPPING;
    }
    Optional<ReportedState> last =
        verdict.lastBeat().map(b -> new ReportedState(b, context.group()));
    return switch (verdict) {
      case LivenessVerdict.Alive _, LivenessVerdict.Suspect _ ->
          clearanceFromReport(context, last.orElseThrow(), holder);
      // Any process on a peer can report a healthy node as lost. The addresses may move on its
      // word, but the power stays on until the node has had time to refute it with a beat.
      case LivenessVerdict.Unreachable unreachable when context.cluster().fence() != Fencing.NONE ->
          unreachable.isOnlyReportedLostByPeers() ? STOPPED : UNCLEAN;
      // Self-fencing was turned on while this node was cut off, or it refuses that plan. It may
      // have carried out a start order after its last beat, and nothing stops it.
      case LivenessVerdict.Unreachable _
          when holder.boot() != null && mayLackSelfFencing(context.record(), node) ->
          STOPPING;
      case LivenessVerdict.Unreachable _, LivenessVerdict.ShutDown _ -> {
        boolean leftRunning =
            last.filter(report ->
                    report.runsGroup()
                        || (runsDropped && !report.hasStopped())
                        || mayRunGroupUnderAnotherName(
                            context.record(), context.group(), report.beat()))
                    .isPresent()
                && keepsRunningWhileOffline(context.record(), context.group(), node, verdict);
        yield leftRunning ? STOPPING : STOPPED;
      }
      case LivenessVerdict.NeverHeard _ -> STOPPED;
      case LivenessVerdict.Unreadable _ -> STOPPING;
    };
  }

  /** Returns whether a reachable holder runs the group. */
  private static Clearance clearanceFromReport(
      HandoverContext context, ReportedState report, Holder holder) {
    // "Backup" under the holder's own epoch proves nothing: the node may be about to read its
    // start order. The report counts once that order can no longer act: the node has applied a
    // later one, or a reboot has voided it.
    boolean rebooted = holder.boot() != null && !holder.boot().equals(report.beat().boot());
    if (rebooted || report.epoch() > holder.epoch()) {
      if (report.progress() == Progress.STOP_FAILED) {
        return UNCLEAN;
      }
      return report.hasStopped() ? STOPPED : STOPPING;
    }

    // A node that has given the group up stays down under its start order, so the failover need not
    // wait for another beat. But a partial order may leave out the failed service, and then the
    // node starts the rest. So does a node that reads a plan which has it keep trying.
    boolean staysDownAfterGivingUp =
        !context.cluster().keepsTrying()
            && holder.boot() != null
            && !holder.partial()
            && report.epoch() == holder.epoch();
    return staysDownAfterGivingUp
            && report.hasGivenUp(context.forgivenFailures(report.beat().node()))
        ? STOPPED
        : STOPPING;
  }

  /**
   * Whether the services that an offline node last reported up are still up. A beacon that has shut
   * down stops nothing more. Self-fencing stops only what the node manages, and only if the node's
   * own plan has it. Without self-fencing in the spec, a lost node is taken to be off.
   */
  public static boolean keepsRunningWhileOffline(
      ClusterRecord record, GroupSpec group, String node, LivenessVerdict offlineVerdict) {
    // If the group has been renamed since, any group of the beat may be meant.
    boolean managed =
        offlineVerdict.lastBeat().stream()
            .flatMap(beat -> beat.group(group.name()).map(List::of).orElse(beat.groups()).stream())
            .noneMatch(report -> report.progress() == Progress.UNMANAGED);
    return offlineVerdict instanceof LivenessVerdict.ShutDown
        || mayLackSelfFencing(record, node)
        || (!managed && isSelfFencingEnabled(record.spec()));
  }

  private static boolean isSelfFencingEnabled(ClusterSpec spec) {
    return spec.selfFencing().action() != SelfFencing.Action.IGNORE;
  }

  /** Whether the spec has self-fencing, but the node may follow a plan without it. */
  private static boolean mayLackSelfFencing(ClusterRecord record, String node) {
    return isSelfFencingEnabled(record.spec()) && !record.worstCasePlansOf(node).selfFences();
  }

  /** The state of one group, as one beat reports it. */
  public record ReportedState(Beat beat, GroupSpec group) {

    /** Returns the epoch of the newest order that the node has applied; zero: none. */
    public long epoch() {
      return beat.group(group.name()).map(GroupReport::epoch).orElse(0L);
    }

    /** Returns the node's progress with that order. A node without the group is a backup. */
    public Progress progress() {
      return beat.group(group.name()).map(GroupReport::progress).orElse(Progress.BACKUP);
    }

    /** Whether the beat shows that a service runs, or may run although it has failed. */
    public boolean isUp(ResourceReport service) {
      // 'on-fail: block' leaves a failed service as it is. A cleanup that forgives the failure
      // does not stop it, so no failure counts as forgiven here.
      boolean blocked = service.activeOnFail(0) == OnFail.BLOCK;
      return switch (service.state()) {
        case RUNNING, STARTING, STOPPING -> true;
        // A failed service may have left processes, until the node has stopped the whole group.
        case FAILED -> progress() == Progress.FAILED ? blocked : progress() != Progress.BACKUP;
        case UNKNOWN -> blocked || progress() == Progress.UNMANAGED;
        case STOPPED -> false;
      };
    }

    /** Whether the beat shows that the node runs something which only the owner may run. */
    public boolean runsGroup() {
      boolean active = progress() == Progress.ACTIVE || progress() == Progress.UNMANAGED;
      return (active && !group.exclusiveServices().isEmpty())
          || reportsFor(group.controlledServices()).anyMatch(this::isUp);
    }

    /** Whether all of the group runs. Just after maintenance, the beat still says "unmanaged". */
    public boolean runsWholeGroup() {
      return progress() == Progress.ACTIVE
          || (progress() == Progress.UNMANAGED
              && reportsFor(group.services()).allMatch(s -> s.state() == State.RUNNING));
    }

    /** Whether the node has stopped all that it can stop. It cannot stop an unmanaged service. */
    boolean hasStopped() {
      boolean onlyUnmanaged =
          reportsFor(group.controlledServices()).allMatch(s -> s.state() == State.STOPPED)
              && reportsFor(group.exclusiveServices()).anyMatch(this::isUp);
      return (progress() == Progress.BACKUP || onlyUnmanaged) && !runsGroup();
    }

    /**
     * Whether the node has given up the group, and will not retry even after it learns that the
     * given failures were cleared.
     */
    boolean hasGivenUp(Map<String, Long> forgivenFailures) {
      return progress() == Progress.FAILED
          && !runsGroup()
          && reportsFor(group.services())
              .anyMatch(service -> {
                long upTo = forgivenFailures.getOrDefault(service.resource(), 0L);
                ResourceOptions options = group.options(service.resource());
                return service.activeOnFail(upTo) != null
                    || (options.managed()
                        && options.meta().isAtThreshold(service.failures() - upTo));
              });
    }

    /** Whether {@code on-fail: block} keeps the node from acting, with these failures forgiven. */
    boolean isBlocked(Map<String, Long> forgivenFailures) {
      return reportsFor(group.services())
          .anyMatch(
              s -> s.activeOnFail(forgivenFailures.getOrDefault(s.resource(), 0L)) == OnFail.BLOCK);
    }

    Stream<ResourceReport> reportsFor(List<Service> services) {
      return services.stream().flatMap(service -> beat.resource(service.name()).stream());
    }
  }
}
