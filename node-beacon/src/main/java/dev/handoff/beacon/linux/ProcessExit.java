package dev.handoff.beacon.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.time.Duration;

/** Waits for the end of a process that is not a child, by a pidfd. */
public final class ProcessExit {

  private static final int POLLIN = 1;

  private ProcessExit() {}

  /**
   * Blocks until the process has ended, or the time is over. An interrupt does not end the wait.
   *
   * @return false if nothing could be waited for: the process is gone, or Linux is older than 5.3
   */
  public static boolean await(long pid, Duration timeout) {
    try (Arena arena = Arena.ofConfined()) {
      int pidfd = CLibrary.pidfdOpen(pid);
      if (pidfd < 0) {
        return false;
      }
      try {
        // struct pollfd is an int and two shorts, and the beacon runs only on little-endian
        // machines.
        return CLibrary.poll(
                arena.allocateFrom(ValueLayout.JAVA_INT, pidfd, POLLIN), (int) timeout.toMillis())
            >= 0;
      } finally {
        CLibrary.close(pidfd);
      }
    } catch (IOException _) {
      return false;
    }
  }
}
