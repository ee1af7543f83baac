package dev.handoff.tools.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.MotoServer;
import dev.handoff.events.json.Json;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a removal that fails at first, as when the resource is still in use. */
@Requires(Tool.MOTO)
final class RemovalTest {

  /** A Terraform stub that fails on creation and on the first removal. */
  private static final String TERRAFORM =
      """
      #!/bin/sh
      folder=$(dirname "$0")
      module=${1#-chdir=}
      shift
      case "$*" in
        "apply -input=false -auto-approve"*) echo "{}" >"$module/terraform.tfstate"; exit 1 ;;
        apply*run.plan) [ -e "$folder/refused" ] || { touch "$folder/refused"; exit 1; } ;;
        show* | output*) echo "{}" ;;
      esac
      """;

  @TempDir private Path folder = Path.of("");

  @Test
  void retriesFailedRemovalOnce() throws Exception {
    Path program = Files.writeString(folder.resolve("terraform"), TERRAFORM);
    assertTrue(program.toFile().setExecutable(true));
    List<String> words = new ArrayList<>(CommandProcess.newRun(folder, program));
    words.addAll(List.of("--endpoint", MotoServer.shared().endpoint().toString()));

    Process process =
        CommandProcess.start(folder, Map.of("PATH", folder + ":" + System.getenv("PATH")), words);

    assertTrue(process.waitFor(5, TimeUnit.MINUTES));
    String output = Files.readString(folder.resolve("output"));
    assertTrue(Files.exists(folder.resolve("refused")), output);
    Run run = Json.read(Files.readString(folder.resolve("run/run.json")), Run.class);
    assertEquals(Run.Phase.REMOVED, run.phase(), output);
  }
}
