package dev.handoff.commands.enroll;

import dev.handoff.events.spec.NodeSpec;
import java.io.IOException;
import java.nio.file.Path;

/** A way to a node's shell. An {@link IOException} has a message for the user. */
interface NodeShell {

  /** Runs a script for {@code sh} as root. Returns its output, or fails with its errors. */
  String run(NodeSpec node, String script) throws IOException;

  /**
   * Does the part of {@link #offer} that needs no node, so that it can fail before one is changed.
   */
  default void stage(Path file) throws IOException {}

  /** Makes a file available to a node, and returns a command that prints it there once. */
  String offer(NodeSpec node, Path file) throws IOException;

  /** Quotes a text as one word for {@code sh}. */
  static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
