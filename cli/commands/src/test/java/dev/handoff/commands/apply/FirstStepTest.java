package dev.handoff.commands.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Score;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SimulatedClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A spec renames the group web, which node-a serves, to shop. */
final class FirstStepTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final SimulatedCluster cluster = SimulatedCluster.after("standby-check-skipped");
  private final SimulatedClient client = new SimulatedClient(cluster);
  private final StringWriter said = new StringWriter();
  private final ClusterSpec renamed =
      cluster
          .spec()
          .withConstraints(List.of())
          .with(g -> new GroupSpec("shop", g.resources(), g.meta(), g.targetRole(), true, false));

  @Test
  void theSecondStepIsAcceptedOnceTheFirstHasReturned() throws Exception {
    step(cluster::confirmDrops).takeIfNeeded(renamed, TIMEOUT);

    client.operate(new OperatorCommand.Apply(renamed));

    assertEquals(renamed, client.record().spec());
  }

  @Test
  void saysWhatDoesNotRunIfTheOwnerNeverConfirms() {
    var failure =
        assertThrows(
            ClusterClientException.class, () -> step(() -> {}).takeIfNeeded(renamed, TIMEOUT));

    String message = String.valueOf(failure.getMessage());
    assertTrue(message.contains("httpd does not run: node-a has not confirmed"), message);
  }

  @Test
  void stopsNothingForASpecThatWouldBeRefused() throws Exception {
    ClusterSpec invalid =
        renamed.withConstraints(List.of(new Constraint.OnNode("web", "node-a", Score.ZERO)));
    ClusterRecord before = client.record();

    assertThrows(ClusterClientException.class, () -> step(() -> {}).takeIfNeeded(invalid, TIMEOUT));

    assertEquals(before, client.record());
  }

  @Test
  void aSpecThatOnlyDropsTakesOneStep() throws Exception {
    step(() -> {}).takeIfNeeded(cluster.spec().with(g -> g.without(List.of("httpd"))), TIMEOUT);

    assertEquals("", said.toString());
  }

  private FirstStep step(Runnable inEachPause) {
    VirtualTime clock = new VirtualTime(Instant.EPOCH);
    Time time =
        new Time() {
          @Override
          public Instant now() {
            return clock.now();
          }

          @Override
          public long nanos() {
            return clock.nanos();
          }

          @Override
          public void pause(Duration duration) {
            clock.advance(duration);
            inEachPause.run();
          }
        };
    return new FirstStep(client, time, new PrintWriter(said));
  }
}
