package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.command.LabSession;
import dev.handoff.testing.Slow;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays what a pipeline does with {@code apply}, without a terminal, against a running lab. */
@Slow
final class PipelineInLabTest {

  private static final Path SPEC = LabRun.TOLERANT_QUICKSTART;

  @TempDir private Path home = Path.of("");
  private final Terminal terminal = new Terminal();

  @Test
  void aPipelineSeesConfirmsAndAwaitsEachChange() throws Exception {
    String former = System.setProperty("user.home", home.toString());
    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, SpecReader.read(SPEC)).spec();
    LabSession.Settings settings =
        new LabSession.Settings(Set.of(), Duration.ofSeconds(1), null, null);
    try (var _ =
        LabSession.start(
            OperatorCommand.Apply.ofFile(spec, Files.readString(SPEC)),
            settings,
            new OperateTest.SilentListener())) {
      terminal.awaitHealthyOn("node-a");
      Path stopping = with("stop-all-resources: true");
      findsNoDifferenceToThePrintedSpec();
      reportsTheDifference(stopping);
      refusesWithoutYes(stopping);
      returnsOnceTheGroupHasStopped(stopping);
      returnsOnceTheGroupIsServed();
      failsIfANewMonitorNeverPasses();
      failsIfTheGroupIsNotServed();
    } finally {
      System.setProperty("user.home", String.valueOf(former));
    }
    LabRun.assertNoProcessIsLeft();
  }

  private void findsNoDifferenceToThePrintedSpec() throws IOException {
    terminal.done("spec");
    assertEquals(Files.readString(SPEC), terminal.out());
    terminal.assertError("The live spec was applied ");
    Path live = Files.writeString(home.resolve("live.yaml"), terminal.out());

    terminal.done("apply --dry-run --exit-code " + live);
  }

  private void reportsTheDifference(Path stopping) {
    assertEquals(
        ExitCode.DIFFERS,
        terminal.run("apply", "--dry-run", "--exit-code", "--json", stopping.toString()));

    assertTrue(lastLine().get("differs").getAsBoolean());
    assertTrue(lastLine().get("interrupts").getAsBoolean());
  }

  private void refusesWithoutYes(Path stopping) {
    assertEquals(ExitCode.BAD_INPUT, terminal.run("apply", stopping.toString()));

    terminal.assertError("add --yes");
    terminal.done("apply --dry-run --exit-code " + SPEC);
  }

  private void returnsOnceTheGroupHasStopped(Path stopping) {
    terminal.done("apply --yes --wait --json " + stopping);
    assertTrue(lastLine().get("inEffect").getAsBoolean());

    terminal.run("status");
    assertFalse(terminal.out().contains("running on"), terminal.out());
    terminal.done("apply --dry-run " + SPEC);
    terminal.assertOutput("was applied by " + System.getProperty("user.name") + " at 20");
  }

  private void returnsOnceTheGroupIsServed() {
    terminal.done("apply --wait " + SPEC);

    terminal.run("status");
    terminal.assertOutput("active on node-");
  }

  /**
   * The nodes confirm the spec well before they run the check with the mistyped port. The lab would
   * correct the port of 127.0.0.1.
   */
  private void failsIfANewMonitorNeverPasses() throws IOException {
    String typo =
        Files.readString(SPEC)
            .replace("http://127.0.0.1:8080/\",", "http://0.0.0.0:1/\", start-delay: 4s,");
    Path spec = Files.writeString(home.resolve("changed.yaml"), typo);

    assertEquals(
        ExitCode.FAILED, terminal.run("apply", "--wait", "--timeout", "14s", spec.toString()));

    terminal.await(() -> terminal.run("status") == ExitCode.FAILED);
    terminal.done("apply --wait " + SPEC);
  }

  private void failsIfTheGroupIsNotServed() {
    terminal.done("standby node-a");
    assertEquals(ExitCode.BAD_INPUT, terminal.run("standby node-b"));
    terminal.done("standby node-b --yes");
    terminal.await(() -> terminal.run("status") == ExitCode.FAILED);

    assertEquals(
        ExitCode.FAILED, terminal.run("apply", "--wait", "--timeout", "1s", SPEC.toString()));

    terminal.assertError("the spec is stored, but not in effect:\n  web is not served");
  }

  private Path with(String key) throws IOException {
    return Files.writeString(home.resolve("changed.yaml"), key + "\n" + Files.readString(SPEC));
  }

  private JsonObject lastLine() {
    return JsonParser.parseString(terminal.out().lines().toList().getLast()).getAsJsonObject();
  }
}
