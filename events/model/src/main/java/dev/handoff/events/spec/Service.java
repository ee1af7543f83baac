package dev.handoff.events.spec;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that runs on a node and is watched there.
 *
 * @param monitors how its health is checked; empty only for a supervised process, whose exit is
 *     check enough
 * @param startTimeout longest time a start may take before it counts as failed
 * @param stopTimeout longest time a stop may take before it is forced
 * @param port where the lab's forwarder points an address of the same group; null: not a network
 *     service
 * @param backupCheck a command that must exit with 0 while the service is stopped, or else the node
 *     may not take its group. If the service runs everywhere, the command also runs beside it, and
 *     a failure then only warns. Empty: none
 */
public record Service(
    String name,
    ServiceType kind,
    List<Monitor> monitors,
    Duration startTimeout,
    Duration stopTimeout,
    Runs runs,
    @Nullable Integer port,
    List<String> backupCheck)
    implements Resource {

  public Service {
    monitors = List.copyOf(monitors);
    backupCheck = List.copyOf(backupCheck);
  }

  /** Returns a copy that runs on other nodes. */
  public Service withRuns(Runs newRuns) {
    return new Service(name, kind, monitors, startTimeout, stopTimeout, newRuns, port, backupCheck);
  }

  /** Where a service runs. */
  public enum Runs {
    /** The service runs only on the owner of its group. */
    ACTIVE,
    /** On every node, always: a handover neither starts nor stops it. */
    EVERYWHERE
  }
}
