package dev.handoff.simulation.invariant;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lists the checkers that run in every simulation. internals/invariants.md describes the invariant
 * that each of them checks.
 */
public final class Invariants {

  /**
   * The printed name of invariant 9: neither the controller nor a beacon throws an unexpected
   * exception. It has no checker class, because the simulation reports such exceptions directly.
   */
  public static final String NOTHING_CRASHES = "nothing-crashes";

  /**
   * The printed name of invariant 11, which {@link ActiveInTime} checks after the faults have
   * stopped.
   */
  public static final String ACTIVE_IN_TIME = "active-in-time";

  private Invariants() {}

  /** Creates a new set of the checkers that observe every fact of one cluster. */
  public static List<Invariant> all() {
    return List.of(
        new OneOwnerPerEpoch(),
        new EligibleTargetOnly(),
        new CauseBeforeCall(),
        new NeverTwice(),
        new NoMoveWithoutData(),
        new NoAlertLost(),
        new NoMoveWithoutReason(),
        new NoDecisionLoop(),
        new LastingOutageIsReported(),
        new NoFalsePause(),
        new NoNeedlessReboot(),
        new FailoverAndAlertInTime(),
        new OrderObeyed(),
        new HealthyMemberKept(),
        new NoInventedReason(),
        new OutageRecorded(),
        new PowerOffRecorded());
  }

  /** Returns the printed names of all invariants that the simulation checks. */
  public static Set<String> names() {
    Set<String> names = new TreeSet<>(Set.of(NOTHING_CRASHES, ACTIVE_IN_TIME));
    all().forEach(invariant -> names.add(invariant.name()));
    return names;
  }
}
