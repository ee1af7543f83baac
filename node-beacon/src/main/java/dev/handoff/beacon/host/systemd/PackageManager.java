package dev.handoff.beacon.host.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Whether packages are being installed; their scripts stop a service and start it later. */
final class PackageManager {

  private static final List<String> LOCK_FILES =
      List.of("/var/lib/dpkg/lock-frontend", "/var/lib/dpkg/lock", "/var/lib/rpm/.rpm.lock");

  private PackageManager() {}

  static boolean isRunning() {
    return LOCK_FILES.stream().map(Path::of).anyMatch(PackageManager::isLocked);
  }

  /** Reads the kernel's list, because trying the lock could make an installation fail. */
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
