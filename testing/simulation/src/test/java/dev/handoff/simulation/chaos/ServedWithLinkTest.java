package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.ServiceStatus.State;
import dev.handoff.controller.serving.Serving;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.port.Cloud;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares what {@link Serving} says about a linked node with what that node runs. */
class ServedWithLinkTest extends ScriptedCluster {

  @BeforeEach
  void startCluster() {
    start(
        """
        cluster: c
        link: {}
        self-fencing: {after: 4s, do: stop}
        nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
        groups:
          web:
            resources:
              ip: {type: elastic-ip, allocation: eipalloc-1}
              httpd: {type: process, command: [/bin/httpd], start-timeout: 1s, stop-timeout: 1s}
        constraints:
          - {type: location, group: web, node: a, score: 100}
        """);
  }

  @Test
  void groupIsServedBetweenRareBeats() {
    assertEquals(List.of(State.SERVED), watch(120));
  }

  @Test
  void outageOfTheStoreIsNotReportedAsAStop() {
    begin("a", FaultKind.CUT);
    begin("b", FaultKind.CUT);
    assertEquals(List.of(State.SERVED, State.UNKNOWN), watch(240));
  }

  @Test
  void witnessIsNamedOnlyWhileItsOwnBeatIsRecent() {
    fault("a", FaultKind.CUT);
    assertTrue(status().describe().contains("b hears it"), status()::toString);
    fault("b", FaultKind.NODE_CRASH);
    assertFalse(status().describe().contains("b hears it"), status()::toString);
  }

  @Test
  void lostNodeHasStoppedOnlyAfterItsRelease() {
    fault("a", FaultKind.CUT);
    begin("a", FaultKind.LINK_CUT);
    assertEquals(List.of(State.UNKNOWN, State.NOT_SERVED), watch(30));
  }

  @Test
  void deadNodeIsNotReportedAsServingAfterFastDetection() {
    begin("a", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(3));
    assertEquals(List.of(State.UNKNOWN, State.NOT_SERVED), watch(30));
  }

  @Test
  void lossOfAllNodesShowsAfterSelfFencingTimePlusQuietDelay() {
    begin("a", FaultKind.NODE_CRASH);
    begin("b", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(4 + 8));
    assertEquals(List.of(State.UNKNOWN), watch(240));
  }

  /** Returns the successive states, and fails if one contradicts the machine. */
  private List<State> watch(int seconds) {
    List<State> states = new ArrayList<>();
    for (int i = 0; i < seconds * 10; i++) {
      pass(Duration.ofMillis(100));
      ServiceStatus status = status();
      boolean runs = Objects.requireNonNull(machines.get("a")).runs("httpd");
      assertTrue(status.state() == State.UNKNOWN || status.isServed() == runs, status::toString);
      if (states.isEmpty() || states.getLast() != status.state()) {
        states.add(status.state());
      }
    }
    return states;
  }

  /** Judges the group as if its address stayed on node a. */
  private ServiceStatus status() {
    return new Serving(
            record(),
            readings(),
            Map.of("ip", new Place.AtNode("a")),
            Cloud.BEGINNING.plusNanos(queue.nowNanos()))
        .statusOf(record().spec().groups().getFirst());
  }
}
