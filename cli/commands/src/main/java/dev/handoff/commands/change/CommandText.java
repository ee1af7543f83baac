package dev.handoff.commands.change;

import dev.handoff.events.text.SuggestedCommands;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Writes the running command as a line that the operator can paste into the shell.
 *
 * @param running the subcommand that is running
 */
public record CommandText(CommandLine running) {

  /** Returns the running command, with further arguments after its own. */
  public String repeat(String... furtherArguments) {
    Stream<String> arguments =
        running.getParseResult().matchedPositionalsSet().stream()
            .flatMap(parameter -> parameter.originalStringValues().stream());
    return join(
        Stream.of(
            Stream.of(running.getCommandName()),
            arguments,
            Stream.of(furtherArguments),
            givenOptions()));
  }

  private Stream<String> givenOptions() {
    return running.getParseResult().matchedOptionsSet().stream()
        .flatMap(option -> {
          List<String> values =
              option.arity().max() == 0 ? List.of() : option.originalStringValues();
          return Stream.concat(Stream.of(option.longestName()), values.stream());
        });
  }

  private static String join(Stream<Stream<String>> words) {
    return words
        .flatMap(each -> each)
        .map(SuggestedCommands::quoteForShell)
        .collect(Collectors.joining(" ", "handoff ", ""));
  }
}
