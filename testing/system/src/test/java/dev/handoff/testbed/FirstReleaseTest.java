package dev.handoff.testbed;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** It runs with the test that needs the release. */
@OnDemand
@Requires(Tool.GIT)
final class FirstReleaseTest {

  @Test
  void aShallowCloneIsRefusedWithTheCommandThatCompletesIt(@TempDir Path clone) {
    String origin = Build.OWN.checkout().toUri().toString();
    Program.of(Tool.GIT, "clone", "--bare", "--depth=1", origin, ".").output(clone);

    var refusal = assertThrows(AssertionError.class, () -> FirstRelease.requireCommit(clone));

    assertTrue(refusal.toString().contains("run 'git fetch --unshallow'"), refusal::toString);
  }
}
