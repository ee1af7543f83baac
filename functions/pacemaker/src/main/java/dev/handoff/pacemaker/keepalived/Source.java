package dev.handoff.pacemaker.keepalived;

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
    /**
     * The files that a path or a pattern in the file {@code from} stands for; empty if there are
     * none.
     */
    List<Source> find(String from, String path);
  }
}
