package dev.handoff.simulation.node;

/**
 * A machine's clocks, derived from virtual time. The monotonic clock starts at the boot, drifts,
 * and may stop while the machine is paused. The wall clock may be wrong.
 */
final class SimulatedClock {

  private double rate = 1;
  private long anchorNanos;
  private long uptimeNanos;
  private boolean stopped;
  private long wallErrorMillis;

  /** Restarts the uptime at a boot. */
  void boot(long nowNanos, long firstUptimeNanos) {
    anchorNanos = nowNanos;
    uptimeNanos = firstUptimeNanos;
    stopped = false;
  }

  /** Uptime in nanoseconds, as the machine reads it; never goes back. */
  long uptimeNanos(long nowNanos) {
    return stopped ? uptimeNanos : uptimeNanos + (long) ((nowNanos - anchorNanos) * rate);
  }

  /** Returns the first virtual time at which the machine reads at least this uptime. */
  long virtualTimeNanos(long wantedNanos) {
    double left = (wantedNanos - uptimeNanos) / rate;
    return left <= 0 ? anchorNanos : anchorNanos + (long) Math.ceil(left) + 1;
  }

  void rate(double next, long nowNanos) {
    settle(nowNanos);
    rate = next;
  }

  void stop(long nowNanos) {
    settle(nowNanos);
    stopped = true;
  }

  void resume(long nowNanos) {
    settle(nowNanos);
    stopped = false;
  }

  /** Returns how far the wall clock is ahead, in milliseconds. */
  long wallErrorMillis() {
    return wallErrorMillis;
  }

  void setWallError(long millis) {
    wallErrorMillis = millis;
  }

  private void settle(long nowNanos) {
    uptimeNanos = uptimeNanos(nowNanos);
    anchorNanos = nowNanos;
  }
}
