package dev.handoff.beacon.loop.probe;

import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.orders.AcceptedOrders;
import dev.handoff.beacon.loop.service.MonitorSet;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Order;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link OutsideCheck} of each group, and reports the results. A backup asks the owner.
 * The owner asks each backup at its own address, if the group {@linkplain GroupSpec#checksBackups
 * allows that}.
 *
 * <p>A backup does not know who owns a group. So without a shared address it asks each peer that it
 * watches, and the controller takes the result that is about the owner.
 */
public final class OutsideChecks {

  /** A failure is reported again after so long, {@link #MAX_REPORTS} times in all. */
  private static final long REPEAT_NANOS = Nanos.of(Duration.ofSeconds(10));

  private static final int MAX_REPORTS = 6;

  private static final Comparator<MonitorTarget.Outside> REPORT_ORDER =
      Comparator.comparing(MonitorTarget.Outside::group).thenComparing(MonitorTarget.Outside::host);

  private final Map<Target, Watch> watches = new LinkedHashMap<>();
  private List<GroupSpec> groups = List.of();
  private List<String> watched = List.of();

  /** The names of the groups whose owner asks the backups. */
  private List<String> checkingBackups = List.of();

  /** What the present targets were found from; null: the plan has changed since. */
  private @Nullable Given given;

  private record Given(List<Order> orders, List<LinkPeer> peers) {}

  /**
   * One address to ask, under one epoch of the group.
   *
   * @param peer the node that has this address; null: it is the group's shared address
   * @param boot that peer's boot, if it is asked as a backup. A pass from before its reboot says
   *     nothing about the firewall that it has now. Null: the owner is asked
   * @param movedTo the node at which the shared address has arrived. Until then the former owner
   *     may answer, and its pass says nothing about the new one. Null: not known, or not that
   *     address
   */
  private record Target(
      String group,
      @Nullable String peer,
      long epoch,
      OutsideCheck check,
      String address,
      @Nullable String boot,
      @Nullable String movedTo) {}

  public void configure(Plan plan) {
    groups = plan.groups().stream().filter(group -> group.outside() != null).toList();
    watched = plan.watch().stream().map(Plan.Peer::node).toList();
    checkingBackups =
        groups.stream()
            .filter(group -> group.checksBackups(plan.beat(), plan.probes()))
            .map(GroupSpec::name)
            .toList();
    given = null;
  }

  /** Begins and ends checks as the orders have changed, and runs those that are due. */
  public void advance(AcceptedOrders orders, List<LinkPeer> peers, long nowNanos, Outbox out) {
    if (groups.isEmpty() && watches.isEmpty()) {
      return;
    }
    var current = new Given(orders.all().toList(), peers);
    if (!current.equals(given)) {
      given = current;
      aim(orders, peers, nowNanos, out);
    }
    for (Watch watch : watches.values()) {
      watch.advance(nowNanos, out);
    }
  }

  private void aim(AcceptedOrders orders, List<LinkPeer> peers, long nowNanos, Outbox out) {
    List<Target> wanted =
        groups.stream().flatMap(group -> targets(group, orders.of(group.name()), peers)).toList();
    for (Target old : List.copyOf(watches.keySet())) {
      if (!wanted.contains(old)) {
        Objects.requireNonNull(watches.remove(old)).monitors.end(out);
      }
    }
    for (Target target : wanted) {
      watches.computeIfAbsent(target, _ -> new Watch(target, nowNanos));
    }
  }

  private Stream<Target> targets(GroupSpec group, @Nullable Order order, List<LinkPeer> peers) {
    if (order == null || order.epoch() == 0) {
      return Stream.empty();
    }
    if (order.role() == Role.BACKUP) {
      return owners(group, order, peers);
    }
    return order.role() == Role.ACTIVE && checkingBackups.contains(group.name())
        ? backups(group, order, peers)
        : Stream.empty();
  }

