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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    try (RunFolder opened = RunFolder.open(folder)) {
      Files.writeString(folder.resolve("run.json"), "{}");
      InvalidInputException refused = assertThrows(InvalidInputException.class, opened::read);

      assertTrue(
          String.valueOf(refused.getMessage()).contains("Terraform's state"), refused::toString);
    }
  }

  /** A new run replaces the folder {@code modules}, a name that others use, too. */
  @ParameterizedTest
  @ValueSource(strings = {"modules", "lock", "run.json"})
  void aFolderWithOtherFilesIsRefusedAndNothingIsWrittenThere(String name) throws IOException {
    Files.createFile(folder.resolve(name));

    assertThrows(InvalidInputException.class, () -> RunFolder.open(folder));

    try (Stream<Path> files = Files.list(folder)) {
      assertEquals(List.of(folder.resolve(name)), files.toList());
    }
  }

  @Test
  void runNameIsValidForTerraformModule() {
    assertTrue(RUN.id().matches("acceptance-[a-z0-9]{6}"), RUN.id());
  }
}
