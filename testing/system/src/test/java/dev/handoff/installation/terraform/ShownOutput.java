package dev.handoff.installation.terraform;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.installation.Policies;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares what a command prints with what a page shows, in a block that begins with {@code $
 * COMMAND}.
 *
 * <p>Each line of the block must be printed, in that order. The command may print more, such as a
 * retry on a busy machine. Ids, numbers, paths and the machine's architecture may differ.
 */
final class ShownOutput {

  private ShownOutput() {}

  /**
   * Fails unless the page shows this command, and the output has all lines that it shows.
   *
   * @param page its path below docs
   * @param command may end in a comment
   */
  static void check(String page, String command, String output) throws IOException {
    String prompt = "$ " + command.replaceFirst(" +#.*", "");
    List<String> shown =
        Files.readAllLines(Policies.root().resolve("docs/" + page)).stream()
            .dropWhile(line -> !line.equals(prompt))
            .skip(1)
            .takeWhile(line -> !line.equals("```"))
            .filter(line -> !line.isEmpty() && !line.equals("..."))
            .toList();
    assertFalse(shown.isEmpty(), page + " does not show the output of " + prompt);

    List<String> rest = new ArrayList<>(output.lines().map(ShownOutput::general).toList());
    for (String line : shown) {
      int at = rest.indexOf(general(line));
      assertTrue(
          at >= 0, () -> "%s shows '%s', but this was printed:%n%s".formatted(page, line, output));
      rest.subList(0, at + 1).clear();
    }
  }

  /** Removes the colours from a line, and what differs from run to run. */
  private static String general(String line) {
    return line.replaceAll("\\e\\[[0-9;]*m", "")
        .replaceAll("\\b([a-z]+)-[0-9a-f]{8,}\\b", "$1-ID")
        .replaceAll("handoff-web-\\w+", "INSTALLATION")
        .replaceAll("handoff-beacon_\\S+", "PACKAGE")
        .replaceAll(" /\\S+", " PATH")
        .replaceAll("\\b[1-9]\\d*\\b", "N")
        .strip();
  }
}