  private static Stream<Target> backups(GroupSpec group, Order order, List<LinkPeer> peers) {
    OutsideCheck check = Objects.requireNonNull(group.outside());
    return peers.stream()
        .filter(peer -> peer.lost() == null)
        .flatMap(peer ->
            ip(peer)
                .map(ip ->
                    new Target(
                        group.name(),
                        peer.node(),
                        order.epoch(),
                        check,
                        ip,
                        OutsideReport.bootId(peer.boot()),
                        null))
                .stream());
  }

  private static Optional<String> ip(LinkPeer peer) {
    return Optional.ofNullable(peer.endpoint()).flatMap(LinkEndpoint::ip);
  }

  private Stream<Target> owners(GroupSpec group, Order order, List<LinkPeer> peers) {
    OutsideCheck check = Objects.requireNonNull(group.outside());
    Optional<String> shared = group.sharedAddress();
    if (shared.isPresent()) {
      return Stream.of(
          new Target(
              group.name(), null, order.epoch(), check, shared.get(), null, order.movedTo()));
    }
    Map<String, String> addresses = new TreeMap<>();
    for (LinkPeer peer : peers) {
      ip(peer)
          .filter(_ -> watched.contains(peer.node()))
          .ifPresent(ip -> addresses.put(peer.node(), ip));
    }
    return addresses.entrySet().stream()
        .map(at ->
            new Target(group.name(), at.getKey(), order.epoch(), check, at.getValue(), null, null));
  }

  /** Records a result. Ignores those of other checks. */
  public void monitored(long task, TaskResult outcome, long nowNanos) {
    watches.values().forEach(watch -> watch.monitors.finished(task, outcome, nowNanos));
  }

  /** Abandons and repeats the checks after the beacon was paused. */
  public void reset(long nowNanos, Outbox out) {
    watches.values().forEach(watch -> watch.monitors.reset(nowNanos, out));
  }

  /** Returns a report for each check that has passed or failed, in a stable order. */
  public List<OutsideReport> reports() {
    Map<MonitorTarget.Outside, OutsideReport> reports = new TreeMap<>(REPORT_ORDER);
    watches.forEach((target, watch) -> {
      if (watch.failure != null || watch.monitors.allOk()) {
        reports.put(
            watch.checked,
            new OutsideReport(
                target.group(),
                target.peer(),
                target.epoch(),
                OutsideReport.idOf(target.check()),
                target.boot(),
                watch.failure));
      }
    });
    return List.copyOf(reports.values());
  }

  public long nextWakeNanos() {
    long wakeNanos = Nanos.NEVER;
    for (Watch watch : watches.values()) {
      wakeNanos = Math.min(wakeNanos, Math.min(watch.monitors.nextWakeNanos(), watch.repeatNanos));
    }
    return wakeNanos;
  }

  /** The check of one target. */
  private static final class Watch {
    final MonitorSet monitors = new MonitorSet();
    final MonitorTarget.Outside checked;

    /** A failure of a backup moves nothing, so the schedule is soon enough to look at it again. */
    final int maxReports;

    /** The present failure as it was last reported; null: there is none. */
    OutsideReport.@Nullable Failure failure;

    long repeatNanos = Nanos.NEVER;

    Watch(Target target, long nowNanos) {
      maxReports = target.boot() == null ? MAX_REPORTS : 1;
      String host = Objects.requireNonNullElse(target.peer(), target.address());
      checked = new MonitorTarget.Outside(target.group(), host, target.boot() != null);
      monitors.beginWatching(List.of(target.check().at(target.address())), nowNanos);
    }

    void advance(long nowNanos, Outbox out) {
      monitors.advance(checked, nowNanos, out);
      TaskResult.Failed failed = monitors.failure();
      if (failed == null) {
        failure = null;
        repeatNanos = Nanos.NEVER;
      } else if (failure == null || nowNanos >= repeatNanos) {
        int reports = failure == null ? 1 : failure.reports() + 1;
        failure = new OutsideReport.Failure(reports, failed.detail());
        repeatNanos = reports < maxReports ? nowNanos + REPEAT_NANOS : Nanos.NEVER;
      }
    }
  }
}
