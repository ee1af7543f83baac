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
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Isolation;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Service;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Who may run a group. The {@link Assignment} adds the owner as a holder. This class adds those
 * that the record does not know, and only this class removes one.
 */
public final class Holders {

  /** Whether a holder may still run its group: the table of docs/explanation/handover.md. */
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
   * Returns the assignment of a group with these holders added: every node, if the record was
   * restored from a backup; otherwise each node whose beat shows the group running.
   *
   * @param record as it was read, without the new beats. Each beat is evidence only once, so that
   *     the last beat of a cleared node does not make it a holder again
   */
  public static Assignment observed(
      ClusterRecord record, GroupSpec group, Map<String, NodeReading> readings) {
    Assignment assignment = record.group(group.name());
    Map<String, Holder> holders = new TreeMap<>(assignment.holders());
    long unknown = 0;
    for (Map.Entry<String, NodeReading> reading : readings.entrySet()) {
      String node = reading.getKey();
      Orders orders = reading.getValue().orders();
      Order order = orders == null ? null : orders.of(group.name()).orElse(null);
      boolean start = order != null && order.role() == Role.ACTIVE;
      boolean expected = node.equals(assignment.owner()) && assignment.phase().ordersStart();
      if (order != null && order.epoch() >= assignment.epoch() + (start && !expected ? 0 : 1)) {
        unknown = Math.max(unknown, order.epoch());
      }
      if (reading.getValue() instanceof NodeReading.Heard(Beat beat, _)) {
        ReportedState report = new ReportedState(beat, group);
        if (report.epoch() > assignment.epoch()) {
          unknown = Math.max(unknown, report.epoch());
        }
        boolean unseen = assignment.epoch() == 0 || !record.node(node).hasSeen(beat);
        if (!holders.containsKey(node) && unseen && report.runsGroup()) {
          holders.put(node, Holder.inferred(assignment.epoch() - 1));
        }
      }
    }
    if (unknown > 0) {
      long highest = holders.values().stream().mapToLong(Holder::epoch).reduce(unknown, Math::max);
      readings.keySet().forEach(node -> holders.put(node, Holder.inferred(highest)));
    }
    return holders.equals(assignment.holders()) ? assignment : assignment.withHolders(holders);
  }

  /** Returns the assignment without the holders that are clear. The owner stays. */
  static Assignment withoutClear(HandoverContext c, Assignment assignment) {
    Map<String, Holder> left = new TreeMap<>(assignment.holders());
    inState(c, assignment, CLEAR).forEach(left::remove);
    return assignment.withHolders(left);
  }

  /** Returns the holders in this state, except the owner. */
  static List<String> inState(HandoverContext c, Assignment assignment, Clearance state) {
    return assignment.otherHolders().stream()
        .filter(node -> clearance(c, assignment, node) == state)
        .toList();
  }

  static Clearance clearance(HandoverContext c, Assignment assignment, String node) {
    if (c.cluster().node(node).isEmpty() || c.fences().get(node) instanceof Fenced.Off) {
      return CLEAR;
    }
    Holder holder = Objects.requireNonNull(assignment.holders().get(node));
    Clearance state = byEvidence(c, c.verdict(node), holder);
    boolean overdue =
        assignment.phase() instanceof Phase.Releasing releasing
            ? !c.now().isBefore(releasing.deadline())
            : assignment.phase().handoverUnderWay() != null;
    boolean unreadable = c.verdict(node) instanceof LivenessVerdict.Unreadable;
    // Without a beat or a known start order, nothing justifies powering a node off.
    if (state == STOPPING && (!overdue || (unreadable && holder.boot() == null))) {
      return STOPPING;
    }
    boolean mayRunTwice =
        c.cluster().isolation().action() == Isolation.Action.IGNORE
            && c.cluster().fence() == Fencing.NONE;
    if (state != STOPPED && !mayRunTwice) {
      return UNCLEAN;
    }
    Order order = c.orders().get(node);
    boolean revoked =
        order == null
            ? !unreadable
            : order.role() == Role.STANDBY && order.epoch() > holder.epoch();
    boolean leased = c.verdict(node).leaseMayLast() && !c.group().exclusiveServices().isEmpty();
    return revoked && !leased ? CLEAR : STOPPED;
  }

  private static Clearance byEvidence(HandoverContext c, LivenessVerdict verdict, Holder holder) {
    Optional<ReportedState> last = verdict.lastBeat().map(b -> new ReportedState(b, c.group()));
    // A node with an older plan may run a service that the spec has since dropped from this group.
    boolean runsDropped =
        last.filter(report ->
                report.beat().resources().stream()
                    .anyMatch(s ->
                        c.cluster().groupOf(s.resource()).isEmpty() && s.state() != State.STOPPED))
            .isPresent();
    if (c.group().exclusiveServices().isEmpty() && !runsDropped) {
      return STOPPED;
    }
    boolean up = last.filter(r -> r.runsGroup() || (runsDropped && !r.hasStopped())).isPresent();
    boolean leftRunning = up && keepsRunning(c.cluster(), c.group(), verdict);
    return switch (verdict) {
      case LivenessVerdict.Alive _, LivenessVerdict.Suspect _ ->
          byReport(c, last.orElseThrow(), holder);
      case LivenessVerdict.Silent _ when c.cluster().fence() == Fencing.STOP -> UNCLEAN;
      case LivenessVerdict.Silent _, LivenessVerdict.Left _ -> leftRunning ? STOPPING : STOPPED;
      case LivenessVerdict.NeverHeard _ -> STOPPED;
      case LivenessVerdict.Unreadable _ -> STOPPING;
    };
  }

