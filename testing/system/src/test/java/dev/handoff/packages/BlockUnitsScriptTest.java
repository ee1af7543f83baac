package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.packages.format.BuildSteps;
import dev.handoff.testing.LinuxOnly;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the package's {@code block-units} with its two lists in a folder of the test. */
@LinuxOnly
class BlockUnitsScriptTest {

  private static final Path SCRIPT =
      Path.of("../../infra/release/src/main/beacon/package/block-units");

  @TempDir Path root;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a new node,                      ,  , ''",
    "a separate /var,                1,  , etc.service.d",
    "an upgrade that was cut short,   , 1, var.service.d",
    "a read-only /etc,               1, 2, var.service.d",
    "old files below a separate /var, 2, 1, etc.service.d"
  })
  void readsTheNewerList(String situation, @Nullable Long etc, @Nullable Long var, String blocked)
      throws IOException {
    writeList("etc/handoff", "etc.service", etc);
    writeList("var/lib/handoff", "var.service", var);
    Path folder = Files.createDirectory(root.resolve("generated"));
    String script = Files.readString(SCRIPT).replaceAll("/(etc|var/lib)/handoff/", root + "$0");

    Program.of("sh", "-c", script, "block-units", folder.toString()).run().orFail();

    assertEquals(blocked, Program.of("ls", folder.toString()).run().output().strip(), situation);
  }

  private void writeList(String folder, String unit, @Nullable Long second) throws IOException {
    if (second != null) {
      Path file = root.resolve(folder).resolve("exclusive-units");
      BuildSteps.write(unit + " /run/handoff/no-start/" + unit + "\n", file);
      Files.setLastModifiedTime(file, FileTime.fromMillis(second * 1000));
    }
  }
}
