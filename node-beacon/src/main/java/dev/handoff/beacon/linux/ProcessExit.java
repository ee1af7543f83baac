package dev.handoff.beacon.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.time.Duration;

/** Uses a pidfd to wait for the exit of a process that is not a child of the beacon. */
public final class ProcessExit {

  private static final int POLLIN = 1;

  private ProcessExit() {}

  /**
   * Blocks until the process exits or the timeout expires. An interrupt does not end the wait.
   *
   * @return false if waiting was not possible, for example because the process is already gone or
   *     Linux is older than 5.3
   */
  public static boolean await(long pid, Duration timeout) {
    try (Arena arena = Arena.ofConfined()) {
      int pidfd = CLibrary.pidfdOpen(pid);
      if (pidfd < 0) {
        return false;
      }
      try {
        // Write struct pollfd (an int and two shorts) as two ints. POLLIN lands in the first short,
        // because the beacon runs only on little-endian machines.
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
