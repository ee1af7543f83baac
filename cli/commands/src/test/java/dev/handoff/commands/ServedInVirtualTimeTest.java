package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.status.StatusCommand;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.testing.Slow;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SimulatedClient;
import java.time.Instant;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares status and the dashboard with a client each second, for every row of the golden file
 * faults-by-phase.md.
 */
@Slow
final class ServedInVirtualTimeTest {
  private int answeredFor;
  private int looks;

  @ParameterizedTest
  @MethodSource("dev.handoff.controller.SimulatedCluster#faults")
  void statusAndThePageAgreeWithAClient(String row) {
    SimulatedCluster.advance(row, this::observer);
    assertTrue(looks > 240);
  }

  private Runnable observer(SimulatedCluster cluster) {
    SimulatedClient contact = new SimulatedClient(cluster);
    Supplier<String> title = contact.page();
    Claims status = new Claims(cluster.spec().beat().timeout());
    Claims page = new Claims(cluster.spec().beat().timeout());
    return () -> {
      Instant now = cluster.ports().time().now();
      boolean answered = cluster.answers();
      String claim = claim(contact);
      status.check(now, claim, answered);
      page.check(now, Claims.ofTitle(title.get()), answered);
      looks++;
      answeredFor = answered ? answeredFor + 1 : 0;
      // Always saying "unknown" must not pass. The longest outage of an API lasts 30 s.
      assertTrue(answeredFor < 60 || claim.equals("served"), () -> now + ": " + claim);
    };
  }

  private static String claim(SimulatedClient contact) {
    try {
      return Claims.ofStatus(StatusCommand.toJsonLine(contact.status()));
    } catch (ClusterClientException _) {
      return "unknown";
    }
  }
}
