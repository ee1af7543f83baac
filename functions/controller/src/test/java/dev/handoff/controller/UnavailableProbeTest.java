package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Probe;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A probe has a value on node-a, but cannot run on node-b. */
class UnavailableProbeTest {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Probe DISK =
      new Probe.Disk("disk", "/data", new Probe.Timing(SECOND, SECOND, Duration.ZERO));
  private static final ClusterSpec PLAIN = Specs.twoNodes().spec();

  private final TestCluster cluster = TestCluster.serving(PLAIN);

  @BeforeEach
  void theProbeCannotRun() {
    cluster.node("node-b").cannotRunProbe("disk", "there is no /data");
  }

  @Test
  void aProbeThatCannotRunIsAlertedOnce() {
    applyWithProbe(PLAIN);

    assertEquals(List.of("probe disk cannot be checked on node-b"), raised());
  }

  @Test
  void aProbeThatAwaitsItsFirstResultRaisesNothing() {
    cluster.node("node-b").forgetsProbeErrors();

    applyWithProbe(PLAIN);

    assertEquals(List.of(), raised());
  }

  @Test
  void theWarningDoesNotWaitUntilTheLastValueIsStale() {
    cluster.node("node-b").measures("disk", "50");

    applyWithProbe(PLAIN);

    assertEquals(List.of("probe disk cannot be checked on node-b"), raised());
  }

  @Test
  void aNodeThatMayRunNoGroupNeedsNoValue() {
    applyWithProbe(Specs.twoNodes().preferring("node-b", -1_000_000).spec());

    assertEquals(List.of(), raised());
  }

  @Test
  void aValueEndsTheWarning() {
    applyWithProbe(PLAIN);

    cluster.node("node-b").forgetsProbeErrors();
    cluster.node("node-b").measures("disk", "50");
    passMinutes();

    assertEquals(1, countCleared());
  }

  @Test
  void removingTheProbeEndsTheWarning() {
    applyWithProbe(PLAIN);

    cluster.apply(PLAIN);
    passMinutes();

    assertEquals(1, countCleared());
  }

  @Test
  void aRestartOfTheBeaconDoesNotEndTheWarning() {
    applyWithProbe(PLAIN);

    cluster.node("node-b").forgetsProbeErrors();
    passMinutes();

    assertEquals(0, countCleared());
  }

  private void applyWithProbe(ClusterSpec spec) {
    cluster.node("node-a").measures("disk", "50");
    cluster.apply(spec.withProbes(List.of(DISK)));
    passMinutes();
  }

  private void passMinutes() {
    for (int minute = 0; minute < 3; minute++) {
      cluster.advance(2);
      cluster.schedule();
    }
  }

  private List<String> raised() {
    return cluster.events(ClusterEvent.WarningRaised.class).stream()
        .map(ClusterEvent.WarningRaised::warning)
        .filter(warning -> warning.kind() == WarningKind.CHECK_UNAVAILABLE)
        .map(warning -> warning.title())
        .toList();
  }

  private long countCleared() {
    return cluster.events(ClusterEvent.WarningCleared.class).stream()
        .filter(event -> event.warning().kind() == WarningKind.CHECK_UNAVAILABLE)
        .count();
  }
}
