package dev.handoff.beacon.linux;

import java.io.IOException;

/**
 * Keeps the beacon's code in memory.
 *
 * <p>Without the lock, the kernel would repeatedly evict the JVM's mapped files when memory runs
 * out, for example while a package manager runs on a small node. The beacon would wait for the disk
 * and send no heartbeats for many seconds, and its node would lose an address that it still serves.
 */
public final class MemoryLock {

  /**
   * The mlockall(2) flag that locks the current mappings. {@code MCL_FUTURE} is not used, because
   * malloc cannot return locked pages to the system.
   */
  private static final int MCL_CURRENT = 1;

  /**
   * The mlockall(2) flag that locks a page only once it is used. It is needed because the JVM maps
   * far more memory than it ever touches.
   */
  private static final int MCL_ONFAULT = 4;

  private MemoryLock() {}

  /**
   * Locks this process's current memory mappings into RAM. Child processes do not inherit the lock.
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
