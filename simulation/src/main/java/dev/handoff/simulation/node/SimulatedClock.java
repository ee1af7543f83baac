package dev.handoff.simulation.node;

/**
 * A machine's clocks, derived from virtual time. The monotonic clock starts at the boot, drifts,
 * and may stop while the machine is paused. The wall clock may be wrong.
 */
final class SimulatedClock {

  private double rate = 1;
  private long anchor;
  private long uptime;
  private boolean stopped;
  private long wallError;

  /** Restarts the uptime at a boot. */
  void boot(long now, long firstUptime) {
    anchor = now;
    uptime = firstUptime;
    stopped = false;
  }

  /** Uptime in nanoseconds, as the machine reads it; never goes back. */
  long uptime(long now) {
    return stopped ? uptime : uptime + (long) ((now - anchor) * rate);
  }

  /** Returns the first virtual time at which the machine reads at least this uptime. */
  long virtualTime(long wanted) {
    double left = (wanted - uptime) / rate;
    return left <= 0 ? anchor : anchor + (long) Math.ceil(left) + 1;
  }

  void rate(double next, long now) {
    settle(now);
    rate = next;
  }

  void stop(long now) {
    settle(now);
    stopped = true;
  }

  void resume(long now) {
    settle(now);
    stopped = false;
  }

  /** Returns how far the wall clock is ahead, in milliseconds. */
  long wallError() {
    return wallError;
  }

  void setWallError(long millis) {
    wallError = millis;
  }

  private void settle(long now) {
    uptime = uptime(now);
    anchor = now;
  }
}
