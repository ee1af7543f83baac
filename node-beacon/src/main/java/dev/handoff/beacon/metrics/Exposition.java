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

/**
 * Converts the values of a {@link Meter} to Prometheus metrics with names, labels and help texts.
 */
final class Exposition {

  private final Meter meter;
  private final String version;
  private final @Nullable ProcessUse processUsage;
  private final long nowNanos;
  private final Scrape out = new Scrape();

  /**
   * Prepares the metrics of one scrape.
   *
   * @param processUsage the memory and CPU usage of the beacon's process, or null if it is unknown
   */
  Exposition(Meter meter, String version, @Nullable ProcessUse processUsage, long nowNanos) {
    this.meter = meter;
    this.version = version;
    this.processUsage = processUsage;
    this.nowNanos = nowNanos;
  }

  /** Returns a snapshot of all metrics. The caller must hold the meter's lock. */
  Scrape collect() {
    addInfoMetrics();
    addHeartbeatMetrics();
    addPeerMetrics();
    addLinkMetrics();
    addOrderMetrics();
    addServiceMetrics();
    addMonitorMetrics();
    addBackupCheckMetrics();
    addOutsideCheckMetrics();
    addProcessMetrics();
    return out;
  }

  private void addInfoMetrics() {
    out.gauge("handoff_beacon_info", "Node identity and beacon version.")
        .addSample(
            1, "cluster", meter.self.cluster(), "node", meter.self.node(), "version", version);
    Family plan =
        out.gauge("handoff_plan_info", "Current plan of this node; absent before the first.");
    if (meter.status != null && !meter.status.planVersion().isEmpty()) {
      plan.addSample(1, "version", meter.status.planVersion());
    }
  }

  private void addHeartbeatMetrics() {
    out.counter("handoff_heartbeats_sent", "Heartbeats that were sent.").addSample(meter.beatsSent);
    out.counter("handoff_heartbeats_acknowledged", "Heartbeats that the store acknowledged.")
        .addSample(meter.beatsAcknowledged);
    out.counter("handoff_heartbeats_failed", "Heartbeats that the store did not acknowledge.")
        .addSample(meter.beatsFailed);
    out.gauge(
            "handoff_acknowledged_heartbeat_age_seconds",
            "Time since the newest acknowledged heartbeat was sent; before the first, since the start.")
        .addDurationSample(elapsedNanosSince(meter.lastAckedSentAtNanos));
  }

  private void addPeerMetrics() {
    Family age =
        out.gauge(
            "handoff_peer_heartbeat_age_seconds",
            "Time since a watched peer's newest heartbeat was first seen; absent if it never "
                + "sent one.");
    meter.peers.forEach((peer, lastSeen) ->
        age.addDurationSample(elapsedNanosSince(lastSeen.firstSeenNanos()), "peer", peer));
    out.counter("handoff_peer_readings", "Reads of the peers' heartbeats.")
        .addSample(meter.peersRead, "result", "ok")
        .addSample(meter.peersUnreadable, "result", "failed");
  }

  private void addLinkMetrics() {
    LinkReport link = meter.status == null ? null : meter.status.link();
    List<LinkReport.Peer> peers = link == null ? List.of() : link.peers();
    Family up =
        out.gauge("handoff_link_up", "Whether datagrams pass to and from a peer: 1 yes, 0 no.");
    peers.forEach(peer -> up.addSample(peer.state().isUp() ? 1 : 0, "peer", peer.node()));
    Family failsafe =
        out.gauge(
            "handoff_link_failsafe",
            "Whether a peer says that it has lost the store: 1 yes, 0 no.");
    peers.forEach(peer ->
        failsafe.addSample(peer.state() == LinkReport.State.FAILSAFE ? 1 : 0, "peer", peer.node()));
    out.counter("handoff_link_datagrams", "Datagrams of the peer link, by result.")
        .addSample(meter.datagramsSent, "result", "sent")
        .addSample(meter.datagramsRefused, "result", "refused")
        .addSample(meter.datagramsAccepted, "result", "accepted")
        .addSample(meter.datagramsRejected, "result", "rejected");
    out.counter("handoff_order_polls", "Reads of the orders between heartbeats.")
        .addSample(meter.orderPolls);
  }

  private void addOrderMetrics() {
    Orders orders = meter.orders;
    List<Order> all = orders == null ? List.of() : orders.orders();
    Family epoch =
        out.gauge("handoff_group_epoch", "Epoch of this node's newest order for a group.");
    all.forEach(order -> epoch.addSample(order.epoch(), "group", order.group()));
    Family active =
        out.gauge(
            "handoff_group_active", "Whether this node is ordered to run a group: 1 yes, 0 no.");
    all.forEach(
        order -> active.addSample(order.role() == Role.ACTIVE ? 1 : 0, "group", order.group()));
  }

