package dev.handoff.importer.keepalived;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Searches a keepalived check for the addresses, units and URLs that it mentions, both in its
 * command line and in the scripts that it runs.
 *
 * @param scannedCommands all commands found in the command line and in those scripts
 */
record CheckWords(List<String> commandLine, List<ShellCommand> scannedCommands) {

  private static final Pattern URL = Pattern.compile("https?://\\S*");

  /** The paths at which Patroni answers 200 only on the primary. */
  private static final Pattern PRIMARY_URL =
      Pattern.compile(
          "https?://(127\\.0\\.0\\.1|localhost)(:\\d+)?/(primary|master|leader|read-write)\\b(?![-/]).*");

  /**
   * Matches the programs that look up a service or process. In a script, only their arguments are
   * treated as unit names, because other programs may use the same word differently, as in {@code
   * psql -U pgbouncer}.
   */
  private static final String SERVICE_LOOKUP_PROGRAMS =
      "(.*/)?(systemctl|service|pidof|pgrep|pkill|killall|ps|[ef]?grep|init\\.d/.*)";

  /** Returns whether the check mentions an IP address that satisfies the predicate. */
  boolean mentionsAddress(Predicate<String> addressFilter) {
    return wordsExcludingLogMessages()
        .flatMap(word -> Stream.of(word.split("[^0-9.]+", -1), word.split("[^0-9a-fA-F:]+", -1)))
        .flatMap(Stream::of)
        .anyMatch(addressFilter);
  }

  /**
   * Returns whether the unit is an argument on the check's command line, or whether one of the
   * check's commands looks up the unit or its process.
   */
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

  /**
   * Returns whether the check requests a local URL that succeeds only on a database primary, such
   * as Patroni's {@code /primary}, and no other URL.
   */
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
