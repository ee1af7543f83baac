package dev.handoff.testbed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.testing.Program;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Version 0.1.0, built from the repository's history as its manual says. */
public final class FirstRelease {

  private static final String COMMIT = "ed95601e3ee397326c0015622fb7c0dcc2ea1678";

  /** Arguments: the folder to build in, git, the repository and the commit. */
  private static final String BUILD =
      """
      rm -rf "$0"
      mkdir "$0"
      cd "$0"
      "$1" -C "$2" archive --output="$0/sources.tar" "$3"
      tar --extract --file sources.tar
      rm sources.tar
      # Maven needs its settings and downloads, which the empty home of the tests lacks.
      HOME=$(getent passwd "$(id -u)" | cut -d: -f6)
      exec ./mvnw --batch-mode package -Dhandoff.install=tarball
      """;

  private FirstRelease() {}

  /**
   * Returns the build. The first call takes minutes, and its result stays in {@code target/}.
   *
   * @throws AssertionError if the clone lacks the commit, or the build fails
   */
  public static Build build() throws IOException, InterruptedException {
    Path folder = Path.of("target/release-0.1.0").toAbsolutePath();
    Path ready = Path.of(folder + ".ready");
    if (!Files.exists(ready)) {
      Path repository = Build.OWN.checkout();
      requireCommit(repository);
      Path log = Path.of(folder + ".log");
      String git = Tool.GIT.path().toString();
      Process build =
          new ProcessBuilder(
                  "sh", "-ec", BUILD, folder.toString(), git, repository.toString(), COMMIT)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      assertEquals(0, build.waitFor(), "the build of 0.1.0 failed; see " + log);
      Files.createFile(ready);
    }
    return new Build(folder);
  }

  /** Fails with advice unless the repository has the release's commit. */
  static void requireCommit(Path repository) {
    Program.Result found = Program.of(Tool.GIT, "cat-file", "-t", COMMIT).run(repository);
    if (found.code() != 0) {
      throw new AssertionError(
          ("This test builds version 0.1.0 from the commit %s, which git does not find in %s."
                  + " If this is a shallow clone, run 'git fetch --unshallow'.\n%s")
              .formatted(COMMIT, repository, found.output()));
    }
  }
}
