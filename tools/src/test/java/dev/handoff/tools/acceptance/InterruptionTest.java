package dev.handoff.tools.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.MotoServer;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.json.Json;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Terminates the command during creation. Terraform is a stub that records its calls. */
@Requires(Tool.MOTO)
final class InterruptionTest {

  private static final String TERRAFORM =
      """
      #!/bin/sh
      folder=$(dirname "$0")
      module=${1#-chdir=}
      shift
      echo "$*" >>"$folder/calls"
      case "$*" in
        "apply -input=false -auto-approve"*) echo "{}" >"$module/terraform.tfstate"
          touch "$folder/creating"
          sleep 2 ;;
        show* | output*) echo "{}" ;;
      esac
      """;

  @TempDir private Path folder = Path.of("");

  @Test
  void everythingIsRemovedBeforeItEnds() throws Exception {
    Path program = Files.writeString(folder.resolve("terraform"), TERRAFORM);
    assertTrue(program.toFile().setExecutable(true));
    List<String> words = new ArrayList<>(CommandProcess.newRun(folder, program));
    words.addAll(List.of("--endpoint", MotoServer.shared().endpoint().toString()));
    Process process =
        CommandProcess.start(folder, Map.of("PATH", folder + ":" + System.getenv("PATH")), words);
    new Poller(new SystemTime())
        .until(
            "Terraform creates",
            Duration.ofMinutes(2),
            () ->
                Files.exists(folder.resolve("creating"))
                    ? Poller.PollResult.found(true)
                    : Poller.PollResult.missing("it does not"));

    process.destroy();

    assertTrue(process.waitFor(5, TimeUnit.MINUTES));
    String output = Files.readString(folder.resolve("output"));
    assertTrue(output.contains("interrupted: everything is being removed"), output);
    List<String> calls = Files.readAllLines(folder.resolve("calls"));
    assertTrue(calls.stream().anyMatch(call -> call.contains("-destroy")), calls::toString);
    assertTrue(calls.stream().anyMatch(call -> call.endsWith(" run.plan")), calls::toString);
    Run run = Json.read(Files.readString(folder.resolve("run/run.json")), Run.class);
    assertEquals(Run.Phase.REMOVED, run.phase(), output);
  }
}
