package dev.handoff.beacon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.Measurement;
import dev.handoff.beacon.loop.probe.ProbeSet;
import dev.handoff.events.Beat;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how probe values are published. */
class ProbesTest {

  private static final Measurement UNKNOWN = new Measurement.Unknown("not permitted");
  private static final Plan PLAN = plan(Duration.ofSeconds(3));

  @Test
  void runsOnceAnInterval() {
    LoopHarness world = world("1000");

    world.run(Duration.ofSeconds(3));

    long beganNanos = world.times(Action.RunProbe.class).getFirst().toMillis();
    assertEquals(
        LongStream.range(0, 3).map(i -> i * 1000).boxed().toList(),
        world.times(Action.RunProbe.class).stream().map(at -> at.toMillis() - beganNanos).toList());
  }

  @Test
  void publishesTheFirstValueAtOnce() {
    LoopHarness world = new LoopHarness();
    world.plan = PLAN;
    world.measurements.put("ping", new Measurement.Value("1000"));

    world.feed(new Event.PlanArrived(PLAN));
    world.run(Duration.ofMillis(50));

    assertEquals(Map.of("ping", "1000"), world.lastBeat().attributes());
  }

  @Test
  void waitsForTheFirstRoundBeforeTheFirstBeat() {
    LoopHarness world = new LoopHarness();
    world.plan = PLAN;

    world.feed(new Event.PlanArrived(PLAN));
    world.run(Duration.ofMillis(100));
    world.measure("ping", "1000");
    world.run(Duration.ofMillis(1));

    assertEquals(
        List.of("{ping=1000}"), world.beats().stream().map(b -> "" + b.attributes()).toList());
  }

  @Test
  void publishesANewValueUrgentlyOnceItHasLasted() {
    LoopHarness world = world("1000");
    world.measurements.put("ping", new Measurement.Value("0"));
    long beganNanos = world.nowNanos();

    world.run(Duration.ofSeconds(6));

    Beat reported = firstWith(world, "0");
    assertTrue(reported.urgent());
    Duration after = reported.uptime().minus(Duration.ofNanos(beganNanos));
    assertTrue(
        after.compareTo(Duration.ofSeconds(3)) >= 0 && after.compareTo(Duration.ofSeconds(5)) < 0,
        () -> "dampened for 3 s, told after " + after);
  }

  @Test
  void aPrimaryWhoseCheckCannotRunClaimsNothing() {
    Duration second = Duration.ofSeconds(1);
    Probe primary =
        new Probe.Primary(
            "db", Plans.http().check(), new Probe.Timing(second, second, Duration.ZERO));
    LoopHarness world = new LoopHarness();
    world.plan = PLAN.withGroupsAndProbes(List.of(), List.of(primary));
    world.measurements.put("follows:db", new Measurement.Value("1"));
    world.feed(new Event.PlanArrived(world.plan));
    world.run(second);

    world.measurements.put("follows:db", UNKNOWN);
    world.run(second.multipliedBy(2));

    assertEquals(Map.of("follows:db", "unknown"), world.lastBeat().attributes());
  }

  @Test
  void theReasonOfAReplicaTravelsWithOrdinaryBeatsAndCausesNone() {
    Duration second = Duration.ofSeconds(1);
    Probe primary =
        new Probe.Primary(
            "db", Plans.http().check(), new Probe.Timing(second, second, Duration.ZERO));
    LoopHarness world = new LoopHarness();
    world.plan = PLAN.withGroupsAndProbes(List.of(), List.of(primary));
    world.measurements.put("follows:db", new Measurement.NotPrimary("lag 0"));
    world.feed(new Event.PlanArrived(world.plan));
    world.run(Duration.ofMinutes(1));

    for (int lag = 1; lag <= 30; lag++) {
      world.measurements.put("follows:db", new Measurement.NotPrimary("lag " + lag));
      world.run(second);
      assertFalse(world.lastBeat().urgent());
    }
    world.run(Duration.ofSeconds(30));

    assertEquals(Map.of("follows:db", "0"), world.lastBeat().attributes());
    assertEquals(Map.of("db", "lag 30"), world.lastBeat().beacon().notPrimary());
  }

