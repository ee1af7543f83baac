package dev.handoff.installation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import org.junit.jupiter.api.Test;

/** Lints what runs the tests. */
@Requires(Tool.SHELLCHECK)
final class ContinuousIntegrationTest {

  private static final Program.Result CLEAN = new Program.Result(0, "");

  @Test
  @Requires(Tool.ACTIONLINT)
  void actionlintFindsNothingInTheWorkflow() {
    Program lint =
        Program.of(
            Tool.ACTIONLINT,
            "-shellcheck=" + Tool.SHELLCHECK.path(),
            ".github/workflows/tests.yaml");

    assertEquals(CLEAN, lint.run(Policies.root()));
  }

  @Test
  void shellcheckFindsNothingInTheInstaller() {
    assertEquals(CLEAN, Program.of(Tool.SHELLCHECK, ".ci/install-tools").run(Policies.root()));
  }
}
