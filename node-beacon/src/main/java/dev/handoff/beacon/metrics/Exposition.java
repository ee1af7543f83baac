package dev.handoff.beacon.metrics;

import dev.handoff.beacon.metrics.Scrape.Family;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.text.Kebab;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Names and describes a meter's values as metrics. */
final class Exposition {

  private final Meter meter;
  private final String version;
  private final @Nullable ProcessUse use;
  private final long nowNanos;
  private final Scrape out = new Scrape();

  /**
   * Prepares the metrics of one scrape.
   *
   * @param use null: not known
   */
  Exposition(Meter meter, String version, @Nullable ProcessUse use, long nowNanos) {
    this.meter = meter;
    this.version = version;
    this.use = use;
    this.nowNanos = nowNanos;
  }

  /** Copies the meter's values. The caller holds the meter's lock. */
  Scrape collect() {
    info();
    beats();
    peers();
    link();
    orders();
    services();
    monitors();
    backupChecks();
    outsideChecks();
    process();
    return out;
  }

  private void info() {
    out.gauge("handoff_beacon_info", "Node identity and beacon version.")
        .value(1, "cluster", meter.self.cluster(), "node", meter.self.node(), "version", version);
    Family plan =
        out.gauge("handoff_plan_info", "Current plan of this node; absent before the first.");
    if (meter.status != null && !meter.status.planVersion().isEmpty()) {
      plan.value(1, "version", meter.status.planVersion());
    }
  }

  private void beats() {
    out.counter("handoff_heartbeats_sent", "Heartbeats that were sent.").value(meter.sent);
    out.counter("handoff_heartbeats_acknowledged", "Heartbeats that the store acknowledged.")
        .value(meter.acknowledged);
    out.counter("handoff_heartbeats_failed", "Heartbeats that the store did not acknowledge.")
        .value(meter.failed);
    out.gauge(
            "handoff_acknowledged_heartbeat_age_seconds",
            "Time since the newest acknowledged heartbeat was sent; before the first, since the start.")
        .seconds(sinceNanos(meter.heardAtNanos));
  }

  private void peers() {
    Family age =
        out.gauge(
            "handoff_peer_heartbeat_age_seconds",
            "Time since a watched peer's newest heartbeat was first seen; absent if it never "
                + "sent one.");
    meter.peers.forEach((peer, sight) -> age.seconds(sinceNanos(sight.sinceNanos()), "peer", peer));
    out.counter("handoff_peer_readings", "Reads of the peers' heartbeats.")
        .value(meter.peersRead, "result", "ok")
        .value(meter.peersUnreadable, "result", "failed");
  }

  private void link() {
    LinkReport link = meter.status == null ? null : meter.status.link();
    List<LinkReport.Peer> peers = link == null ? List.of() : link.peers();
    Family up =
        out.gauge("handoff_link_up", "Whether datagrams pass to and from a peer: 1 yes, 0 no.");
    peers.forEach(peer -> up.value(peer.state().isUp() ? 1 : 0, "peer", peer.node()));
    Family failsafe =
        out.gauge(
            "handoff_link_failsafe",
            "Whether a peer says that it has lost the store: 1 yes, 0 no.");
    peers.forEach(peer ->
        failsafe.value(peer.state() == LinkReport.State.FAILSAFE ? 1 : 0, "peer", peer.node()));
    out.counter("handoff_link_datagrams", "Datagrams of the peer link, by result.")
        .value(meter.datagramsSent, "result", "sent")
        .value(meter.datagramsRefused, "result", "refused")
        .value(meter.datagramsAccepted, "result", "accepted")
        .value(meter.datagramsRejected, "result", "rejected");
    out.counter("handoff_order_polls", "Reads of the orders between heartbeats.")
        .value(meter.orderPolls);
  }

  private void orders() {
    Orders orders = meter.orders;
    List<Order> all = orders == null ? List.of() : orders.orders();
    Family epoch =
        out.gauge("handoff_group_epoch", "Epoch of this node's newest order for a group.");
    all.forEach(order -> epoch.value(order.epoch(), "group", order.group()));
    Family active =
        out.gauge(
            "handoff_group_active", "Whether this node is ordered to run a group: 1 yes, 0 no.");
    all.forEach(order -> active.value(order.role() == Role.ACTIVE ? 1 : 0, "group", order.group()));
  }

