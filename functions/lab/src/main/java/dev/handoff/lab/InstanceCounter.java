package dev.handoff.lab;

import dev.handoff.lab.node.LabMachine;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Counts again and again on how many machines a service runs: by the processes that really exist,
 * whatever beacons and controller believe.
 */
public final class InstanceCounter implements AutoCloseable {

  private static final Duration PACE = Duration.ofMillis(5);

  private final Supplier<Collection<LabMachine>> machines;
  private final Map<String, InstanceCount> counts = new ConcurrentHashMap<>();
  private volatile boolean closed;

  InstanceCounter(Supplier<Collection<LabMachine>> machines) {
    this.machines = machines;
  }

  /** Counts a service from now on. */
  public void begin(String service) {
    if (counts.putIfAbsent(service, new InstanceCount(0, 0, 0)) == null && counts.size() == 1) {
      Thread.ofVirtual().name("headcount").start(this::run);
    }
  }

  /** What was found so far; nothing of a service that is not counted. */
  public InstanceCount of(String service) {
    return counts.getOrDefault(service, new InstanceCount(0, 0, 0));
  }

  private void run() {
    while (!closed) {
      counts.replaceAll(this::looked);
      LockSupport.parkNanos(PACE.toNanos());
    }
  }

  private InstanceCount looked(String service, InstanceCount before) {
    int running = 0;
    for (LabMachine machine : machines.get()) {
      running += machine.runs(service) ? 1 : 0;
    }
    return new InstanceCount(Math.max(before.most(), running), running, before.looks() + 1);
  }

  @Override
  public void close() {
    closed = true;
  }
}
