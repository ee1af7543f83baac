package dev.handoff.ui;

import dev.handoff.ui.text.AnsiColors;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import picocli.CommandLine.Option;

/** Color and width of terminal output. */
public final class TerminalOptions {

  /**
   * A line width that disables wrapping. It is used for output to a file or pipe, because programs
   * parse those lines.
   */
  static final int UNLIMITED_WIDTH = Integer.MAX_VALUE / 2;

  private static final int MIN_WIDTH = 40;

  @Option(
      names = "--color",
      paramLabel = "WHEN",
      defaultValue = "auto",
      description =
          "When to use color: auto, always or never. The default is auto, which uses color"
              + " in a terminal unless NO_COLOR is set.")
  private AnsiColors.When colorMode = AnsiColors.When.AUTO;

  private final Map<String, String> environment;

  /**
   * Creates the options.
   *
   * @param environment the environment variables
   */
  public TerminalOptions(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  public AnsiColors colors() {
    return AnsiColors.of(colorMode, environment, AnsiColors.isTerminal());
  }

  /** Returns the maximum line width. {@code COLUMNS} overrides it. */
  public int columns() {
    String value = environment.getOrDefault("COLUMNS", "");
    if (value.matches("[1-9][0-9]{0,4}")) {
      return Math.max(MIN_WIDTH, Integer.parseInt(value));
    }
    return AnsiColors.isTerminal() ? terminalColumns() : UNLIMITED_WIDTH;
  }

  /**
   * Returns the terminal's width as reported by {@code stty}. A terminal library is not used,
   * because it would send a query to the terminal, whose reply would appear at the shell prompt.
   */
  private static int terminalColumns() {
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(new File("/dev/tty"))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String size =
          new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
      return parseColumns(size);
    } catch (IOException e) {
      // If stty cannot run, the width is unknown, so leave the wrapping to the terminal.
      return UNLIMITED_WIDTH;
    }
  }

  /**
   * Returns the line width for an output of {@code stty size}, such as {@code 24 80}, or {@link
   * #UNLIMITED_WIDTH} if the output is malformed.
   */
  static int parseColumns(String sttyOutput) {
    return sttyOutput.matches("[0-9]{1,4} [1-9][0-9]{0,4}")
        ? Math.max(MIN_WIDTH, Integer.parseInt(sttyOutput.substring(sttyOutput.indexOf(' ') + 1)))
        : UNLIMITED_WIDTH;
  }
}
