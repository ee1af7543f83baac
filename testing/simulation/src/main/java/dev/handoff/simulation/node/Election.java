package dev.handoff.simulation.node;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.simulation.world.EventQueue;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fake of a program such as Patroni, whose primary a group follows. The primary has a lease. If
 * it is lost or its database fails for that long, the next machine that works is elected. So there
 * is never more than one primary. It knows nothing of Handoff, its beacons and its store.
 */
public final class Election {

  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final Duration LEASE = Duration.ofSeconds(10);

  private final EventQueue queue;
  private final List<Machine> machines;
  private @Nullable Machine primary;
  private long leaseEndNanos;

  private Election(EventQueue queue, List<Machine> machines) {
    this.queue = queue;
    this.machines = machines;
  }

  /**
   * Starts the elections if a group of the spec follows a primary.
   *
   * @param machines in the order in which they are preferred
   */
  public static void start(EventQueue queue, ClusterSpec spec, List<Machine> machines) {
    if (isNeededBy(spec)) {
      new Election(queue, machines).round();
    }
  }

  static boolean isNeededBy(ClusterSpec spec) {
    return spec.probes().stream().anyMatch(Probe.Primary.class::isInstance);
  }

  private void round() {
    queue.after(ROUND, this::round);
    if (primary != null && !works(primary) && queue.nowNanos() >= leaseEndNanos) {
      primary.elect(false);
      primary = null;
    }
    if (primary == null) {
      primary = machines.stream().filter(Election::works).findFirst().orElse(null);
      if (primary != null) {
        primary.elect(true);
      }
    }
    if (primary != null && works(primary)) {
      leaseEndNanos = queue.nowNanos() + LEASE.toNanos();
    }
  }

  private static boolean works(Machine machine) {
    return machine.health().isReachable() && machine.database().works();
  }
}
