package dev.handoff.controller.change;

import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;

/**
 * The state of one service before and after a new spec takes effect.
 *
 * @param service the new definition
 * @param change what the difference between the old and the new service type requires
 * @param ranEverywhere whether the old spec ran the service on every node
 * @param ranBefore whether the service ran before, on every node or on an owner that keeps its
 *     group
 * @param runsAfterwards whether the service runs afterwards, on every node or on that owner
 * @param needsRestart whether its new definition, or the start of a service that it depends on,
 *     requires a restart
 */
record ServiceTransition(
    Service service,
    ServiceType.Change change,
    boolean ranEverywhere,
    boolean ranBefore,
    boolean runsAfterwards,
    boolean needsRestart) {

  /** What the new spec does to the service. */
  enum Effect {
    NONE,
    KEEPS_RUNNING,
    STARTS,
    RESTARTS,
    STOPS,
    STOPS_ON_BACKUPS,
    /** Handoff no longer starts or stops the service, and leaves it running. */
    BECOMES_EXTERNAL,
    /** The service was external, and Handoff starts and stops it from now on. */
    TAKEN_OVER
  }

  Effect effect() {
    if (service.kind() instanceof ServiceType.External) {
      return change == ServiceType.Change.LET_GO ? Effect.BECOMES_EXTERNAL : Effect.NONE;
    }
    if (change == ServiceType.Change.TAKE_OVER) {
      return runsAfterwards ? Effect.TAKEN_OVER : Effect.STOPS_ON_BACKUPS;
    }
    if (!runsAfterwards && ranEverywhere) {
      return Effect.STOPS_ON_BACKUPS;
    }
    if (!runsAfterwards) {
      return ranBefore ? Effect.STOPS : Effect.NONE;
    }
    if (!ranBefore) {
      return Effect.STARTS;
    }
    return needsRestart ? Effect.RESTARTS : Effect.KEEPS_RUNNING;
  }

  /**
   * Returns whether the service is started or restarted, which also restarts the services after it
   * in its group.
   */
  boolean startsOrRestarts() {
    return runsAfterwards && (!ranBefore || needsRestart || change == ServiceType.Change.TAKE_OVER);
  }
}
