package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.node.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy behind a private IP shares its nodes with a database, which is protected. */
class ProxyBesideDatabaseTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      nodes:
        a: {instance: i-0a, interface: eni-0a}
        b: {instance: i-0b, interface: eni-0b}
      groups:
        web:
          resources:
            ip: {type: private-ip, address: 10.0.1.50, prefix: 24}
            httpd: {type: systemd, unit: httpd, runs: everywhere}
        data:
          resources:
            db: {type: systemd, unit: postgresql, stop-timeout: 90s}
      constraints:
        - {type: location, group: web, node: a, score: 50}
        - {type: location, group: data, node: a, score: 50}
      """;
  private static final String LINK = "link: {}\n";
  private static final String SELF_FENCING = "self-fencing: {do: stop}\n";
  private static final String FENCING = "fence: stop\n";
  private static final int PROXY = 1;
  private static final int DATABASE = 2;

  private boolean poweredOff;

  @ParameterizedTest
  @ValueSource(strings = {SELF_FENCING, FENCING, SELF_FENCING + FENCING})
  void theProxyFailsOverWhileTheDatabaseWaits(String protection) {
    serve(SPEC + LINK + protection);
    disturbCloud(FaultKind.FENCE_FAILS, 1);

    begin("a", FaultKind.PARTITION);
    pass(Duration.ofSeconds(15));

    assertTrue(node("b").runs("ip") && isServed());
    assertFalse(node("b").runs("postgresql"));
  }

  @ParameterizedTest
  @EnumSource(names = {"CUT", "BEACON_CRASH"})
  void selfFencingStopsTheDatabaseAndLeavesTheAddress(FaultKind fault) {
    serve(SPEC + SELF_FENCING);

    machines.keySet().forEach(name -> begin(name, fault));

    assertEquals(List.of(), running("postgresql"));
    assertEquals(List.of("a"), running("ip"));
  }

  @Test
  void anOwnerThatGetsNoRepliesKeepsServingTheProxy() {
    serve(SPEC + SELF_FENCING);

    begin("a", FaultKind.REPLIES_LOST);
    pass(Duration.ofMinutes(3));

    assertEquals(List.of("b"), running("postgresql"));
    assertEquals(List.of("a"), running("ip"));
  }

  @Test
  void selfFencingIsNotBlamedIfTheProxyFailsOnSuchAnOwner() {
    serve(
        SPEC.replace("runs: everywhere", "runs: everywhere, migration-threshold: 1")
            + SELF_FENCING);
    fault("a", FaultKind.REPLIES_LOST);

    begin("a", FaultKind.SERVICE_CRASH, PROXY);
    pass(Duration.ofMinutes(2));

    var moves =
        events(ClusterEvent.OwnerChanged.class).stream()
            .filter(move -> move.group().equals("web"))
            .toList();
    assertInstanceOf(Cause.ServiceFailed.class, moves.getLast().cause());
  }

  @Test
  void theOldOwnerDropsTheAddressWhenItReturns() {
    serve(SPEC + LINK + SELF_FENCING);

    Runnable reconnect = fault("a", FaultKind.PARTITION);
    assertEquals(List.of("a", "b"), running("ip"));
    reconnect.run();

    assertEquals(1, running("ip").size());
    assertTrue(isServed());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "app: {type: external, monitor: {tcp: 80}}",
        "app: {type: systemd, unit: app, managed: false}"
      })
  void aServiceThatHandoffDoesNotControlKeepsTheGroupFenced(String service) {
    String yaml = SPEC.replace("  data:", "      " + service + "\n  data:") + LINK + FENCING;
    var spec = boot(yaml);
    node("a").runsAlready(spec.groups().getFirst().services().getLast());
    apply(spec);
    assertEquals(List.of("a"), running("ip"));
    disturbCloud(FaultKind.FENCE_FAILS, 1);

    begin("a", FaultKind.PARTITION);

    assertEquals(List.of("a"), running("ip"));
  }

  @Test
  void anOwnerThatCannotStopAUnitWithAnotherNameIsPoweredOff() {
    serve(SPEC + LINK + FENCING);
    begin("a", FaultKind.STOP_FAILS, DATABASE);

    operate(new OperatorCommand.Standby("a", true));
    pass(Duration.ofMinutes(1));

    assertEquals(List.of("b"), running("postgresql"));
    assertTrue(poweredOff);
  }

  @Override
  void observe(Fact fact) {
    poweredOff |= fact instanceof Fact.PowerOffRequested;
  }

  private void serve(String yaml) {
    apply(boot(yaml));
    assertEquals(List.of("a"), running("postgresql"));
    assertEquals(List.of("a"), running("ip"));
  }

  private Machine node(String name) {
    return Objects.requireNonNull(machines.get(name));
  }
}
