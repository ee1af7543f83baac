package dev.handoff.commands.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.commands.SimulatedAccount;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.events.OperatorCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the checks of the clusters in an installation that has two of them. */
@SuppressWarnings("NullAway.Init") // set before each test
final class ClusterChecksTest {

  private final List<Check> results = new ArrayList<>();
  private SimulatedAccount account;
  private ClusterChecks checks;

  @BeforeEach
  void start(@TempDir Path home) throws IOException {
    account = new SimulatedAccount(home);
    checks = new ClusterChecks(account.open(account.readStack("prod", null)), null, results::add);
  }

  @Test
  void aMistypedClusterGetsTheRightName() {
    checks.takeFirstReading("shpo", "viewer");

    assertEquals(
        "correct --cluster: did you mean 'shop'? (allowed: api, shop)", results.getFirst().fix());
  }

  @Test
  void aFixNamesTheClusterThatNeedsIt() {
    new Operator(account.cluster("prod/api").ports())
        .run("api", new OperatorCommand.Ban("web", "node-b", null, false));
    checks.takeFirstReading(null, "viewer");

    checks.checkHeartbeats(account::now);

    assertEquals(
        List.of("handoff clear web node-b --cluster api"),
        results.stream()
            .filter(check -> check.area().equals("failover") && check.fix() != null)
            .map(Check::fix)
            .toList());
  }
}
