package dev.handoff.beacon.linux;

import java.io.IOException;

/**
 * Keeps the beacon's code in memory.
 *
 * <p>For example, a package manager uses up the memory of a small node. The kernel then evicts the
 * JVM's mapped files again and again. A beacon that waits for the disk sends nothing for many
 * seconds, and its node loses an address that it still serves.
 */
public final class MemoryLock {

  /** {@code MCL_FUTURE} is left out, because malloc cannot give locked pages back to the system. */
  private static final int MCL_CURRENT = 1;

  /** Locks a page only once it is used. The JVM maps far more than it ever touches. */
  private static final int MCL_ONFAULT = 4;

  private MemoryLock() {}

  /**
   * Locks what this process has mapped so far. The programs that it starts inherit no lock.
   *
   * @return false if the kernel refuses, as it does without the capability {@code CAP_IPC_LOCK}
   */
  public static boolean tryLock() {
    try {
      return CLibrary.lockMemory(MCL_CURRENT | MCL_ONFAULT) == 0;
    } catch (IOException _) {
      return false;
    }
  }
}
