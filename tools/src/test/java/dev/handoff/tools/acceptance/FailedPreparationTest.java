package dev.handoff.tools.acceptance;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.dispatch.SystemTime;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.aws.AwsSite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.regions.Region;

/** Terraform, here a script, cannot download its provider. */
final class FailedPreparationTest {

  private static final String ENDPOINT = "http://127.0.0.1:1";

  @TempDir private Path folder = Path.of("");

  private final List<String> progress = new CopyOnWriteArrayList<>();

  private Acceptance acceptance(RunFolder opened) throws Exception {
    Path program = folder.resolve("terraform");
    Files.writeString(program, "#!/bin/sh\necho 'Error: no such host'\nexit 1\n");
    assertTrue(program.toFile().setExecutable(true));
    AwsSite site = new AwsSite(Map.of(), Region.EU_CENTRAL_1, ENDPOINT, AwsSite.Files.NONE);
    return new Acceptance(
        Run.begin(site.target(), Instant.now()),
        opened,
        site,
        program,
        new Acceptance.Progress(progress::add, new SystemTime()));
  }

  private static Path module(RunFolder opened) throws IOException {
    return Files.createDirectories(opened.modules().resolve("terraform/acceptance/aws"));
  }

  /** A killed command leaves Terraform running, possibly still planning. */
  @Test
  void tracksResourcesOfStillRunningTerraform() throws Exception {
    try (RunFolder opened = RunFolder.open(folder.resolve("run"))) {
      Path module = module(opened);
      Process former =
          new ProcessBuilder("sh", "-c", "read go; echo '{}' >terraform.tfstate")
              .directory(module.toFile())
              .start();
      Instant started = former.info().startInstant().orElseThrow();
      Files.writeString(module.resolve("terraform.pid"), former.pid() + " " + started);
      Acceptance acceptance = acceptance(opened);
      Thread.startVirtualThread(() -> endOnceAwaited(former));

      assertThrows(ClusterClientException.class, acceptance::remove, progress::toString);
    }
  }

  private void endOnceAwaited(Process terraform) {
    try (var _ = terraform.getOutputStream()) {
      await().until(() -> progress.toString().contains("waiting for terraform"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void runThatCreatedNothingIsFinished() throws Exception {
    try (RunFolder opened = RunFolder.open(folder.resolve("run"))) {
      module(opened);

      Run ended = acceptance(opened).complete();

      assertEquals(Run.Phase.REMOVED, ended.phase());
      assertTrue(ended.hasFailed(AcceptanceCheck.CREATION), progress::toString);
      assertTrue(ended.results().getFirst().detail().contains("no such host"), progress::toString);
      assertEquals("nothing was created", progress.getLast());
    }
  }
}
