package dev.handoff.events.spec;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A service that runs on a node and is monitored there.
 *
 * @param monitors the service's health checks. The list may be empty only for a supervised process,
 *     whose exit already signals a failure
 * @param startTimeout the longest time that a start may take before it counts as failed
 * @param stopTimeout the longest time that a stop may take before it is forced
 * @param port the port to which the local lab forwards the traffic for the group's address, or null
 *     if this is not a network service
 * @param backupCheck a command that must exit with 0 while the service is stopped, or an empty list
 *     for no such check. If the command fails, the node may not take over the group. For a service
 *     that runs everywhere, the command also runs while the service is up, and a failure then only
 *     raises a warning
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

  /**
   * Returns a copy with the given {@code runs} setting, which selects the owner only or all nodes.
   */
  public Service withRuns(Runs newRuns) {
    return new Service(name, kind, monitors, startTimeout, stopTimeout, newRuns, port, backupCheck);
  }

  /** Where a service runs. */
  public enum Runs {
    /** The service runs only on the owner of its group. */
    ACTIVE,
    /** The service always runs on every node, so a handover neither starts nor stops it. */
    EVERYWHERE
  }
}
