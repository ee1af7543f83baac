package dev.handoff.ui.text;

import java.io.Console;
import java.util.Map;

/**
 * Colors text for a terminal with ANSI escape codes.
 *
 * @param isOn whether colors are enabled. If not, text is returned unchanged
 */
public record AnsiColors(boolean isOn) {

  /** When to use colors. */
  public enum When {
    AUTO,
    ALWAYS,
    NEVER
  }

  /** Enables colors if input and output are both a terminal and the environment allows them. */
  public static AnsiColors ofEnvironment() {
    return of(When.AUTO, System.getenv(), isTerminal());
  }

  /**
   * Returns an instance with colors enabled or disabled, according to the color setting and the
   * terminal.
   *
   * @param environment the environment variables. With {@code AUTO}, a non-empty {@code NO_COLOR}
   *     or {@code TERM=dumb} disables colors
   */
  public static AnsiColors of(When when, Map<String, String> environment, boolean terminal) {
    return new AnsiColors(
        switch (when) {
          case ALWAYS -> true;
          case NEVER -> false;
          case AUTO ->
              terminal
                  && environment.getOrDefault("NO_COLOR", "").isEmpty()
                  && !"dumb".equals(environment.get("TERM"));
        });
  }

  /** Returns whether input and output are both a terminal. */
  @SuppressWarnings("SystemConsoleNull") // NullAway requires the null check.
  public static boolean isTerminal() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  public String bold(String text) {
    return colorize("1", text);
  }

  public String dim(String text) {
    return colorize("2", text);
  }

  public String red(String text) {
    return colorize("31", text);
  }

  public String green(String text) {
    return colorize("32", text);
  }

  public String yellow(String text) {
    return colorize("33", text);
  }

  private String colorize(String code, String text) {
    return isOn ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
  }
}
