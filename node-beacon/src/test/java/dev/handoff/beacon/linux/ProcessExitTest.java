package dev.handoff.beacon.linux;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.LinuxOnly;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Waits for real processes. */
@LinuxOnly
final class ProcessExitTest {

  @Test
  @Timeout(60)
  void theWaitEndsWithTheProcess() throws Exception {
    Process process = new ProcessBuilder("sleep", "600").start();
    assertTrue(ProcessExit.await(process.pid(), Duration.ZERO));
    assertTrue(process.isAlive());

    Thread.startVirtualThread(process::destroy);

    ProcessExit.await(process.pid(), Duration.ofMinutes(10));
    assertNotEquals(0, process.waitFor());
  }

  @Test
  void aProcessThatIsGoneCannotBeWaitedFor() throws Exception {
    Process process = new ProcessBuilder("true").start();
    process.waitFor();

    assertFalse(ProcessExit.await(process.pid(), Duration.ofMinutes(10)));
  }
}
