package dev.handoff.simulation.node;

/** A timer that the kernel or a process other than the beacon runs. A power loss cancels it. */
final class MachineTimer {

  private final Machine machine;
  private final Runnable expired;
  private long uptimeNanos = Long.MAX_VALUE;

  /** The time for which an event is queued. Postponing the timer queues no further one. */
  private long queuedNanos = Long.MAX_VALUE;

  MachineTimer(Machine machine, Runnable expired) {
    this.machine = machine;
    this.expired = expired;
  }

  /** Sets the machine's uptime at which the timer expires; the maximum value: never. */
  void set(long nextUptimeNanos) {
    uptimeNanos = nextUptimeNanos;
    if (uptimeNanos < queuedNanos) {
      queuedNanos = uptimeNanos;
      machine.atUptime(nextUptimeNanos, () -> ring(nextUptimeNanos));
    }
  }

  void cancel() {
    uptimeNanos = Long.MAX_VALUE;
    queuedNanos = Long.MAX_VALUE;
  }

  private void ring(long setNanos) {
    if (setNanos != queuedNanos) {
      return;
    }
    queuedNanos = Long.MAX_VALUE;
    if (machine.uptimeNanos() >= uptimeNanos) {
      cancel();
      expired.run();
    } else {
      set(uptimeNanos);
    }
  }
}