  @ParameterizedTest
  @CsvSource({"200, 2000", "700, 2100", "1000, 2000", "3000, 6000"})
  void aPrimaryWaversUntilItHasFailedThreeChecksAndForTwoSeconds(
      long intervalMillis, long waveringMillis) {
    Duration interval = Duration.ofMillis(intervalMillis);
    LoopHarness world = createPassingPrimary(interval);
    world.measurements.put("follows:db", new Measurement.Value("0"));
    // Each later step then ends halfway between two checks.
    world.run(interval);

    Duration wavered = Duration.ZERO;
    while (world.lastBeat().beacon().wavering().equals(List.of("db")) && wavered.toSeconds() < 9) {
      world.run(interval);
      wavered = wavered.plus(interval);
    }

    assertEquals(Duration.ofMillis(waveringMillis), wavered);
  }

  @Test
  void aPassedCheckRestartsTheTwoSecondsOfWavering() {
    LoopHarness world = createPassingPrimary(Duration.ofMillis(200));
    world.measurements.put("follows:db", new Measurement.Value("0"));
    world.run(Duration.ofMillis(1600));
    world.measurements.put("follows:db", new Measurement.Value("1"));
    world.run(Duration.ofMillis(200));

    world.measurements.put("follows:db", new Measurement.Value("0"));
    world.run(Duration.ofMillis(1600));

    assertEquals(List.of("db"), world.lastBeat().beacon().wavering());
  }

  /** Returns a node whose {@code follows} check passed half an interval ago. */
  private static LoopHarness createPassingPrimary(Duration interval) {
    var timing = new Probe.Timing(interval, Duration.ofSeconds(2), Duration.ZERO);
    Probe primary = new Probe.Primary("db", Plans.http().check(), timing);
    LoopHarness world = new LoopHarness();
    world.plan = PLAN.withGroupsAndProbes(List.of(), List.of(primary));
    world.measurements.put("follows:db", new Measurement.Value("1"));
    world.feed(new Event.PlanArrived(world.plan));
    world.run(interval.multipliedBy(21).dividedBy(2));
    return world;
  }

  @Test
  void forgetsAValueThatDidNotLast() {
    LoopHarness world = world("1000");
    world.measurements.put("ping", new Measurement.Value("0"));
    world.run(Duration.ofSeconds(2));
    world.measurements.put("ping", new Measurement.Value("1000"));

    world.run(Duration.ofSeconds(20));

    assertTrue(world.beats().stream().allMatch(beat -> published(beat).equals("1000")));
  }

  @Test
  void restartsDampeningOnEachNewValue() {
    LoopHarness world = world("2000");
    world.measurements.put("ping", new Measurement.Value("1000"));
    world.run(Duration.ofSeconds(2));
    world.measurements.put("ping", new Measurement.Value("0"));

    world.run(Duration.ofSeconds(6));

    assertTrue(world.beats().stream().noneMatch(beat -> published(beat).equals("1000")));
    assertEquals("0", published(world.lastBeat()));
  }

  @Test
  void holdsTheLastValueWhileTheProbeCannotBeMade() {
    LoopHarness world = world("1000");
    world.measurements.put("ping", UNKNOWN);

    world.run(ProbeSet.MIN_TIME_UNTIL_STALE.minusSeconds(3));

    assertTrue(world.beats().stream().allMatch(beat -> published(beat).equals("1000")));
  }

  @Test
  void reportsWhyAProbeCannotRunUntilItRunsAgain() {
    LoopHarness world = world("1000");

    world.measurements.put("ping", UNKNOWN);
    world.run(Duration.ofSeconds(62));
    assertEquals(Map.of("ping", "not permitted"), world.lastBeat().beacon().probeErrors());

    world.measurements.put("ping", new Measurement.Value("1000"));
    world.run(Duration.ofSeconds(2));
    assertEquals(Map.of(), world.lastBeat().beacon().probeErrors());
  }

  @Test
  void reportsNothingAboutAFewMissedRuns() {
    LoopHarness world = world("1000");

    world.measurements.put("ping", UNKNOWN);
    world.run(Duration.ofSeconds(50));

    assertEquals(Map.of(), world.lastBeat().beacon().probeErrors());
  }

