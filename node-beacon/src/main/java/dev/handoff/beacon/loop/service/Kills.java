package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.events.KillReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Logs each kill of a service, and keeps a report of the kill for the heartbeats. A report is kept
 * even after its service has left the plan, because a service may be killed while it is being
 * removed.
 */
public final class Kills {
  /**
   * How long heartbeats keep reporting a kill. The controller thus learns of the kill even if the
   * node was cut off from the store for up to this long.
   */
  private static final Duration REPORT_RETENTION = Duration.ofDays(1);

  private final List<KillReport> reports = new ArrayList<>();

  Kills() {}

  /**
   * Records that a service is being sent SIGKILL.
   *
   * @param reason a description of the timeout that expired, with the name and the value of its
   *     setting
   */
  public void recordKill(String service, String reason, long nowNanos, Outbox out) {
    out.error(service + " is killed: " + reason);
    reports.removeIf(report -> report.resource().equals(service));
    reports.addFirst(new KillReport(service, Duration.ofNanos(nowNanos), reason));
  }

  /** Returns the latest kill of each service, the newest first. */
  public List<KillReport> reports() {
    return List.copyOf(reports);
  }

  void removeExpired(long nowNanos) {
    reports.removeIf(report -> report.uptime().plus(REPORT_RETENTION).toNanos() < nowNanos);
  }
}
