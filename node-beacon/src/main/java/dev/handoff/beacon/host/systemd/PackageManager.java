package dev.handoff.beacon.host.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Detects whether dpkg or rpm is installing packages. Package scripts may stop a service and start
 * it again later, which must not be mistaken for a failure.
 */
final class PackageManager {

  private static final List<String> LOCK_FILES =
      List.of("/var/lib/dpkg/lock-frontend", "/var/lib/dpkg/lock", "/var/lib/rpm/.rpm.lock");

  private PackageManager() {}

  static boolean isRunning() {
    return LOCK_FILES.stream().map(Path::of).anyMatch(PackageManager::isLocked);
  }

  /**
   * Returns whether any process holds a lock on the file. Reads {@code /proc/locks}, because trying
   * to take the lock could make a package installation fail.
   */
  private static boolean isLocked(Path file) {
    try {
      String inode = ":" + Files.getAttribute(file, "unix:ino") + " ";
      try (Stream<String> locks = Files.lines(Path.of("/proc/locks"))) {
        return locks.anyMatch(lock -> lock.contains(inode));
      }
    } catch (IOException _) {
      return false;
    }
  }
}
