package dev.handoff.importer.keepalived;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what a check refers to, in its command line and in the scripts that it starts.
 *
 * @param scannedCommands the commands of the command line and of its scripts
 */
record CheckWords(List<String> commandLine, List<ShellCommand> scannedCommands) {

  private static final Pattern URL = Pattern.compile("https?://\\S*");

  /** The paths at which Patroni answers 200 only on the primary. */
  private static final Pattern PRIMARY_URL =
      Pattern.compile(
          "https?://(127\\.0\\.0\\.1|localhost)(:\\d+)?/(primary|master|leader|read-write)\\b(?![-/]).*");

  /** Another program may take a unit's name for something else, as in {@code psql -U pgbouncer}. */
  private static final String SERVICE_LOOKUP_PROGRAMS =
      "(.*/)?(systemctl|service|pidof|pgrep|pkill|killall|ps|[ef]?grep|init\\.d/.*)";

  /** Returns whether the check contains such an IP address. */
  boolean mentionsAddress(Predicate<String> addressFilter) {
    return wordsExcludingLogMessages()
        .flatMap(word -> Stream.of(word.split("[^0-9.]+", -1), word.split("[^0-9a-fA-F:]+", -1)))
        .flatMap(Stream::of)
        .anyMatch(addressFilter);
  }

  /** Returns whether the command line names a unit, or a script looks for it or its process. */
  boolean mentionsUnit(String unit) {
    Stream<String> lookupArguments =
        scannedCommands.stream()
            .filter(command -> command.words().getFirst().matches(SERVICE_LOOKUP_PROGRAMS))
            .flatMap(command -> command.words().stream())
            .map(ShellCommand::baseName);
    return hasUnitAsArgument(unit)
        || lookupArguments.anyMatch(List.of(unit, unit + ".service")::contains);
  }

  boolean hasUnitAsArgument(String unit) {
    return commandLine.contains(unit) || commandLine.contains(unit + ".service");
  }

  /** Returns whether the check asks if its node is the primary, and requests no other URL. */
  boolean isDatabasePrimaryCheck() {
    List<String> urls =
        wordsExcludingLogMessages()
            .flatMap(word -> URL.matcher(word).results())
            .map(match -> match.group())
            .toList();
    return !urls.isEmpty() && urls.stream().allMatch(PRIMARY_URL.asMatchPredicate());
  }

  private Stream<String> wordsExcludingLogMessages() {
    return Stream.concat(
        commandLine.stream(),
        scannedCommands.stream()
            .filter(command -> !command.program().matches("echo|printf|logger"))
            .flatMap(command -> command.words().stream()));
  }
}
