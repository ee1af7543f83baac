package dev.handoff.tools.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.cli.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunFolderTest {

  private static final Run RUN =
      Run.begin(
              new Run.Target("aws", "eu-central-1", "123456789012", null),
              Instant.parse("2026-12-20T02:00:00Z"))
          .with(Map.of("local", "false"))
          .with(
              new CheckResult(
                  AcceptanceCheck.CREATION, CheckResult.Outcome.PASSED, "57 resources"));

  @TempDir private Path folder = Path.of("");

  @Test
  void runRoundTrips() throws InvalidInputException {
    try (RunFolder first = RunFolder.open(folder)) {
      assertEquals(Optional.empty(), first.read());
      first.write(RUN);
    }

    try (RunFolder second = RunFolder.open(folder)) {
      assertEquals(Optional.of(RUN), second.read());
    }
  }

  @Test
  void invalidRunFileReportsStateLocation() throws InvalidInputException, IOException {
    Files.writeString(folder.resolve("run.json"), "{}");
    try (RunFolder opened = RunFolder.open(folder)) {
      InvalidInputException refused = assertThrows(InvalidInputException.class, opened::read);

      assertTrue(
          String.valueOf(refused.getMessage()).contains("Terraform's state"), refused::toString);
    }
  }

  /** A new run replaces the folder {@code modules}, a name that others use, too. */
  @Test
  void aFolderWithOtherFilesIsRefusedAndNothingIsWrittenThere() throws IOException {
    Files.createDirectory(folder.resolve("modules"));

    assertThrows(InvalidInputException.class, () -> RunFolder.open(folder));

    try (Stream<Path> files = Files.list(folder)) {
      assertEquals(List.of(folder.resolve("modules")), files.toList());
    }
  }

  @Test
  void runNameIsValidForTerraformModule() {
    assertTrue(RUN.id().matches("acceptance-[a-z0-9]{6}"), RUN.id());
  }
}
