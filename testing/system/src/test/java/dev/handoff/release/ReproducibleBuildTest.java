package dev.handoff.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.packages.format.BuildSteps;
import dev.handoff.testbed.Built;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Program;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Builds a copy of the sources with another path, time zone, locale and umask. */
@OnDemand
class ReproducibleBuildTest {

  private static final String REBUILD =
      """
      umask 002
      # Maven needs its settings and downloads, which the empty home of the tests lacks.
      HOME=$(getent passwd "$(id -u)" | cut -d: -f6)
      mkdir "$0"
      cd ../..
      git ls-files -z --cached --others --exclude-standard | tar -c --null -T - | tar -x -m -C "$0"
      cd "$0"
      chmod -R g+w .
      TZ=Pacific/Auckland LC_ALL=C exec ./mvnw --batch-mode package -Prelease -Dmaven.test.skip "-Drelease.url=$1"
      """;

  @Test
  void secondBuildGivesTheSameBytes() throws Exception {
    // The copy stays, so that a difference can be examined.
    Path copy = Path.of("target/rebuild").toAbsolutePath();
    Path log = Path.of("target/rebuild.log").toAbsolutePath();
    BuildSteps.delete(copy);

    Process build =
        new ProcessBuilder(
                "sh", "-ec", REBUILD, copy.toString(), System.getProperty("release.url", ""))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();

    assertEquals(0, build.waitFor(), "the second build failed; see " + log);
    Program.of("diff", "-rq", Built.folder() + "/release", copy + "/infra/release/target/release")
        .run()
        .orFail();
  }
}
