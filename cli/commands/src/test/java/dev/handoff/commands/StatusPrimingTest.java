package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StatusPrimingTest {

  /** If the stub's answers no longer fit, the archive silently lacks most of what status needs. */
  @Test
  void getsAsFarAsTheStatusOfEachCloud(@TempDir Path folder) throws Exception {
    Process priming =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                StatusPriming.class.getName(),
                folder.toString())
            .redirectErrorStream(true)
            .start();

    String output = new String(priming.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertTrue(output.contains("Cluster on-aws: ") && output.contains("Cluster on-oci: "), output);
  }
}
