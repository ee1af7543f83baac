/**
 * The simulation's checkers, which compare Handoff's guarantees with what really happened.
 * internals/invariants.md states each rule and its exceptions, and numbers the invariants.
 *
 * <h2>How a simulation is checked</h2>
 *
 * <ul>
 *   <li>The simulated machines, cloud, clients and operators report each event as a {@link Fact}.
 *   <li>{@link History} receives the facts, updates the {@link GroundTruth}, and then passes each
 *       fact to the checkers.
 *   <li>The ground truth is what really runs and what is really broken, with a {@link
 *       NodeGroundTruth} for each machine.
 *   <li>The {@link Ledger} holds what the operators have asked for ({@link OperatorIntent}) and
 *       what the journal has reported ({@link JournalState}). No checker reads the controller's
 *       record, because a faulty controller could use it to justify its own mistakes. For the same
 *       reason, {@link NoInventedReason} and {@link NoMoveWithoutReason} check that each reason in
 *       the journal is real and not out of date.
 *   <li>A checker implements {@link Invariant}, and reports a {@link Violation} if its rule is
 *       broken. If a documented exception applies, it counts an {@link Excuse} instead.
 * </ul>
 *
 * <h2>From a violation to its checker</h2>
 *
 * <p>{@code handoff chaos} prints the checker's name after {@code BROKEN}. An <em>invariant</em> is
 * checked in every simulation, under all faults, and therefore needs exceptions. Its class is named
 * like the printed name, such as {@link NeverTwice} for {@code never-twice}, apart from these:
 *
 * <ul>
 *   <li>{@code served-during-faults}: {@link FailoverAndAlertInTime}
 *   <li>{@code served-or-reported}: {@link LastingOutageIsReported}
 *   <li>{@code nothing-crashes}: no class, because the simulation reports crashes directly
 * </ul>
 *
 * <p>A <em>promise</em> from docs/handbook/guarantees.md is checked only under a fault model, which
 * is a selection of faults that meets the promise's conditions. It needs no exceptions:
 *
 * <ul>
 *   <li>{@code no-harm}: {@link HealthyOwnerKeepsServing}
 *   <li>{@code served}: {@link DowntimeLimitAfterOneFault}
 *   <li>{@code backs-off}: {@link NoRestartLoop}
 *   <li>{@code finishes}: {@link SlowStartFinishes}
 *   <li>{@code told}: {@link AlertWithinThreeMinutes}
 *   <li>{@code once}: {@link NoSplitBrain}
 *   <li>{@code heals}: {@link RecoversAutomatically}
 * </ul>
 *
 * <p>Two more checkers run only in the scripted scenarios of {@code handoff chaos table}:
 *
 * <ul>
 *   <li>{@code served-if-possible}: {@link DowntimeLimitAfterEachEvent}
 *   <li>{@code nothing-for-the-dead}: {@link NoHandoverToDeadNode}
 * </ul>
 */
@NullMarked
package dev.handoff.simulation.invariant;

import org.jspecify.annotations.NullMarked;
