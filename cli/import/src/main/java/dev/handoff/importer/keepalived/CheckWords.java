package dev.handoff.importer.keepalived;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what a check refers to, in its command line and in the scripts that it starts.
 *
 * @param scanned the commands of the command line and of its scripts
 */
record CheckWords(List<String> commandLine, List<ShellCommand> scanned) {

  private static final Pattern URL = Pattern.compile("https?://\\S*");

  /** The paths at which Patroni answers 200 only on the primary. */
  private static final Pattern PRIMARY_URL =
      Pattern.compile(
          "https?://(127\\.0\\.0\\.1|localhost)(:\\d+)?/(primary|master|leader|read-write)\\b(?![-/]).*");

  /** Another program may take a unit's name for something else, as in {@code psql -U pgbouncer}. */
  private static final String FINDS_SERVICES =
      "(.*/)?(systemctl|service|pidof|pgrep|pkill|killall|ps|[ef]?grep|init\\.d/.*)";

  /** Returns whether the check contains such an IP address. */
  boolean namesAddress(Predicate<String> address) {
    return wordsWithoutMessages()
        .flatMap(word -> Stream.of(word.split("[^0-9.]+", -1), word.split("[^0-9a-fA-F:]+", -1)))
        .flatMap(Stream::of)
        .anyMatch(address);
  }

  /** Returns whether the command line names a unit, or a script looks for it or its process. */
  boolean namesUnit(String unit) {
    Stream<String> sought =
        scanned.stream()
            .filter(command -> command.words().getFirst().matches(FINDS_SERVICES))
            .flatMap(command -> command.words().stream())
            .map(ShellCommand::program);
    return hasUnitAsArgument(unit) || sought.anyMatch(List.of(unit, unit + ".service")::contains);
  }

  boolean hasUnitAsArgument(String unit) {
    return commandLine.contains(unit) || commandLine.contains(unit + ".service");
  }

  /** Returns whether the check asks if its node is the primary, and requests no other URL. */
  boolean asksForPrimary() {
    List<String> urls =
        wordsWithoutMessages()
            .flatMap(word -> URL.matcher(word).results())
            .map(match -> match.group())
            .toList();
    return !urls.isEmpty() && urls.stream().allMatch(PRIMARY_URL.asMatchPredicate());
  }

  private Stream<String> wordsWithoutMessages() {
    return Stream.concat(
        commandLine.stream(),
        scanned.stream()
            .filter(command -> !command.program().matches("echo|printf|logger"))
            .flatMap(command -> command.words().stream()));
  }
}
