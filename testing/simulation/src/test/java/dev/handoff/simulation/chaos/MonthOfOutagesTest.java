package dev.handoff.simulation.chaos;

import static dev.handoff.simulation.chaos.RecordedCluster.GROUP;
import static dev.handoff.simulation.chaos.RecordedCluster.timeOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruption.Kind;
import dev.handoff.events.OperatorCommand;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.ClientOutages.Outage;
import dev.handoff.testing.OnDemand;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Crashes, power losses, failed services and planned moves take turns. The record has one entry for
 * each outage of the client, and no unknown time.
 */
class MonthOfOutagesTest {

  private static final int KINDS = 4;

  @ParameterizedTest
  @EnumSource
  void twoOutagesOfEachKindAreRecorded(Provider provider) {
    playAndCompare(provider, 2 * KINDS, Duration.ofHours(2));
  }

  @OnDemand
  @ParameterizedTest
  @EnumSource
  void aMonthIsRecorded(Provider provider) {
    playAndCompare(provider, 6 * KINDS, Duration.ofDays(30));
  }

  private static void playAndCompare(Provider provider, int outages, Duration period) {
    RecordedCluster.play(
        EverydaySpec.FENCED,
        provider,
        pair -> {
          Instant start = pair.cluster.now();
          for (int i = 0; i < outages; i++) {
            causeOutage(pair, i);
            // The odd seconds spread the faults over the minute between two scheduled runs.
            Instant next =
                start.plus(period.multipliedBy(i + 1).dividedBy(outages)).plusSeconds(7L * i);
            pair.pass(Duration.between(pair.cluster.now(), next));
          }

          List<Outage> truth = pair.clientOutages();
          List<Interruption> recorded = pair.interruptions();
          assertEquals(outages, truth.size(), truth::toString);
          assertEquals(outages, recorded.size(), recorded::toString);
          Duration lost = Duration.ZERO;
          Duration reported = Duration.ZERO;
          Duration worst = Duration.ZERO;
          for (int i = 0; i < outages; i++) {
            Interruption entry = recorded.get(i);
            Instant until = Objects.requireNonNull(entry.until());
            Instant from = timeOf(truth.get(i).fromNanos());
            Instant to = timeOf(truth.get(i).toNanos());
            assertEquals(
                i % KINDS == KINDS - 1 ? Kind.PLANNED : Kind.UNPLANNED,
                entry.kind(),
                entry::toString);
            for (Duration error :
                List.of(Duration.between(from, entry.since()), Duration.between(to, until))) {
              worst = error.abs().compareTo(worst) > 0 ? error.abs() : worst;
            }
            lost = lost.plus(Duration.between(from, to));
            reported = reported.plus(Duration.between(entry.since(), until));
          }
          System.out.printf(
              "%s, %d outages in %s: the client lost %d s, and the record has %d s. The worst end is off by %.1f s, of %d s allowed.%n",
              provider,
              outages,
              period,
              lost.toSeconds(),
              reported.toSeconds(),
              worst.toMillis() / 1000.0,
              pair.tolerance().toSeconds());
          assertTrue(worst.compareTo(pair.tolerance()) <= 0, worst::toString);
        });
  }

  private static void causeOutage(RecordedCluster pair, int number) {
    StoryCluster cluster = pair.cluster;
    String owner = cluster.holder().orElseThrow();
    switch (number % KINDS) {
      case 0 -> cluster.failOnce(FaultKind.SERVICE_CRASH, cluster.machine(owner));
      case 1 -> pair.suffer(FaultKind.NODE_CRASH, owner, Duration.ofMinutes(2));
      case 2 -> cluster.failOnce(FaultKind.SERVICE_HANGS, cluster.machine(owner));
      default -> {
        cluster.operate(TestRecords.move(GROUP, null, null));
        pair.pass(Duration.ofMinutes(2));
        cluster.operate(new OperatorCommand.Clear(GROUP, null));
      }
    }
  }
}
