package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.events.KillReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Logs each kill of a service, and keeps it for the heartbeats. A report outlasts its service,
 * because a service may be killed as it leaves the plan.
 */
public final class Kills {
  /** A node that was cut off from the store for less than this still reports its kills. */
  private static final Duration REPORT_RETENTION = Duration.ofDays(1);

  private final List<KillReport> reports = new ArrayList<>();

  Kills() {}

  /**
   * Records that a service is being sent SIGKILL.
   *
   * @param reason the limit that was reached, with its key and value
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
