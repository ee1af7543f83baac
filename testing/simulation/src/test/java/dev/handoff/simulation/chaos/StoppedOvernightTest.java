package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Both nodes are shut down in the evening, as docs/guides/operate.md describes. */
final class StoppedOvernightTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:alerts"}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: process, command: [/bin/httpd]}
      """;

  private final List<String> pages = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.Received received
        && "critical".equals(received.alert().attributes().get("severity"))) {
      pages.add(received.alert().subject());
    }
  }

  private void stopForTheNight() {
    List<Runnable> boots =
        List.of(begin("a", FaultKind.NODE_LEAVE), begin("b", FaultKind.NODE_LEAVE));
    pass(Duration.ofHours(12));
    boots.forEach(Runnable::run);
    pass(Duration.ofMinutes(2));
  }

  @Test
  void thePairPagesOnceAndServesAgainInTheMorning() {
    start(SPEC);

    stopForTheNight();

    assertEquals(1, pages.size(), pages::toString);
    assertTrue(isServed());
  }

  @Test
  void maintenanceModeAvoidsThePage() {
    start(SPEC);
    operate(new OperatorCommand.Maintenance(true, new Lifetime(Duration.ofHours(14))));

    stopForTheNight();
    maintenance(false);
    pass(Duration.ofMinutes(2));

    assertEquals(List.of(), pages);
    assertTrue(isServed());
  }
}
