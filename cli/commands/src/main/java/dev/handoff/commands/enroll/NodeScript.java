package dev.handoff.commands.enroll;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The shell script that installs or removes the beacon on a node. {@code handoff enroll} and
 * Ansible both run it.
 */
public final class NodeScript {

  private NodeScript() {}

  /**
   * Returns the script, which takes the name of a step and that step's arguments.
   *
   * @throws IOException if the script cannot be read from the command's jar
   */
  public static String text() throws IOException {
    try (InputStream in = Objects.requireNonNull(NodeScript.class.getResourceAsStream("node.sh"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /**
   * Returns the script, followed by a call of one of its functions. The call's standard input is
   * /dev/null, because the shell may be reading the script itself from standard input.
   */
  static String textWithCall(String... functionAndArguments) throws IOException {
    String call =
        Stream.of(functionAndArguments).map(NodeShell::quote).collect(Collectors.joining(" "));
    return text() + call + " </dev/null\n";
  }
}
