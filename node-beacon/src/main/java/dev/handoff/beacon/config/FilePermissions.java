package dev.handoff.beacon.config;

import dev.handoff.config.Place;
import dev.handoff.config.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;

/**
 * Rejects a configuration that other users can write, as sshd does. The file decides what the
 * beacon may run, often as root. For a link, the target is checked.
 */
final class FilePermissions {

  private static final String ROOT = "root";

  private FilePermissions() {}

  static void check(Path file, Problems problems) {
    try {
      PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
      Set<PosixFilePermission> permissions = attributes.permissions();
      String owner = attributes.owner().getName();
      // Tolerate group write access if the group is named after the owner, because systems with
      // user private groups often create group-writable files.
      boolean isSharedGroup = !attributes.group().getName().equals(owner);
      if (permissions.contains(PosixFilePermission.OTHERS_WRITE)
          || (isSharedGroup && permissions.contains(PosixFilePermission.GROUP_WRITE))) {
        problems.add(Place.START, "the file is writable by other users", "chmod go-w " + file);
      } else if (ROOT.equals(System.getProperty("user.name")) && !ROOT.equals(owner)) {
        problems.add(
            Place.START, owner + " may write it, and the beacon is root", "chown root " + file);
      }
    } catch (IOException | UnsupportedOperationException _) {
      // Skip the check if the file system has no POSIX permissions or the file is missing.
      // ConfigReader reports a missing file.
    }
  }
}
