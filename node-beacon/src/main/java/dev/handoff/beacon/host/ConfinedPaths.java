package dev.handoff.beacon.host;

import dev.handoff.events.yaml.Problems;
import java.nio.file.Path;

/** Files that a plan names. Its author may not be the owner of this machine. */
final class ConfinedPaths {

  private ConfinedPaths() {}

  /**
   * The file of this name in a folder, or below it.
   *
   * @throws IllegalArgumentException if the name leads out of the folder, as {@code ..} does. Plans
   *     with such names are refused before, so this is a fault of the program
   */
  static Path in(Path folder, String name) {
    Path root = folder.normalize();
    Path file = root.resolve(name).normalize();
    if (!file.startsWith(root) || file.equals(root)) {
      throw new IllegalArgumentException(Problems.quoted(name) + " is not a file in " + root);
    }
    return file;
  }
}
