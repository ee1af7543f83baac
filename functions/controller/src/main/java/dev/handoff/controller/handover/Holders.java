package dev.handoff.controller.handover;

import static dev.handoff.controller.handover.Holders.StopStatus.CLEAR;
import static dev.handoff.controller.handover.Holders.StopStatus.STOPPED;
import static dev.handoff.controller.handover.Holders.StopStatus.STOPPING;
import static dev.handoff.controller.handover.Holders.StopStatus.UNCLEAN;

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
 * service from running twice. Start reading at {@link #updateFromReadings} and {@code
 * stopStatusOf}.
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

  /**
   * How certain it is that a holder (a node that may be running the group) has stopped. See "When a
   * holder is clear" in internals/handover.md.
   */
  enum StopStatus {
    /**
     * The node runs no part of the group and will not start it, so the node is no longer a holder.
     */
    CLEAR,
    /**
     * The node has stopped the group or is lost, but its start order or its lease may still be
     * valid. The addresses may move, but the new owner may not start yet.
     */
    STOPPED,
    /** The node may still be running the group, and has until the stop deadline to stop it. */
    STOPPING,
    /**
     * The node may still be running the group, and is not expected to stop it. The controller
     * fences the node or puts the group on hold.
     */
    UNCLEAN
  }

  private Holders() {}

  /**
   * Returns the group's assignment with its holders (the nodes that may be running it) updated from
   * the nodes' heartbeats and stored orders.
   *
   * @param record the record before the new heartbeats were applied. It is used to skip heartbeats
   *     that were already seen, so that the last heartbeat of a removed holder does not make that
   *     node a holder again
   */
  public static Assignment updateFromReadings(
      ClusterRecord record, GroupSpec group, Map<String, NodeReading> readings) {
    Assignment assignment = record.group(group.name());
    Map<String, Holder> holders = new TreeMap<>(assignment.holders());
    // If a node turns out to be running the group, record it under the previous epoch. Only a stop
    // report from a later epoch is trusted, so the node must apply its current order before it can
    // count as stopped.
    long previousEpoch = Math.max(0, assignment.epoch() - 1);
    readings.forEach((node, reading) -> {
      // Assume that a node may be running the group if its orders come from another cluster record,
      // for example a record that was lost. The controller cannot know which of those orders the
      // node has carried out.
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
        // Record that the node may be running the group if its heartbeat says so. For example, an
        // operator has started a service manually, or a lost node has come back with the service
        // running.
        boolean runs =
            new ReportedState(beat, group).runsGroup()
                || (assignment.isNew() && mayRunGroupUnderAnotherName(record, group, beat));
        if (runs && (assignment.isNew() || !record.node(node).hasSeen(beat))) {
          holders.putIfAbsent(node, Holder.inferred(previousEpoch));
        } else if (assignment.isNew() && record.isObeyedBy(beat) && record.hasIssued(orders)) {
          // Stop assuming that the node may be running this new group. The node reports no running
          // service of the group, and no node has been ordered to start it yet.
          holders.remove(node);
        }
      }
    });
    return holders.equals(assignment.holders()) ? assignment : assignment.withHolders(holders);
  }

  /**
   * Returns whether the node may be running one of the group's programs under a service name that
   * is not in the spec. For example, a cluster is recreated with other names while the node still
   * runs a service of the previous cluster.
   */
  private static boolean mayRunGroupUnderAnotherName(
      ClusterRecord record, GroupSpec group, Beat beat) {
    return !group.controlledServices().isEmpty()
        && beat.reportsUnknownService(record.spec())
        && record.worstCasePlansOf(beat.node()).unknown();
  }

  /**
   * Returns the assignment without the holders that have stopped the group and cannot start it
   * again. The owner is removed only while it stops for an ordered restart.
   */
  static Assignment withoutClearedHolders(HandoverContext context, Assignment assignment) {
    Map<String, Holder> remaining = new TreeMap<>(assignment.holders());
    otherHoldersInState(context, assignment, CLEAR).forEach(remaining::remove);
    return assignment.withHolders(remaining);
  }

  /**
   * Returns the nodes that must stop the group before the owner starts, and that are in the given
   * state.
   */
  static List<String> otherHoldersInState(
      HandoverContext context, Assignment assignment, StopStatus state) {
    return assignment.otherHolders().stream()
        .filter(node -> stopStatusOf(context, assignment, node) == state)
        .toList();
  }

  /**
   * Returns how certain it is that the node has stopped the group, based on its last report, its
   * stop deadline and its stored orders.
   */
  static StopStatus stopStatusOf(HandoverContext context, Assignment assignment, String node) {
    if (context.cluster().node(node).isEmpty()
        || context.fenceResults().get(node) instanceof Fenced.Off) {
      return CLEAR;
    }
    Holder holder = Objects.requireNonNull(assignment.holders().get(node));
    StopStatus state = stopStatusIgnoringDeadline(context, node, holder);
    if (state == STOPPING && isStoppedAndSelfFenced(context, node)) {
      // Trust a self-fenced node's stop report only a heartbeat timeout after the node was ordered
      // to stop. Until then, the report may be a delayed heartbeat, and the node may have restarted
      // the group since sending it.
      if (!isBackupOrderOlderThanTimeout(context, assignment, node)) {
        return STOPPING;
      }
      state = STOPPED;
    }
    if (state == STOPPING && hasTimeLeftToStop(context, assignment, node, holder)) {
      return STOPPING;
    }
    // Without fencing and self-fencing, continue even if the node has not stopped. That
    // configuration prefers the risk of running twice to waiting for an operator.
    boolean mayRunTwice =
        !context.cluster().preventsSplitBrain() || isExemptFromFencing(context, node);
    if (state != STOPPED && !mayRunTwice) {
      return UNCLEAN;
    }
    if (context.cluster().needsFencing(context.group())
        && isLeaseExpiryReportOverdue(
            context.record(), node, context.livenessOf(node), context.now())) {
      return UNCLEAN;
    }
    return isStartOrderRevoked(context, node, holder) && !mayLostNodeStillServe(context, node)
        ? CLEAR
        : STOPPED;
  }

  /**
   * Returns whether the peers should long ago have reported that a lost node's lease has expired.
   * The peers may be unreachable too and still be extending the lease, so an operator must be
   * alerted. Always returns false if the cluster uses fencing.
   */
  public static boolean isLeaseExpiryReportOverdue(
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
   * Returns whether the node reports that it has stopped the group and remains self-fenced. If the
   * store refuses the node's reads, the node can never confirm a later epoch, so this report is
   * used instead. That is safe, because the node starts nothing until it has stored another
   * heartbeat and then read its orders.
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
   * Returns whether the node's backup order was stored at least one heartbeat timeout ago, which is
   * the longest that a heartbeat can be in transit. The time is derived from the stop deadline,
   * which was set when the order was stored. Always returns true outside the Releasing phase.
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
    // Keep waiting if the node's heartbeat cannot be read and the record knows no start order for
    // the node. A failed read of the store does not justify powering that node off.
    if (context.livenessOf(node) instanceof LivenessVerdict.Unreadable && holder.boot() == null) {
      return true;
    }
    // In the Releasing phase, the node has until the stop deadline. Later phases have no such
    // deadline, so return false, which sends the handover back to Releasing. Outside a handover
    // there is no time limit, because no new owner is waiting.
    return assignment.phase() instanceof Phase.Releasing releasing
        ? context.now().isBefore(releasing.deadline())
        : assignment.phase().handoverUnderWay() == null;
  }

  /**
   * Returns whether the state store shows that the node no longer has a start order. A lost node
   * that comes back follows its stored order. If the write of its backup order had failed, the node
   * would start the group while the new owner runs it.
   */
  private static boolean isStartOrderRevoked(HandoverContext context, String node, Holder holder) {
    Order order = context.orders().get(node);
    return order == null
        ? !(context.livenessOf(node) instanceof LivenessVerdict.Unreadable)
        : order.role() == Role.BACKUP && order.epoch() > holder.epoch();
  }

  /**
   * Returns whether a node that was declared lost through the peer link may still be serving. That
   * is the case while no peer has reported its lease as expired, or while the node has yet to be
   * powered off.
   */
  private static boolean mayLostNodeStillServe(HandoverContext context, String node) {
    LivenessVerdict verdict = context.livenessOf(node);
    boolean awaitsFence =
        verdict.isOnlyReportedLostByPeers() && context.cluster().fence() != Fencing.NONE;
    return (verdict.mayStillHoldLease() || awaitsFence)
        && context.cluster().needsFencing(context.group());
  }

  /** Returns whether nothing that the node may run for this group needs fencing or self-fencing. */
  private static boolean isExemptFromFencing(HandoverContext context, String node) {
    return !context.cluster().needsFencing(context.group()) && !runsDroppedService(context, node);
  }

  /**
   * Returns whether the node has reported a service that is no longer in the spec. If a spec drops
   * the group's last service during a move, the address must still not move until that service has
   * stopped.
   */
  private static boolean runsDroppedService(HandoverContext context, String node) {
    return context
        .livenessOf(node)
        .lastBeat()
        .filter(beat -> beat.reportsUnknownService(context.cluster()))
        .isPresent();
  }

  /**
   * Returns how certain it is that the node has stopped the group, based on its liveness and its
   * last heartbeat. The stop deadline is not considered.
   */
  private static StopStatus stopStatusIgnoringDeadline(
      HandoverContext context, String node, Holder holder) {
    LivenessVerdict verdict = context.livenessOf(node);
    boolean runsDropped = runsDroppedService(context, node);
    if (context.group().exclusiveServices().isEmpty() && !runsDropped) {
      // Treat the node as stopped, because it has no exclusive service to stop, and the cloud lets
      // an address point to only one node.
      return STOPPED;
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
          stopStatusOfReachableNode(context, last.orElseThrow(), holder);
      case LivenessVerdict.Unreachable _ when isExemptFromFencing(context, node) -> STOPPED;
      // If only peers report the node as lost, let the addresses move, but do not power it off
      // until it has had time to send a heartbeat. Any process on a peer could falsely report a
      // healthy node as lost.
      case LivenessVerdict.Unreachable unreachable when context.cluster().fence() != Fencing.NONE ->
          unreachable.isOnlyReportedLostByPeers() ? STOPPED : UNCLEAN;
      // Do not assume that an unreachable node has stopped if it may not know that self-fencing is
      // on. For example, self-fencing was enabled while the node was cut off. The node may have
      // started the group after its last heartbeat, and nothing would stop it.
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

  /**
   * Returns whether a reachable node has stopped the group, is still stopping it or has failed to
   * stop it, according to its own report.
   */
  private static StopStatus stopStatusOfReachableNode(
      HandoverContext context, ReportedState report, Holder holder) {
    // Trust a stop report only if the node's start order can no longer take effect, because the
    // node has rebooted or has applied a newer order. Otherwise the node may simply not have read
    // its start order yet.
    boolean rebooted = holder.boot() != null && !holder.boot().equals(report.beat().boot());
    if (rebooted || report.epoch() > holder.epoch()) {
      if (report.progress() == Progress.STOP_FAILED) {
        return UNCLEAN;
      }
      return report.hasStopped() ? STOPPED : STOPPING;
    }

    // Treat a node that has given up on the group as stopped, so that the failover need not wait
    // for another heartbeat. There are two exceptions, in which the node might start again. With
    // 'when-all-fail: retry', the node retries. With an order to run only part of the group, the
    // node may skip the failed service and start the rest.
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
   * Returns whether the services that an offline node last reported as up must be assumed to be
   * still running. That is the case if the beacon has shut down, because it stops nothing
   * afterwards. It is also the case if the spec has self-fencing, but the node's plan may lack it
   * or the group was unmanaged. Without self-fencing in the spec, an unreachable node is assumed to
   * be powered off.
   */
  public static boolean keepsRunningWhileOffline(
      ClusterRecord record, GroupSpec group, String node, LivenessVerdict offlineVerdict) {
    // If the heartbeat has no group of this name, check all of its groups, because the group may
    // have been renamed since.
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

  /**
   * Returns whether the spec enables self-fencing, but the node may still be using a plan without
   * it.
   */
  private static boolean mayLackSelfFencing(ClusterRecord record, String node) {
    return isSelfFencingEnabled(record.spec()) && !record.worstCasePlansOf(node).selfFences();
  }

  /** The state of one group on one node, as reported in a heartbeat. */
  public record ReportedState(Beat beat, GroupSpec group) {

    /**
     * Returns the epoch of the latest order that the node has applied for the group, or zero if it
     * has applied none.
     */
    public long epoch() {
      return beat.group(group.name()).map(GroupReport::epoch).orElse(0L);
    }

    /**
     * Returns how far the node has carried out its latest order for the group, or {@code BACKUP} if
     * the heartbeat does not mention the group.
     */
    public Progress progress() {
      return beat.group(group.name()).map(GroupReport::progress).orElse(Progress.BACKUP);
    }

    /**
     * Returns whether the heartbeat shows that the service is running, or may still be running
     * although it has failed.
     */
    public boolean isUp(ResourceReport service) {
      // A service that failed with 'on-fail: block' is left running, even after an operator clears
      // the failure. So look at all failures, by passing 0 as the number of cleared failures.
      boolean blocked = service.activeOnFail(0) == OnFail.BLOCK;
      return switch (service.state()) {
        case RUNNING, STARTING, STOPPING -> true;
        // Treat a failed service as up until the node has stopped the whole group, because the
        // service may have left processes behind.
        case FAILED -> progress() == Progress.FAILED ? blocked : progress() != Progress.BACKUP;
        case UNKNOWN -> blocked || progress() == Progress.UNMANAGED;
        case STOPPED -> false;
      };
    }

    /**
     * Returns whether the heartbeat shows that the node runs a service that only the owner may run.
     */
    public boolean runsGroup() {
      boolean active = progress() == Progress.ACTIVE || progress() == Progress.UNMANAGED;
      return (active && !group.exclusiveServices().isEmpty())
          || reportsFor(group.controlledServices()).anyMatch(this::isUp);
    }

    /**
     * Returns whether the node runs the whole group. This includes a group that is still reported
     * as unmanaged, as it is just after maintenance, if all its services are running.
     */
    public boolean runsWholeGroup() {
      return progress() == Progress.ACTIVE
          || (progress() == Progress.UNMANAGED
              && reportsFor(group.services()).allMatch(s -> s.state() == State.RUNNING));
    }

    /**
     * Returns whether the node has stopped all exclusive services of the group, apart from
     * unmanaged services, which it cannot stop.
     */
    boolean hasStopped() {
      boolean onlyUnmanaged =
          reportsFor(group.controlledServices()).allMatch(s -> s.state() == State.STOPPED)
              && reportsFor(group.exclusiveServices()).anyMatch(this::isUp);
      return (progress() == Progress.BACKUP || onlyUnmanaged) && !runsGroup();
    }

    /**
     * Returns whether the node has given up on the group, and will not retry even after it learns
     * that the given failures were cleared.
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

    /**
     * Returns whether a failure with {@code on-fail: block} keeps the node from starting or
     * stopping the group, ignoring the failures that have been cleared.
     */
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
