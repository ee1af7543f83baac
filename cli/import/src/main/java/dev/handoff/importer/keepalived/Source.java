package dev.handoff.importer.keepalived;

import java.util.List;

/**
 * A text file.
 *
 * @param name its path, as messages show it
 */
public record Source(String name, String text) {
  /** Finds the files that a configuration names. */
  @FunctionalInterface
  public interface Finder {
    /** Returns the files that match a path or pattern in the file {@code referringFile}, if any. */
    List<Source> find(String referringFile, String path);
  }
}