  private void services() {
    List<ResourceReport> reports = meter.status == null ? List.of() : meter.status.resources();
    Family states =
        out.gauge("handoff_service_state", "1 for the service's current state, 0 for all others.");
    for (ResourceReport report : reports) {
      for (State state : State.values()) {
        states.value(
            report.state() == state ? 1 : 0,
            "group",
            group(report.resource()),
            "service",
            report.resource(),
            "state",
            Kebab.of(state));
      }
    }
    List<String> names = reports.stream().map(ResourceReport::resource).toList();
    Family failures =
        out.counter("handoff_service_failures", "Failures of a service since the machine's boot.");
    names.forEach(name -> count(failures, meter.failuresOf(name).otherFailures(), name));
    Family failedStarts =
        out.counter(
            "handoff_service_failed_starts", "Starts that failed, since the machine's boot.");
    names.forEach(name -> count(failedStarts, meter.failuresOf(name).failedStarts(), name));
    Family starts = out.counter("handoff_service_starts", "Starts of a service by this beacon.");
    meter.services.forEach((name, count) -> count(starts, count.starts, name));
    Family restarts =
        out.counter("handoff_service_restarts", "Starts that followed a failure on this node.");
    meter.services.forEach((name, count) -> count(restarts, count.restarts, name));
  }

  private void count(Family family, long value, String service) {
    family.value(value, "group", group(service), "service", service);
  }

  private void monitors() {
    Family runs = out.counter("handoff_monitor_runs", "Runs of a service's monitor, by result.");
    Family duration =
        out.gauge("handoff_monitor_last_duration_seconds", "How long a monitor's newest run took.");
    for (Map.Entry<String, ServiceCount> service : meter.services.entrySet()) {
      service
          .getValue()
          .monitors
          .forEach((monitor, count) -> {
            String[] labels = {
              "group", group(service.getKey()),
              "service", service.getKey(),
              "monitor", Integer.toString(monitor.position()),
              "check", monitor.check()
            };
            addRuns(runs, duration, count, labels);
          });
    }
  }

  private void backupChecks() {
    Family runs =
        out.counter(
            "handoff_backup_check_runs", "Runs of a running service's backup check, by result.");
    Family duration =
        out.gauge(
            "handoff_backup_check_last_duration_seconds",
            "How long a backup check's newest run took.");
    meter.backupChecks.forEach((service, count) ->
        addRuns(runs, duration, count, "group", group(service), "service", service));
  }

  private void outsideChecks() {
    Family runs =
        out.counter("handoff_outside_check_runs", "Runs of a group's outside check, by result.");
    Family duration =
        out.gauge(
            "handoff_outside_check_last_duration_seconds",
            "How long an outside check's newest run took.");
    meter.outsideChecks.forEach((check, count) ->
        addRuns(runs, duration, count, "group", check.group(), "target", check.target()));
  }

  private static void addRuns(Family runs, Family duration, RunCount count, String... labels) {
    runs.value(count.ok, withResult(labels, "ok"));
    runs.value(count.failed, withResult(labels, "failed"));
    runs.value(count.unknown, withResult(labels, "unknown"));
    if (count.ok + count.failed + count.unknown > 0) {
      duration.seconds(count.lastNanos, labels);
    }
  }

  private static String[] withResult(String[] labels, String result) {
    String[] more = Arrays.copyOf(labels, labels.length + 2);
    more[labels.length] = "result";
    more[labels.length + 1] = result;
    return more;
  }

  /** Avoids the standard process metric names, which would clash with an exporter's. */
  private void process() {
    if (use != null) {
      out.gauge("handoff_beacon_resident_memory_bytes", "Memory of the beacon's own process.")
          .value(use.residentBytes());
      out.counter("handoff_beacon_cpu_seconds", "Processor time of the beacon's own process.")
          .seconds(use.cpuNanos());
    }
  }

  /** The loop may have advanced since the time was read. */
  private long sinceNanos(long momentNanos) {
    return Math.max(0, nowNanos - momentNanos);
  }

  private String group(String service) {
    return meter.groups.getOrDefault(service, "");
  }
}
