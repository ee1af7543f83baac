package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.OperatorCommand;
import dev.handoff.lab.command.LabSession;
import dev.handoff.lab.scenario.LabTarget;
import dev.handoff.lab.scenario.ScenarioTarget;
import dev.handoff.testing.Slow;
import dev.handoff.ui.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests drills in a lab with real beacons, a real service and a polling client. */
@SuppressWarnings("NullAway.Init") // set before each test
@Slow
final class DrillInLabTest {

  private static final Path SPEC = LabRun.TOLERANT_QUICKSTART;
  private static final Place NODE_A = new Place.AtNode("node-a");
  private static final Place NODE_B = new Place.AtNode("node-b");

  @TempDir private Path home = Path.of("");
  private final Terminal terminal = new Terminal();
  private String formerHome;
  private LabSession session;

  @BeforeEach
  void start() throws Exception {
    formerHome = String.valueOf(System.setProperty("user.home", home.toString()));
    session =
        LabSession.start(
            OperatorCommand.Apply.ofSpec(
                assertInstanceOf(SpecResult.Valid.class, SpecReader.read(SPEC)).spec()),
            new LabSession.Settings(Set.of(), Duration.ofSeconds(1), null, null),
            new OperateTest.SilentListener());
    terminal.awaitHealthyOn("node-a");
  }

  @AfterEach
  void stop() {
    session.close();
    System.setProperty("user.home", formerHome);
    LabRun.assertNoProcessIsLeft();
  }

  @Test
  void movesAddressAndBackWhileClientPolls() throws Exception {
    Path report = home.resolve("drill.html");

    terminal.done("drill web --back -o " + report);

    terminal.assertOutput(
        "checked  web is served by node-a; node-b can take over; 2 nodes are online");
    terminal.assertOutput("moved    node-a -> node-b; its addresses arrived after ");
    terminal.assertOutput("moved    node-b -> node-a; its addresses arrived after ");
    assertEquals(2, terminal.out().lines().filter(DrillInLabTest::reportsDowntime).count());
    terminal.assertOutput("done     web is on node-a again");
    assertEquals(NODE_A, target().locateAddress("address"));
    String html = Files.readString(report);
    for (String words : new String[] {"quickstart", "web", "node-a", "node-b", "move web node-b"}) {
      assertTrue(html.contains(words), () -> words + " is not in the report");
    }
    terminal.done("history --kind owner-changed --limit 2");
    terminal.assertOutput("web runs on node-b");
    terminal.assertOutput("web runs on node-a");
    terminal.awaitHealthyOn("node-a");
    assertFalse(terminal.out().contains("since a move"), terminal.out());
  }

  /** Switching servers takes time, so zero is not a valid measurement. */
  private static boolean reportsDowntime(String line) {
    return line.matches("client   waited [1-9][\\d.]* m?s at most");
  }

  @Test
  void withoutBackGroupStaysUntilMoveExpires() {
    terminal.done("drill httpd node-b");

    terminal.assertOutput("done     web stays on node-b for 10 minutes; then, or after");
    assertEquals(NODE_B, target().locateAddress("address"));
    terminal.awaitOutput("status", "undo: handoff clear web node-b");
  }

  @Test
  void refusesToReplaceAManualMove() {
    terminal.done("move web node-a --lifetime forever");

    assertEquals(ExitCode.FAILED, terminal.run("drill", "web", "--back"));

    terminal.assertError("handoff clear web node-a");
    terminal.awaitOutput(
        "status", "prefers node-a since a move, no end; undo: handoff clear web node-a");
  }

  @Test
  void refusesWhileOtherNodeIsInStandby() {
    terminal.done("standby node-b");
    Path report = home.resolve("drill.html");

    assertEquals(ExitCode.FAILED, terminal.run("drill", "web", "-o", report.toString()));

    terminal.assertError("no drill, and nothing was changed");
    terminal.assertError("node-b");
    terminal.assertError("standby");
    assertNothingHasMoved();
    assertFalse(Files.exists(report), "a report of nothing");
  }

  @Test
  void refusesIfReportIsNotWritable() {
    Path nowhere = home.resolve("missing").resolve("drill.html");

    assertEquals(ExitCode.BAD_INPUT, terminal.run("drill", "web", "-o", nowhere.toString()));

    terminal.assertError(nowhere + ": it cannot be written");
    assertNothingHasMoved();
  }

  @Test
  void refusesIfClientGetsNoResponse() {
    assertEquals(ExitCode.FAILED, terminal.run("drill", "web", "--url", "http://127.0.0.1:1/"));

    terminal.assertError("http://127.0.0.1:1/ does not answer steadily");
    assertNothingHasMoved();
  }

  private void assertNothingHasMoved() {
    assertEquals(NODE_A, target().locateAddress("address"));
    terminal.done("history --kind operator-acted");
    assertFalse(terminal.out().contains("move web"), terminal.out());
  }

  private ScenarioTarget target() {
    return new LabTarget(session.lab());
  }
}
