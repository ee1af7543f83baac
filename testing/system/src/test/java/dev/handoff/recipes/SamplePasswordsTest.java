package dev.handoff.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A recipe sets up no server with a password that is printed in the manual. */
class SamplePasswordsTest {

  @ParameterizedTest
  @ValueSource(strings = {"patroni", "redis", "shared-disk", "strongswan"})
  void anUneditedSetupStops(String recipe, @TempDir Path programs) throws Exception {
    // With grep alone, a script that fails to stop cannot change this machine.
    Files.createSymbolicLink(programs.resolve("grep"), Path.of("/usr/bin/grep"));
    ProcessBuilder setup =
        new ProcessBuilder("/bin/sh", "setup.sh")
            .directory(Path.of("../../infra/examples", recipe).toFile())
            .redirectErrorStream(true);
    setup.environment().put("PATH", programs.toString());

    Process process = setup.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);

    assertEquals(2, process.waitFor(), output);
    assertTrue(output.contains("replace the sample"), output);
  }
}
