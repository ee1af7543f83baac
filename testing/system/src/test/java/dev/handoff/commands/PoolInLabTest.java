package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays the example of a pool with real beacons, which read the lab's metadata service. */
@Slow
final class PoolInLabTest {
  @TempDir private Path home = Path.of("");

  @Test
  void eachOwnerIsDrainedBeforeItGoesAndABadImageSendsOneAlert() throws IOException {
    Path example = LabRun.EXAMPLES.resolve("pool");
    Files.copy(example.resolve("cluster.yaml"), home.resolve("cluster.yaml"));
    // On a busy machine, a client may wait although its server is up.
    Path scenario =
        Files.writeString(
            home.resolve("scenario.yaml"),
            Files.readString(example.resolve("scenario.yaml")).replace("500ms", "60s"));

    LabRun run = new LabRun(home, "lab", "--json", "--scenario", scenario.toString());

    run.assertExitCode(0);
    List<String> alerts =
        run.reported().lines().filter(line -> line.contains("\"event\":\"alert\"")).toList();
    assertEquals(
        List.of(),
        alerts.stream()
            .filter(alert -> alert.matches(".*(unreachable|shut down|was terminated).*"))
            .toList());
    assertEquals(
        1, alerts.stream().filter(alert -> alert.contains("i-proxy-6")).count(), run::reported);
    LabRun.assertNoProcessIsLeft();
  }
}