  @Test
  void reportsAtOnceThatAChangedProbeCannotRun() {
    LoopHarness world = world("1000");

    world.measurements.put("ping", UNKNOWN);
    world.plan = plan(Duration.ofSeconds(4)).withVersion("2");
    world.feed(new Event.PlanArrived(world.plan));
    world.run(Duration.ofMillis(100));

    assertEquals(Map.of("ping", "not permitted"), world.lastBeat().beacon().probeErrors());
  }

  @Test
  void withdrawsStaleValue() {
    LoopHarness world = world("1000");
    world.measurements.put("ping", UNKNOWN);

    world.run(ProbeSet.MIN_TIME_UNTIL_STALE.plusSeconds(3));

    assertEquals(Map.of(), world.lastBeat().attributes());
  }

  @Test
  void timeoutCountsAsUnknown() {
    LoopHarness world = world("1000");
    world.measurements.clear();

    world.run(Duration.ofSeconds(30));

    assertEquals("1000", published(world.lastBeat()));
    assertTrue(world.actions(Action.Abandon.class).size() >= 15, "each open round is given up");
  }

  @Test
  void aCheckThatHangsHasFailed() {
    Probe check =
        new Probe.Command(
            "ok", List.of("check"), timing(Duration.ZERO), Probe.Command.Result.EXIT_CODE, false);
    LoopHarness world = new LoopHarness();
    world.plan =
        new Plan(
            "1",
            PLAN.cluster(),
            PLAN.node(),
            PLAN.beat(),
            PLAN.selfFencing(),
            PLAN.groups(),
            List.of(check),
            List.of(),
            PLAN.watch(),
            List.of(),
            Map.of());

    world.feed(new Event.PlanArrived(world.plan));
    world.run(Duration.ofSeconds(3));

    assertEquals(Map.of("ok", "0"), world.lastBeat().attributes());
  }

  @Test
  void pauseDoesNotCountAsTimeout() {
    LoopHarness world = world("1000");
    world.measurements.put("ping", new Measurement.Value("0"));
    world.run(Duration.ofSeconds(1));
    world.freeze(Duration.ofSeconds(20));
    world.measurements.put("ping", new Measurement.Value("1000"));

    world.run(Duration.ofSeconds(5));

    assertTrue(world.beats().stream().allMatch(beat -> published(beat).equals("1000")));
  }

  @Test
  void redefinedProbeKeepsValueUntilNextResult() {
    LoopHarness world = world("1000");
    Plan next = plan(Duration.ofSeconds(9));
    world.measurements.clear();
    world.feed(new Event.PlanArrived(renamed(next, "2")));
    world.run(Duration.ofMillis(100));
    assertEquals("1000", published(world.lastBeat()));

    world.measure("ping", "0");

    assertEquals("0", published(world.lastBeat()));
  }

  @Test
  void withdrawsTheValueOfAProbeThatThePlanNoLongerNames() {
    LoopHarness world = world("1000");
    Plan without = Plans.probing(timing(Duration.ZERO));

    world.feed(new Event.PlanArrived(renamed(without, "2")));

    assertEquals(Map.of(), world.lastBeat().attributes());
  }

  private static LoopHarness world(String value) {
    LoopHarness world = new LoopHarness();
    world.plan = PLAN;
    world.measurements.put("ping", new Measurement.Value(value));
    world.feed(new Event.PlanArrived(PLAN));
    world.run(Duration.ofSeconds(2));
    world.done.clear();
    return world;
  }

  private static Plan plan(Duration dampen) {
    return Plans.probing(timing(dampen), "ping");
  }

  private static Probe.Timing timing(Duration dampen) {
    return new Probe.Timing(Duration.ofSeconds(1), Duration.ofMillis(500), dampen);
  }

  private static Plan renamed(Plan plan, String version) {
    return new Plan(
        version,
        plan.cluster(),
        plan.node(),
        plan.beat(),
        plan.selfFencing(),
        plan.groups(),
        plan.probes(),
        List.of(),
        plan.watch(),
        List.of(),
        Map.of());
  }

  private static String published(Beat beat) {
    return beat.attributes().getOrDefault("ping", "");
  }

  private static Beat firstWith(LoopHarness world, String value) {
    return world.beats().stream()
        .filter(beat -> published(beat).equals(value))
        .findFirst()
        .orElseThrow();
  }
}
