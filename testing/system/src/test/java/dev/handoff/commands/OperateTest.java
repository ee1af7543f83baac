package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.Alert;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.LabListener;
import dev.handoff.lab.command.LabSession;
import dev.handoff.lab.scenario.LabTarget;
import dev.handoff.lab.scenario.ScenarioStep;
import dev.handoff.lab.scenario.ScenarioTarget;
import dev.handoff.testing.Slow;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests each operator command and its output against a running lab. */
@Slow
final class OperateTest {

  private static final Path SPEC = LabRun.TOLERANT_QUICKSTART;

  @TempDir private Path home = Path.of("");
  private final Terminal terminal = new Terminal();

  @Test
  void everyCommandReportsEffectDurationAndUndo() throws Exception {
    String former = System.setProperty("user.home", home.toString());
    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, SpecReader.read(SPEC)).spec();
    LabSession.Settings settings =
        new LabSession.Settings(Set.of(), Duration.ofSeconds(1), null, null);
    try (LabSession session =
        LabSession.start(OperatorCommand.Apply.ofSpec(spec), settings, new SilentListener())) {
      terminal.awaitHealthyOn("node-a");

      movesAndBans();
      failures(new LabTarget(session.lab()));
      explains();
      adds();
      destroys(new LabTarget(session.lab()));
    } finally {
      System.setProperty("user.home", String.valueOf(former));
    }
    LabRun.assertNoProcessIsLeft();
  }

  private void movesAndBans() {
    terminal.done("move web node-b --lifetime 30m");
    terminal.assertOutput("30m; 'handoff clear web node-b' lifts it earlier");
    terminal.await(() -> terminal.isActive("node-b"));
    terminal.awaitOutput("status", "prefers node-b since a move, 2");
    terminal.assertOutput(" min left; undo: handoff clear web node-b");

    assertEquals(ExitCode.FAILED, terminal.run("move", "wbe", "node-a"));
    terminal.assertError("did you mean 'web'?");
    terminal.done("standby node-a");
    assertEquals(ExitCode.FAILED, terminal.run("move", "web", "node-a"));
    terminal.assertError("run 'handoff online node-a' first");
    terminal.done("online node-a");

    terminal.done("ban web node-a --lifetime forever");
    terminal.assertOutput("until 'handoff clear web node-a'");
    terminal.awaitOutput("status", "BANNED from node-a, no end; undo: handoff clear web node-a");
    terminal.done("clear web");
    terminal.assertOutput("2 moves and bans of web cleared");
  }

  private void failures(ScenarioTarget target) throws ScenarioTarget.ActionFailedException {
    terminal.awaitHealthyOn("node-b");
    target.perform(new ScenarioStep.Kill("node-b", "httpd"));
    terminal.await(() -> failCount("node-b") == 1);
    terminal.done("failcount httpd node-b");
    terminal.assertOutput("httpd on node-b: 1 of 2, last at ");
    terminal.assertOutput("; counts until 20");
    assertEquals(ExitCode.BAD_INPUT, terminal.run("failcount", "htpd"));
    terminal.assertError("did you mean 'httpd'?");

    terminal.done("cleanup httpd node-b");
    terminal.await(() -> failCount("node-b") == 0);
    terminal.done("cleanup httpd node-b");
    terminal.assertOutput("no failure of httpd counts on node-b");
  }

  private void explains() {
    terminal.awaitHealthyOn("node-b");
    terminal.awaitOutput("explain web", "web stays on node-b.");
    terminal.assertOutput("What would move it:");
    terminal.assertOutput("2 more failures of httpd on node-b (0 of 2 so far)");
    terminal.done("explain web --json");
    JsonObject answer = JsonParser.parseString(terminal.out()).getAsJsonObject();
    assertEquals("explanation", answer.get("event").getAsString());
    assertEquals("node-b", answer.get("target").getAsString());
    Path report = home.resolve("report.html");
    terminal.done("report httpd -o " + report);
    terminal.assertOutput(report + ": web: ");
    assertTrue(report.toFile().length() > 1_000);
    terminal.done("report --since 1h -o " + report);
    terminal.assertOutput(" % served; unplanned ");
    terminal.assertOutput("The journal can answer only from ");
    terminal.awaitOutput("report --since 1h --json", "\"type\":\"service-failed\"");
    assertEquals(ExitCode.FAILED, terminal.run("report", "--epoch", "99"));
    terminal.assertError("the journal has no handover with epoch 99");
    terminal.awaitOutput(
        "history", System.getProperty("user.name") + " asked for: move web node-b --lifetime 30m");
    terminal.awaitOutput(
        "history --group web --kind owner-changed,handover-begun --since 1h --limit 1",
        "web runs on node-b");
    assertEquals(1, terminal.out().lines().count(), terminal.out());
    assertEquals(ExitCode.BAD_INPUT, terminal.run("history", "--node", "nobody"));
    terminal.assertError("there is no node 'nobody'");
    assertEquals(ExitCode.BAD_INPUT, terminal.run("history", "--kind", "owner-change"));
    terminal.assertError("did you mean 'owner-changed'?");
    assertEquals(ExitCode.BAD_INPUT, terminal.run("history", "--since", "yesterday"));
    terminal.assertError("neither an age nor a time");
  }

  /** An added service starts once the other node reports that it does not run there. */
  private void adds() throws IOException {
    Path more = home.resolve("more.yaml");
    Files.writeString(
        more,
        Files.readString(SPEC).stripTrailing()
            + """

                  sleeper: {type: process, command: [sleep, "3600"], stop-timeout: 2s}
            """);
    terminal.done("apply " + more);
    terminal.awaitOutput("status", "sleeper running on");
  }

  private void destroys(ScenarioTarget target) {
    assertEquals(ExitCode.BAD_INPUT, terminal.run("destroy", "--addresses", "release"));
    terminal.done("destroy --addresses release --yes");
    // While the services stop, the cluster still exists, and its status is DOWN.
    terminal.await(() -> terminal.run("status") == ExitCode.FAILED && terminal.out().isEmpty());
    terminal.assertError("there is no cluster quickstart any more");
    assertEquals(new Place.Nowhere(), target.locateAddress("address"));
    terminal.done("destroy --addresses release --yes");
    terminal.assertOutput("already destroyed");

    terminal.done("apply " + SPEC);
    terminal.await(() -> terminal.isActive("node-a") || terminal.isActive("node-b"));
  }

  private int failCount(String node) {
    terminal.run("failcount", "httpd", node, "--json");
    return JsonParser.parseString(terminal.out()).getAsJsonObject().get("failCount").getAsInt();
  }

  /** A lab listener that prints nothing. */
  static final class SilentListener implements LabListener {
    @Override
    public void onEvent(JournalEntry entry) {}

    @Override
    public void onAlert(Alert alert) {}

    @Override
    public void onError(String what) {}
  }
}
