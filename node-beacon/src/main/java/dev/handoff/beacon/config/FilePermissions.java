package dev.handoff.beacon.config;

import dev.handoff.events.yaml.Place;
import dev.handoff.events.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;

/**
 * Refuses a configuration that others than its owner may write, as sshd does: it says what a
 * beacon, often root, may run. Links are followed; it is the file at their end that counts.
 */
final class FilePermissions {

  private static final String ROOT = "root";

  private FilePermissions() {}

  static void check(Path file, Problems problems) {
    try {
      PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
      Set<PosixFilePermission> permissions = attributes.permissions();
      String owner = attributes.owner().getName();
      // Where each user has a group of his own, files are often open to that group.
      boolean shared = !attributes.group().getName().equals(owner);
      if (permissions.contains(PosixFilePermission.OTHERS_WRITE)
          || (shared && permissions.contains(PosixFilePermission.GROUP_WRITE))) {
        problems.add(Place.START, "others than its owner may write it", "chmod go-w " + file);
      } else if (ROOT.equals(System.getProperty("user.name")) && !ROOT.equals(owner)) {
        problems.add(
            Place.START, owner + " may write it, and the beacon is root", "chown root " + file);
      }
    } catch (IOException | UnsupportedOperationException _) {
      // There is no such file, which is reported when it is read, or no such permissions.
    }
  }
}
