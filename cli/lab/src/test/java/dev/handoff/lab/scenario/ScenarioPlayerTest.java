package dev.handoff.lab.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.Hold;
import dev.handoff.ui.status.GroupState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ScenarioPlayerTest {

  private static final Duration SECOND = Duration.ofSeconds(1);

  private final FakeTarget target = new FakeTarget();
  private final Recorder reported = new Recorder();

  @Test
  void waitsForWhatIsExpected() {
    target.at(Duration.ofSeconds(3), () -> target.settled(1, "n1"));

    assertTrue(advance(group("n1", GroupState.ACTIVE, 5)));
    assertEquals(List.of("1 yes: front is active on n1"), reported.steps);
    assertEquals(Duration.ofSeconds(3), Duration.ofNanos(target.time.nanos()));
  }

  @Test
  void stopsAtTheFirstFailedExpectation() {
    target.settled(1, "n2");

    assertFalse(advance(group("n1", GroupState.ACTIVE, 5), new ScenarioStep.Kill("n1", "httpd")));
    assertEquals(List.of("1 no: front is active on n2"), reported.steps);
    assertEquals(List.of(), target.actions);
    assertEquals(Duration.ofSeconds(5), Duration.ofNanos(target.time.nanos()));
  }

  @Test
  void distinguishesGroupStates() {
    target.owned(1, "n1", new Phase.Settled(), new Hold.AllUnreachable());
    assertTrue(advance(group("n1", GroupState.HELD, 1)));
    assertFalse(advance(group("n1", GroupState.STOPPED, 1)));

    target.owned(1, null, new Phase.Stopped(List.of("why")), null);
    assertTrue(advance(group(null, GroupState.STOPPED, 1)));
    assertFalse(advance(group(null, GroupState.ACTIVE, 1)));

    target.owned(1, "n1", new Phase.PartiallyActive(List.of("why")), null);
    assertTrue(advance(group("n1", GroupState.PARTIAL, 1)));
    assertFalse(advance(group("n1", GroupState.STOPPED, 1)));

    Phase.Handover handover =
        Phase.Handover.start(null, new Cause.FirstStart(), Samples.NOON, Duration.ZERO);
    target.owned(1, "n1", Phase.Moving.awaitingCall(handover, null, false), null);
    assertTrue(advance(group("n1", GroupState.MOVING, 1)));
  }

  @Test
  void unreadableClusterFailsTheExpectation() {
    target.unreadable();

    assertFalse(advance(group("n1", GroupState.ACTIVE, 1)));
  }

  @Test
  void comparesFailCounts() {
    target.at(SECOND, () -> target.failed("n1", 2));

    assertTrue(advance(new Expectation.FailCountIs("httpd", "n1", 2, Duration.ofSeconds(2))));
    assertFalse(advance(new Expectation.FailCountIs("httpd", "n2", 2, Duration.ofSeconds(2))));
  }

  @Test
  void asksTheCloudForAddresses() {
    target.settled(1, "n1");

    assertTrue(advance(new Expectation.AddressAt("eip", "n1", SECOND)));
    assertFalse(advance(new Expectation.AddressAt("eip", "n2", SECOND)));
  }

  @Test
  void ignoresAlertsBeforeTheLastAction() {
    target.alert("front moved n1 -> n2");
    Expectation alert = new Expectation.AlertSent("front", "n2", SECOND);

    assertFalse(advance(new ScenarioStep.Kill("n1", "httpd"), new ScenarioStep.Expect(alert)));

    target.at(Duration.ofSeconds(2), () -> target.alert("front moved n1 -> n2"));
    assertTrue(advance(new ScenarioStep.Kill("n1", "httpd"), new ScenarioStep.Expect(alert)));
  }

  @Test
  void showsDuplicateMailOnce() {
    target.alert("front moved n1 -> n2");
    target.at(SECOND, () -> target.alert("front moved n2 -> n1"));
    target.at(SECOND, () -> target.alert("front moved n2 -> n1"));

    advance(
        new ScenarioStep.Kill("n1", "httpd"),
        new ScenarioStep.Wait(SECOND),
        new ScenarioStep.Mail("front"));

    assertEquals(List.of(List.of("front moved n2 -> n1")), reported.shown);
  }

  @Test
  void unassignedAddressIsNowhere() {
    Expectation nowhere = new Expectation.Nowhere("eip", SECOND);

    assertTrue(advance(nowhere));

    target.settled(1, "n1");
    assertFalse(advance(nowhere));
  }

  @Test
  void serviceIsNowhereIfLastSampleIsZero() {
    Expectation nowhere = new Expectation.Nowhere("httpd", SECOND);

    assertFalse(advance(nowhere));

    target.at(Duration.ofMillis(1_500), () -> target.runsOn(0));
    assertTrue(advance(nowhere));
  }

  @Test
  void clusterWithoutARecordIsGone() {
    Expectation gone = new Expectation.ClusterGone(SECOND);

    assertFalse(advance(gone));

    target.unreadable();
    assertTrue(advance(gone));
  }

  @Test
  void measuresTheGapBetweenResponses() {
    target.at(SECOND, () -> target.serving(false));
    target.at(Duration.ofMillis(2_500), () -> target.serving(true));

    assertTrue(
        advance(
            new ScenarioStep.Wait(SECOND),
            new ScenarioStep.Kill("n1", "httpd"),
            new ScenarioStep.Wait(SECOND),
            new ScenarioStep.Expect(new Expectation.GapUnder("eip", Duration.ofSeconds(2)))));
    assertEquals(List.of("eip 1510 ms"), reported.gaps);
  }

  @Test
  void failsAsSoonAsAGapIsTooLong() {
    target.at(SECOND, () -> target.serving(false));

    assertFalse(
        advance(
            new ScenarioStep.Wait(SECOND),
            new ScenarioStep.Kill("n1", "httpd"),
            new ScenarioStep.Expect(new Expectation.GapUnder("eip", Duration.ofSeconds(2)))));
    assertEquals(Duration.ofSeconds(3), Duration.ofNanos(target.time.nanos()));
  }

  @Test
  void reportsUncheckedGapsBeforeTheNextFaultAndAtTheEnd() {
    assertTrue(
        advance(
            new ScenarioStep.Wait(SECOND),
            new ScenarioStep.Kill("n1", "httpd"),
            new ScenarioStep.Wait(SECOND),
            new ScenarioStep.Kill("n1", "httpd"),
            new ScenarioStep.Wait(SECOND)));
    assertEquals(List.of("eip 10 ms", "eip 10 ms"), reported.gaps);
  }

  @Test
  void stillRequiresNoChange() {
    target.settled(1, "n1");
    Expectation still = new Expectation.StaysOnNode(Duration.ofSeconds(5), "front", "n1");

    assertTrue(advance(still));

    target.at(Duration.ofSeconds(6), () -> target.settled(2, "n2"));
    target.at(Duration.ofSeconds(7), () -> target.settled(3, "n1"));
    assertFalse(advance(still));
  }

  @Test
  void failedActionEndsTheScenario() {
    assertFalse(
        advance(new ScenarioStep.Heal("n1", "httpd"), new ScenarioStep.Kill("n1", "httpd")));
    assertEquals(List.of("1 no: it cannot be healed"), reported.steps);
  }

  private boolean advance(Expectation expectation) {
    return advance(new ScenarioStep.Expect(expectation));
  }

  private boolean advance(ScenarioStep... steps) {
    List<Scenario.NumberedStep> placed = new ArrayList<>();
    for (ScenarioStep step : steps) {
      placed.add(new Scenario.NumberedStep(placed.size() + 1, "test", step));
    }
    Scenario scenario = new Scenario("test", target.spec, Set.of(), placed);
    return new ScenarioPlayer(target, reported, target.time).run(scenario);
  }

  private static Expectation group(@Nullable String node, GroupState state, int seconds) {
    return new Expectation.GroupIs("front", node, state, Duration.ofSeconds(seconds));
  }

  private boolean advance(Expectation first, ScenarioStep second) {
    return advance(new ScenarioStep.Expect(first), second);
  }

  private static final class Recorder implements ScenarioListener {
    final List<String> steps = new ArrayList<>();
    final List<String> gaps = new ArrayList<>();
    final List<List<String>> shown = new ArrayList<>();

    @Override
    public void onStepStart(Scenario.NumberedStep step) {}

    @Override
    public void onStepEnd(Scenario.NumberedStep step, boolean ok, String detail, Duration took) {
      if (step.step() instanceof ScenarioStep.Expect || !ok) {
        steps.add(step.index() + (ok ? " yes: " : " no: ") + detail);
      }
    }

    @Override
    public void onOutput(Scenario.NumberedStep step, List<String> lines) {
      shown.add(lines);
    }

    @Override
    public void onOutageMeasured(String address, Duration longest) {
      gaps.add(address + " " + longest.toMillis() + " ms");
    }

    @Override
    public void onScenarioEnd(Scenario scenario, boolean ok, Duration took) {}
  }
}
