package dev.handoff.events.text;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Adds connection options to the commands that a text suggests. The controller writes most of these
 * texts, and does not know how the operator has selected the cluster. Without the options, a pasted
 * command could act on another cluster.
 *
 * @param options the value of each option by its name, such as {@code --stack}
 */
public record SuggestedCommands(Map<String, String> options) {

  /** The subcommands that have connection options. */
  public static final List<String> SUBCOMMANDS =
      List.of(
          "apply",
          "ban",
          "cleanup",
          "clear",
          "dashboard",
          "destroy",
          "doctor",
          "drill",
          "explain",
          "failcount",
          "history",
          "maintenance",
          "move",
          "online",
          "report",
          "spec",
          "standby",
          "status");

  /** Matches one argument. The word "and" is none, because it joins two suggested commands. */
  private static final String ARGUMENT = " (?!and(?![\\w.-]))[\\w./:@=+-]+(?:,[\\w./:@=+-]+)*";

  /**
   * Matches a suggested command up to its last argument. A command with a quoted value does not
   * match, because only one that has its options already contains such a value.
   */
  public static final Pattern COMMAND =
      Pattern.compile(
          "(?<![\\w./-])handoff (?:%s)\\b(?:%s)*+(?! ')"
              .formatted(String.join("|", SUBCOMMANDS), ARGUMENT));

  public SuggestedCommands {
    options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
  }

  /** Returns the options for a text about one of several clusters. */
  public static SuggestedCommands ofCluster(String cluster) {
    return new SuggestedCommands(Map.of("--cluster", cluster));
  }

  /** Returns the text in which each suggested command also has the options that it lacked. */
  public String complete(String text) {
    return COMMAND
        .matcher(text)
        .replaceAll(match ->
            Matcher.quoteReplacement(match.group() + formatOptionsMissingIn(match.group())));
  }

  /**
   * Returns a note that names the options, or empty if there are none. It is for a live screen,
   * which has no room to add them to each command.
   */
  public Optional<String> formatNote() {
    String note = "note: the suggested commands also need" + formatOptionsMissingIn("");
    return options.isEmpty() ? Optional.empty() : Optional.of(note);
  }

  private String formatOptionsMissingIn(String command) {
    return options.entrySet().stream()
        .filter(option -> !command.contains(" " + option.getKey() + " "))
        .map(option -> " " + option.getKey() + " " + quoteForShell(option.getValue()))
        .collect(Collectors.joining());
  }

  /** Returns the word in a form that a POSIX shell reads as one argument. */
  public static String quoteForShell(String word) {
    return word.matches("[\\w./:@=+,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