  private static Clearance byReport(HandoverContext c, ReportedState report, Holder holder) {
    boolean rebooted = holder.boot() != null && !holder.boot().equals(report.beat().boot());
    // A node that refuses the only plan with this group can neither acknowledge nor start it.
    boolean refuses =
        report.beat().attributes().containsKey(Beat.REFUSED_PLAN)
            && report.beat().group(c.group().name()).isEmpty();
    if (refuses || rebooted || report.epoch() > holder.epoch()) {
      if (report.progress() == Progress.STOP_FAILED) {
        return UNCLEAN;
      }
      return report.hasStopped() ? STOPPED : STOPPING;
    }
    // A partial order may leave out the failed service, and then the node starts the rest.
    boolean knownOrder =
        holder.boot() != null && !holder.partial() && report.epoch() == holder.epoch();
    return knownOrder && report.hasGivenUp(c.forgiven(report.beat().node())) ? STOPPED : STOPPING;
  }

  /**
   * Whether the services that an offline node last reported up are still up. A beacon that has shut
   * down stops nothing more, and isolation stops only what the node manages.
   */
  public static boolean keepsRunning(
      ClusterSpec cluster, GroupSpec group, LivenessVerdict offline) {
    // If the group has been renamed since, any group of the beat may be meant.
    boolean managed =
        offline.lastBeat().stream()
            .flatMap(beat -> beat.group(group.name()).map(List::of).orElse(beat.groups()).stream())
            .noneMatch(report -> report.progress() == Progress.UNMANAGED);
    return offline instanceof LivenessVerdict.Left
        || (!managed && cluster.isolation().action() != Isolation.Action.IGNORE);
  }

  /** The state of one group, as one beat reports it. */
  public record ReportedState(Beat beat, GroupSpec group) {

    /** Returns the epoch of the newest order that the node has applied; zero: none. */
    public long epoch() {
      return beat.group(group.name()).map(GroupReport::epoch).orElse(0L);
    }

    /** Returns the node's progress with that order. A node without the group stands by. */
    public Progress progress() {
      return beat.group(group.name()).map(GroupReport::progress).orElse(Progress.STANDBY);
    }

    /** Whether the beat shows that a service runs, or may run although it has failed. */
    public boolean isUp(ResourceReport service) {
      boolean blocked = service.onFail(0) == OnFail.BLOCK;
      return switch (service.state()) {
        case RUNNING, STARTING, STOPPING -> true;
        case FAILED -> progress() == Progress.FAILED ? blocked : progress() != Progress.STANDBY;
        case UNKNOWN -> blocked || progress() == Progress.UNMANAGED;
        case STOPPED -> false;
      };
    }

    /** Whether the beat shows that the node runs something which only the owner may run. */
    public boolean runsGroup() {
      boolean active = progress() == Progress.ACTIVE || progress() == Progress.UNMANAGED;
      return (active && !group.exclusiveServices().isEmpty())
          || reports(group.controlledServices()).anyMatch(this::isUp);
    }

    /** Whether the node has stopped all that it can stop. It cannot stop an unmanaged service. */
    boolean hasStopped() {
      boolean onlyUnmanaged =
          reports(group.controlledServices()).allMatch(s -> s.state() == State.STOPPED)
              && reports(group.exclusiveServices()).anyMatch(this::isUp);
      return (progress() == Progress.STANDBY || onlyUnmanaged) && !runsGroup();
    }

    /** Whether the node has given the group up, and stays so with these failures forgiven. */
    boolean hasGivenUp(Map<String, Long> forgiven) {
      return progress() == Progress.FAILED
          && !runsGroup()
          && reports(group.services())
              .anyMatch(service -> {
                long upTo = forgiven.getOrDefault(service.resource(), 0L);
                ResourceOptions options = group.options(service.resource());
                return service.onFail(upTo) != null
                    || (options.managed()
                        && options.meta().isAtThreshold(service.failures() - upTo));
              });
    }

    /** Whether {@code on-fail: block} keeps the node from acting, with these failures forgiven. */
    boolean isBlocked(Map<String, Long> forgiven) {
      return reports(group.services())
          .anyMatch(s -> s.onFail(forgiven.getOrDefault(s.resource(), 0L)) == OnFail.BLOCK);
    }

    Stream<ResourceReport> reports(List<Service> services) {
      return services.stream().flatMap(service -> beat.resource(service.name()).stream());
    }
  }
}
