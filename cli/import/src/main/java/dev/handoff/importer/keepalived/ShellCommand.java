package dev.handoff.importer.keepalived;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command found in the text of a shell script.
 *
 * @param words the program and its arguments, without redirections. A word whose value is known
 *     only at run time contains {@code $}.
 * @param writesFile whether the command's output goes to a file other than a log
 */
record ShellCommand(String file, int line, List<String> words, boolean writesFile) {
  /** The dummy program name that marks the remainder of a script that could not be parsed. */
  static final String UNREADABLE = "the script from here on";

  ShellCommand {
    words = List.copyOf(words);
  }

  /** Returns the program without its directory. */
  String program() {
    return baseName(words.getFirst());
  }

  static String baseName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /**
   * Returns whether the program is given by a path outside the system directories, such as {@code
   * /usr/bin}.
   */
  boolean isCustomProgram() {
    return words.getFirst().matches("(?s)(?!/(usr/)?s?bin/|/etc/init.d/)\\S*/.*");
  }

  /** Returns whether this is a dummy command that marks script text that could not be parsed. */
  boolean isUnreadable() {
    return words.getFirst().equals(UNREADABLE);
  }

  /** Returns an option's values, given as {@code --name a b} or {@code --name=a}. */
  List<String> optionValues(String option) {
    return words.stream()
        .flatMap(word -> Stream.of(word.split(word.startsWith("--") ? "=" : " +", -1)))
        .dropWhile(word -> !word.equals(option))
        .skip(1)
        .takeWhile(word -> !word.startsWith("-"))
        .toList();
  }

  /**
   * Returns the first value of an option, or an empty string if the option is absent or has no
   * value.
   */
  String optionValue(String option) {
    return optionValues(option).stream().findFirst().orElse("");
  }

  /** Returns the program and its subcommands. Omits other arguments, which may be secret. */
  String summary() {
    return Stream.concat(
            Stream.of(program()),
            words.stream().skip(1).limit(3).takeWhile(word -> word.matches("ec2|[a-z][a-z.-]*")))
        .collect(Collectors.joining(" "));
  }
}
