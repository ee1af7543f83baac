package dev.handoff.simulation.node;

import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A service on one machine: whether it runs, and what is wrong with it. */
final class SimulatedService {

  /** The result of checking a running service. */
  enum Health {
    GOOD,
    BAD,
    /** No answer. */
    MUTE
  }

  final String name;
  boolean runs;

  /** When it last began to run, on the machine's clock. */
  long startedNanos;

  /** Whether the beacon's start of the service has not ended yet; it may run by then. */
  boolean starts;

  Health health = Health.GOOD;

  /** The task that a supervised process is known by: its start, or the inspection that found it. */
  long instance;

  /** Counts instances, so that an event scheduled for one does not affect the next. */
  long generation;

  /** How long each start takes without a fault; null: a random time. */
  @Nullable Duration startTime;

  // Active faults. They are counters, because faults may overlap.
  int startFails;
  int startHangs;
  int stopHangs;
  int stopFails;
  int flaps;
  int unknown;
  int dependencyLost;

  // Active faults that slow a start or a stop. Each is the time taken, as a multiple of the
  // timeout.
  final List<Double> slowStarts = new ArrayList<>();
  final List<Double> slowStops = new ArrayList<>();

  /** Whether the present start will never succeed, even if its fault has ended. */
  boolean startIsHung;

  /** Whether the service is being restarted externally. */
  boolean restarting;

  /** Whether the service is an address that the kernel has removed at the end of its lifetime. */
  boolean expired;

  /** The service's definition, if it was sent SIGKILL and has not died yet. */
  @Nullable Service killPending;

  SimulatedService(String name) {
    this.name = name;
  }
}
