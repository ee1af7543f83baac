package dev.handoff.commands;

import dev.handoff.testing.Slow;
import dev.handoff.ui.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example of the peer link on real processes and sockets. */
@Slow
final class PeerLinkInLabTest {

  @Test
  void ownerServesThroughAStoreOutageUntilItsPeerDies(@TempDir Path home) {
    LabRun run =
        new LabRun(home, "lab", "--scenario", LabRun.EXAMPLES + "/peer-link/scenario.yaml");

    run.assertExitCode(ExitCode.DONE);
    LabRun.assertNoProcessIsLeft();
  }
}
