package dev.handoff.beacon.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import dev.handoff.testing.LinuxOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the standard error of a real process. */
@LinuxOnly
class BeaconLogTest {

  @TempDir Path folder;

  @Test
  void givesEachLineOfTheJournalItsPriority() throws Exception {
    Path stream = Files.createFile(folder.resolve("journal"));
    String variable =
        Files.getAttribute(stream, "unix:dev") + ":" + Files.getAttribute(stream, "unix:ino");

    assertLinesMatch(
        List.of(
            "<6>began",
            "<4>library: is slow: java.io.IOException: timed out",
            "<3>broke",
            "<3>java.io.IOException: GET http://me:(hidden)@host/",
            "<3>\tat .*"),
        logged(stream, variable));
  }

  @Test
  void writesTimeAndLevelToAFileDespiteAnInheritedVariable() throws Exception {
    assertLinesMatch(
        List.of("20.*Z INFO began", "20.*Z WARN library: is slow.*", ">> 3 >>"),
        logged(folder.resolve("file"), "8:4711"));
  }

  private static List<String> logged(Path stream, String variable) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            System.getProperty("java.home") + "/bin/java",
            "-cp",
            System.getProperty("java.class.path"),
            Writer.class.getName());
    builder.environment().put("JOURNAL_STREAM", variable);
    builder.environment().remove("JAVA_TOOL_OPTIONS"); // The JVM would report it.
    assertEquals(0, builder.redirectError(stream.toFile()).start().waitFor());
    return Files.readAllLines(stream);
  }

  /** Logs as the beacon and as a library. */
  public static final class Writer {
    private Writer() {}

    public static void main(String[] args) {
      Logger own = BeaconLog.open();
      own.info("began");
      LoggerFactory.getLogger("library").info("is talkative");
      LoggerFactory.getLogger("library").warn("is {}", "slow", new IOException("timed out"));
      own.error("broke", new IOException("GET http://me:hunter2@host/"));
    }
  }
}
