package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each promise holds under its model, and its checker objects to a fault outside that model. */
class PromisesTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final Chaos CHAOS = new Chaos(Set.of(), 1);

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ANYTHING")
  void aPromiseHoldsUnderItsModel(FaultModel model) {
    assertEquals(List.of(), CHAOS.simulate(first(model), false).violations());
  }

  @Test
  void aLostOwnerDoesHarm() {
    assertTrue(isBroken(FaultModel.OWNER_IS_WELL, of(FaultKind.NODE_CRASH, Fault.OWNER)));
  }

  @Test
  void nobodyIsServedAfterTwoFaultsAtOnce() {
    assertTrue(
        isBroken(
            FaultModel.SINGLE_FAULTS,
            of(FaultKind.NODE_CRASH, Fault.OWNER),
            of(FaultKind.CLOUD_DOWN, 0)));
  }

  @Test
  void nobodyIsToldWithoutTheStore() {
    Fault failure = of(FaultKind.SHARED_DEPENDENCY, 0);

    assertFalse(isBroken(FaultModel.NO_TAKEOVER, failure));
    assertTrue(isBroken(FaultModel.NO_TAKEOVER, failure, of(FaultKind.STORE_DOWN, 0)));
  }

  @Test
  void aPausedMachineRunsItsProgramBesideTheNewOwner() {
    assertTrue(isBroken(FaultModel.SELF_FENCING, of(FaultKind.NODE_FREEZE, Fault.OWNER)));
  }

  @Test
  void nothingHealsIfBothNodesStayLost() {
    ChaosScenario scenario = first(FaultModel.PASSING_FAULTS).with(List.of());

    assertTrue(isBroken(scenario.withLost(Set.of("cluster1/node-a", "cluster1/node-b"))));
  }

  @Test
  void aServiceThatKeepsDyingIsRestartedWithoutTheLongPause() {
    assertTrue(
        isBroken(
            FaultModel.FAILING_MONITORS,
            of(FaultKind.SERVICE_FLAPS, 0),
            of(FaultKind.SERVICE_FLAPS, 1)));
  }

  @Test
  void aStartThatHangsOnBothNodesNeverFinishes() {
    ChaosScenario slow = first(FaultModel.SLOW_UNITS);
    List<Fault> hung =
        slow.faults().stream()
            .map(f ->
                f.kind() != FaultKind.START_SLOW
                    ? f
                    : new Fault(
                        FaultKind.START_HANGS,
                        f.atNanos(),
                        f.lastingNanos(),
                        0,
                        f.node(),
                        1,
                        f.choice()))
            .toList();

    assertTrue(isBroken(slow.with(hung)));
  }

  @Test
  void aViolationIsShrunkOnlyWhileThereIsTime() {
    List<Fault> faults =
        List.of(of(FaultKind.JOURNAL_DOWN, 0), of(FaultKind.NODE_CRASH, Fault.OWNER));
    ChaosScenario scenario =
        first(FaultModel.OWNER_IS_WELL).with(faults).withSafetyNanos(3 * MINUTE);
    Violation violation = CHAOS.simulate(scenario, false).violations().getFirst();

    assertEquals(scenario, Shrinker.shrink(CHAOS, scenario, violation, () -> false));
    assertEquals(1, Shrinker.shrink(CHAOS, scenario, violation, () -> true).faults().size());
  }

  private static Fault of(FaultKind kind, int node) {
    return new Fault(kind, 2 * MINUTE, 5 * MINUTE, 0, node, 1, 0);
  }

  private static boolean isBroken(FaultModel model, Fault... faults) {
    return isBroken(first(model).with(List.of(faults)).withSafetyNanos(7 * MINUTE));
  }

  private static boolean isBroken(ChaosScenario scenario) {
    return CHAOS.simulate(scenario, false).violations().stream()
        .map(Violation::invariant)
        .anyMatch(scenario.model().promise().orElseThrow().name()::equals);
  }

  /** Returns the first scenario of a model that has an exclusive program and no fence. */
  private static ChaosScenario first(FaultModel model) {
    return LongStream.iterate(1, seed -> seed + 1)
        .mapToObj(seed -> ScenarioGenerator.draw(seed, Provider.AWS))
        .filter(scenario -> {
          ClusterSpec spec = scenario.specs().getFirst();
          return scenario.model() == model
              && spec.fence() == Fencing.NONE
              && spec.groups().getFirst().hasExclusiveProgram();
        })
        .findFirst()
        .orElseThrow();
  }
}
