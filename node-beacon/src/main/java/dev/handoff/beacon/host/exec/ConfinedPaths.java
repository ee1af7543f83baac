package dev.handoff.beacon.host.exec;

import dev.handoff.config.Problems;
import java.nio.file.Path;

/**
 * Resolves file names from a plan so that they cannot escape their folder, because the plan's
 * author may not be the owner of this machine.
 */
public final class ConfinedPaths {

  private ConfinedPaths() {}

  /**
   * Resolves a name inside a folder.
   *
   * @throws IllegalArgumentException if the name escapes the folder, as {@code ..} does. This is a
   *     bug, because such plans are rejected earlier
   */
  public static Path resolveInside(Path folder, String name) {
    Path root = folder.normalize();
    Path file = root.resolve(name).normalize();
    if (!file.startsWith(root) || file.equals(root)) {
      throw new IllegalArgumentException(Problems.quote(name) + " is not a file in " + root);
    }
    return file;
  }
}
