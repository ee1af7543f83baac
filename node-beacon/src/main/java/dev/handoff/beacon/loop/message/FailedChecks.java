package dev.handoff.beacon.loop.message;

/**
 * The checks of a monitor that have failed in a row, while they are fewer than its {@code fall}. A
 * restarted beacon goes on counting, or a beacon that keeps crashing would never see the failure.
 *
 * @param monitor the monitor's position in the service's list
 * @param sinceNanos when the first of the checks began, as machine uptime
 */
public record FailedChecks(int monitor, long count, long sinceNanos) {}