  private void addServiceMetrics() {
    List<ResourceReport> reports = meter.status == null ? List.of() : meter.status.resources();
    Family states =
        out.gauge("handoff_service_state", "1 for the service's current state, 0 for all others.");
    for (ResourceReport report : reports) {
      for (State state : State.values()) {
        states.addSample(
            report.state() == state ? 1 : 0,
            "group",
            groupNameOf(report.resource()),
            "service",
            report.resource(),
            "state",
            Kebab.of(state));
      }
    }
    List<String> names = reports.stream().map(ResourceReport::resource).toList();
    Family failures =
        out.counter("handoff_service_failures", "Failures of a service since the machine's boot.");
    names.forEach(name -> addServiceSample(failures, meter.failuresOf(name).otherFailures(), name));
    Family failedStarts =
        out.counter(
            "handoff_service_failed_starts", "Starts that failed, since the machine's boot.");
    names.forEach(
        name -> addServiceSample(failedStarts, meter.failuresOf(name).failedStarts(), name));
    Family starts = out.counter("handoff_service_starts", "Starts of a service by this beacon.");
    meter.services.forEach((name, count) -> addServiceSample(starts, count.starts, name));
    Family restarts =
        out.counter("handoff_service_restarts", "Starts that followed a failure on this node.");
    meter.services.forEach((name, count) -> addServiceSample(restarts, count.restarts, name));
  }

  private void addServiceSample(Family family, long value, String service) {
    family.addSample(value, "group", groupNameOf(service), "service", service);
  }

  private void addMonitorMetrics() {
    Family runs = out.counter("handoff_monitor_runs", "Runs of a service's monitor, by result.");
    Family duration =
        out.gauge("handoff_monitor_last_duration_seconds", "How long a monitor's newest run took.");
    for (Map.Entry<String, ServiceCount> service : meter.services.entrySet()) {
      service
          .getValue()
          .monitors
          .forEach((monitor, count) -> {
            String[] labels = {
              "group", groupNameOf(service.getKey()),
              "service", service.getKey(),
              "monitor", Integer.toString(monitor.position()),
              "check", monitor.check()
            };
            addCheckRunSamples(runs, duration, count, labels);
          });
    }
  }

  private void addBackupCheckMetrics() {
    Family runs =
        out.counter(
            "handoff_backup_check_runs", "Runs of a running service's backup check, by result.");
    Family duration =
        out.gauge(
            "handoff_backup_check_last_duration_seconds",
            "How long a backup check's newest run took.");
    meter.backupChecks.forEach((service, count) ->
        addCheckRunSamples(
            runs, duration, count, "group", groupNameOf(service), "service", service));
  }

  private void addOutsideCheckMetrics() {
    Family runs =
        out.counter("handoff_outside_check_runs", "Runs of a group's outside check, by result.");
    Family duration =
        out.gauge(
            "handoff_outside_check_last_duration_seconds",
            "How long an outside check's newest run took.");
    meter.outsideChecks.forEach((check, count) ->
        addCheckRunSamples(
            runs, duration, count, "group", check.group(), "target", check.target()));
  }

  private static void addCheckRunSamples(
      Family runs, Family duration, RunCount count, String... labels) {
    runs.addSample(count.ok, appendResultLabel(labels, "ok"));
    runs.addSample(count.failed, appendResultLabel(labels, "failed"));
    runs.addSample(count.unknown, appendResultLabel(labels, "unknown"));
    if (count.ok + count.failed + count.unknown > 0) {
      duration.addDurationSample(count.lastDurationNanos, labels);
    }
  }

  private static String[] appendResultLabel(String[] labels, String result) {
    String[] extendedLabels = Arrays.copyOf(labels, labels.length + 2);
    extendedLabels[labels.length] = "result";
    extendedLabels[labels.length + 1] = result;
    return extendedLabels;
  }

  /**
   * Adds the memory and CPU usage of the beacon's process. The metrics do not use Prometheus's
   * standard process metric names, because those would clash with an exporter's own metrics.
   */
  private void addProcessMetrics() {
    if (processUsage != null) {
      out.gauge("handoff_beacon_resident_memory_bytes", "Memory of the beacon's own process.")
          .addSample(processUsage.residentBytes());
      out.counter("handoff_beacon_cpu_seconds", "Processor time of the beacon's own process.")
          .addDurationSample(processUsage.cpuNanos());
    }
  }

  /**
   * Returns the nanoseconds from the given time until this scrape, but at least zero. The given
   * time can be later than the scrape's, because the loop keeps running on another thread.
   */
  private long elapsedNanosSince(long momentNanos) {
    return Math.max(0, nowNanos - momentNanos);
  }

  private String groupNameOf(String service) {
    return meter.groupByService.getOrDefault(service, "");
  }
}
