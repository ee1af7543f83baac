package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The owner is lost before it has confirmed the first step of a rename. */
final class LostDuringRenameTest extends ScriptedCluster {

  private static final String SELF_FENCING =
      """
      cluster: c
      link: {}
      heartbeat: {interval: 2s, timeout: 12s}
      self-fencing: {after: 4s, do: stop}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: process, command: [/bin/httpd], stop-timeout: 5s}
      """;
  private static final String FENCED = SELF_FENCING + "fence: stop\n";

  private final List<String> fenced = new ArrayList<>();
  private boolean ranTwice;

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.PowerOffRequested call) {
      fenced.add(call.node());
    }
    if (fact instanceof Fact.ServiceChanged) {
      ranTwice |=
          machines.values().stream().filter(m -> m.runs("httpd") || m.runs("shop")).count() > 1;
    }
  }

  private void renameAndLoseTheOwner(String spec, FaultKind loss) {
    start(spec);
    begin("a", loss);
    apply(spec.replace("httpd:", "shop:"));
  }

  @Test
  void theOwnerIsFencedAndTheRenamedServiceStartsOnTheOtherNode() {
    renameAndLoseTheOwner(FENCED, FaultKind.NODE_FREEZE);

    assertEquals(List.of("b"), running("shop"));
    assertTrue(fenced.contains("a"));
    assertNull(record().wanted());
  }

  @Test
  void theOwnerIsFencedIfItsServiceGoesToAGroupThatServesOnAnotherNode() {
    String spec =
        """
        cluster: c
        fence: stop
        nodes:
          a: {instance: i-1, interface: eni-1}
          b: {instance: i-2, interface: eni-2}
        groups:
          web: {resources: {ip: {type: elastic-ip, allocation: eipalloc-1}%s}}
          db: {resources: {sql: {type: process, command: [/bin/sql]}%s}}
        constraints:
        - {type: location, group: web, node: a, score: 50}
        - {type: location, group: db, node: b, score: 50}
        """;
    String httpd = ", httpd: {type: process, command: [/bin/httpd]}";
    start(spec.formatted(httpd, ""));
    begin("a", FaultKind.CUT);

    apply(spec.formatted("", httpd));

    assertEquals(List.of("b"), running("httpd"));
    assertEquals(false, ranTwice);
  }

  @Test
  void theFormerSpecCanBeAppliedAgain() {
    renameAndLoseTheOwner(FENCED, FaultKind.NODE_CRASH);
    pass(Duration.ofMinutes(2));

    apply(FENCED);

    assertEquals(List.of("b"), running("httpd"));
  }

  @Test
  void noSpecStartsTheServiceWhileTheFenceFails() {
    cloud.faults().begin(new Fault(FaultKind.FENCE_FAILS, 0, 0, 0, 0, 1, 0));
    renameAndLoseTheOwner(FENCED, FaultKind.NODE_CRASH);
    assertEquals(List.of(), running("shop"));

    apply(FENCED);

    assertEquals(List.of(), running("httpd"));
    assertTrue(record().spec().groupOf("httpd").isPresent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"web:", "site:"})
  void withoutAFenceTheServiceWaitsForTheEndOfTheLease(String group) {
    start(SELF_FENCING);
    begin("a", FaultKind.CUT);
    begin("a", FaultKind.LINK_CUT);

    apply(SELF_FENCING.replace("httpd:", "shop:").replace("web:", group));

    assertEquals(List.of("b"), running("shop"));
    assertEquals(false, ranTwice);
  }
}
