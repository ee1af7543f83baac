package dev.handoff.commands;

import dev.handoff.testing.Slow;
import dev.handoff.ui.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example of an address that follows a primary, on real beacons. */
@Slow
final class FollowPrimaryInLabTest {
  @Test
  void theAddressFollowsOnePrimaryAndTwoArePaged(@TempDir Path home) {
    LabRun run =
        new LabRun(home, "lab", "--scenario", LabRun.EXAMPLES + "/follow-primary/scenario.yaml");

    run.assertExitCode(ExitCode.DONE);
  }
}
