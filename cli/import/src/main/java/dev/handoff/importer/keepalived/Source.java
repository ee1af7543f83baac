package dev.handoff.importer.keepalived;

import java.util.List;

/**
 * An input file of the import, such as a configuration or a script.
 *
 * @param name the file's path, as shown in messages
 */
public record Source(String name, String text) {
  /** Finds the scripts and included files that a configuration refers to. */
  @FunctionalInterface
  public interface Finder {
    /**
     * Returns the files that match a path or glob pattern, or an empty list if none is found.
     *
     * @param referringFile the file in which the path is written
     */
    List<Source> find(String referringFile, String path);
  }
}
