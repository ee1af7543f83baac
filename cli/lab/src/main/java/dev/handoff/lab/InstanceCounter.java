package dev.handoff.lab;

import dev.handoff.lab.node.LabMachine;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Samples how many machines run a service. It counts real processes, independently of beacons and
 * controller.
 */
public final class InstanceCounter implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final Supplier<Collection<LabMachine>> machines;
  private final Map<String, InstanceCount> counts = new ConcurrentHashMap<>();
  private volatile boolean closed;

  InstanceCounter(Supplier<Collection<LabMachine>> machines) {
    this.machines = machines;
  }

  /** Starts counting the machines that run a service. */
  public void startCounting(String service) {
    if (counts.putIfAbsent(service, new InstanceCount(0, 0, 0)) == null && counts.size() == 1) {
      Thread.ofVirtual().name("headcount").start(this::sampleUntilClosed);
    }
  }

  /**
   * Returns how many machines have run the service at the same time so far, or zeros if counting
   * was not started for the service.
   */
  public InstanceCount countOf(String service) {
    return counts.getOrDefault(service, new InstanceCount(0, 0, 0));
  }

  private void sampleUntilClosed() {
    while (!closed) {
      counts.replaceAll(this::takeSample);
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  private InstanceCount takeSample(String service, InstanceCount previous) {
    int running = 0;
    for (LabMachine machine : machines.get()) {
      running += machine.isServiceRunning(service) ? 1 : 0;
    }
    return new InstanceCount(
        Math.max(previous.maximum(), running), running, previous.samples() + 1);
  }

  @Override
  public void close() {
    closed = true;
  }
}
