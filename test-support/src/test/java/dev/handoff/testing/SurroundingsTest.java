package dev.handoff.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every module's tests run with the same listener and the same configuration of Surefire. */
final class SurroundingsTest {

  private static final Path HOMES = Path.of("target", "home").toAbsolutePath();

  @Test
  void theHomeOfThisJvmIsANewFolderOfTheBuild() throws IOException {
    Path home = Path.of(System.getProperty("user.home"));

    assertEquals(HOMES, home.getParent());
    try (Stream<Path> files = Files.list(home)) {
      assertEquals(List.of(), files.toList());
    }
  }

  @Test
  void theHomeOfOtherProgramsIsAFolderOfTheBuild() throws IOException {
    assertEquals(HOMES.toRealPath(), Path.of(System.getenv("HOME")).toRealPath());
  }
}
