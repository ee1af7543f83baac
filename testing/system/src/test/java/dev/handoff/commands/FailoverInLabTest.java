package dev.handoff.commands;

import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default level's failover with real processes. It waits for conditions and times nothing. */
class FailoverInLabTest {

  private static final String STEPS =
      """
      steps:
        - expect: {group: web, node: node-a, state: active, within: 2m}
        - stop-node: {node: node-a}
        - expect: {group: web, node: node-b, state: active, within: 2m}
        - expect: {address: address, node: node-b}
        - expect: {alert: web, contains: "node-a -> node-b"}
        - expect: {gap: address, under: 2m}
      """;

  @Test
  void theBackupServesClientsAfterTheOwnerDies(@TempDir Path folder) throws IOException {
    Path scenario = folder.resolve("scenario.yaml");
    Files.writeString(scenario, "spec: " + LabRun.TOLERANT_QUICKSTART + "\n" + STEPS);

    LabRun run = new LabRun(folder, "lab", "--scenario", scenario.toString());

    run.assertExitCode(ExitCode.DONE);
    LabRun.assertNoProcessIsLeft();
  }
}
