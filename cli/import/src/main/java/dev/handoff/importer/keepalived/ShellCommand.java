package dev.handoff.importer.keepalived;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command that a script would run.
 *
 * @param words program and arguments, without redirections; a value that is only known at run time
 *     contains {@code $}
 * @param conditional whether it depends on a condition that could not be evaluated
 * @param writesFile whether its output goes to a file that is not a log
 * @param choices the branch that it lies in, for each if or case that could not be evaluated
 */
public record ShellCommand(
    String file,
    int line,
    List<String> words,
    boolean conditional,
    boolean writesFile,
    Map<Object, Boolean> choices) {
  /** The program that stands for text that could not be parsed. Its argument says why. */
  static final String UNREADABLE = "the script from here on";

  public ShellCommand {
    words = List.copyOf(words);
    choices = Map.copyOf(choices);
  }

  /** Returns whether the two commands lie in different branches of one if or case. */
  public boolean excludes(ShellCommand other) {
    return choices.entrySet().stream()
        .anyMatch(choice ->
            !choice
                .getValue()
                .equals(other.choices.getOrDefault(choice.getKey(), choice.getValue())));
  }

  /** Returns the program without its directory. */
  public String program() {
    return program(words.getFirst());
  }

  static String program(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Returns whether this stands for text that could not be parsed. The last word says why. */
  public boolean unreadable() {
    return words.getFirst().equals(UNREADABLE);
  }

  /** Returns an option's values, given as {@code --name a b} or {@code --name=a}. */
  public List<String> values(String option) {
    return words.stream()
        .flatMap(word -> Stream.of(word.split(word.startsWith("--") ? "=" : " +", -1)))
        .dropWhile(word -> !word.equals(option))
        .skip(1)
        .takeWhile(word -> !word.startsWith("-"))
        .toList();
  }

  /** Returns the first value of an option, or "". */
  public String value(String option) {
    return values(option).stream().findFirst().orElse("");
  }

  /** Returns the program and its subcommands. Omits other arguments, which may be secret. */
  public String summary() {
    return Stream.concat(
            Stream.of(program()),
            words.stream().skip(1).limit(3).takeWhile(word -> word.matches("ec2|[a-z][a-z.-]*")))
        .collect(Collectors.joining(" "));
  }
}
