package dev.handoff.commands.enroll;

import dev.handoff.events.spec.NodeSpec;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Runs shell scripts on a node, and transfers files to it. The message of each {@link IOException}
 * is meant for the user.
 */
interface NodeShell {

  /**
   * Runs a script for {@code sh} as root, and returns the script's output.
   *
   * @throws IOException if the node cannot be reached, or the script fails; the message has the
   *     script's errors
   */
  String run(NodeSpec node, String script) throws IOException;

  /**
   * Prepares a file for {@link #offerFile} without contacting any node, for example by uploading it
   * to a bucket. A failed upload is then noticed before any node has been changed.
   *
   * @throws IOException if the file cannot be read or uploaded
   */
  default void stageFile(Path file) throws IOException {}

  /**
   * Makes a file available to a node, and returns a shell command that writes the file's content to
   * standard output on that node. The command may work only once.
   *
   * @throws IOException if the file cannot be read or transferred
   */
  String offerFile(NodeSpec node, Path file) throws IOException;

  /** Quotes a text as one word for {@code sh}. */
  static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
