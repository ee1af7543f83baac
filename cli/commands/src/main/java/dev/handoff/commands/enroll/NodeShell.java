package dev.handoff.commands.enroll;

import dev.handoff.events.spec.NodeSpec;
import java.io.IOException;
import java.nio.file.Path;

/** A way to a node's shell. An {@link IOException} has a message for the user. */
interface NodeShell {

  /**
   * Runs a script for {@code sh} as root, and returns the script's output.
   *
   * @throws IOException if the node cannot be reached, or the script fails; the message has the
   *     script's errors
   */
  String run(NodeSpec node, String script) throws IOException;

  /**
   * Does the part of {@link #offerFile} that needs no node, so that it can fail before one is
   * changed.
   *
   * @throws IOException if the file cannot be read or uploaded
   */
  default void stageFile(Path file) throws IOException {}

  /**
   * Makes a file available to a node, and returns a command that prints it there once.
   *
   * @throws IOException if the file cannot be read or transferred
   */
  String offerFile(NodeSpec node, Path file) throws IOException;

  /** Quotes a text as one word for {@code sh}. */
  static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
