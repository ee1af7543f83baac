package dev.handoff.commands.change;

import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.ui.text.SuggestedCommands;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Writes command lines that the operator can paste into the shell. They reach the same target as
 * the running command, because they keep its connection options.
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
            givenOptions(_ -> true)));
  }

  /**
   * Returns another command for the same target.
   *
   * @param words the command and its arguments, such as {@code clear web}
   */
  public String forSameTarget(String words) {
    return join(Stream.of(Stream.of(words.split(" ", -1)), givenOptions(this::isConnectionOption)));
  }

  private boolean isConnectionOption(OptionSpec option) {
    return running.getCommandSpec().mixins().values().stream()
        .filter(mixin -> mixin.userObject() instanceof TargetOptions)
        .anyMatch(mixin -> mixin.findOption(option.longestName()) != null);
  }

  private Stream<String> givenOptions(Predicate<OptionSpec> isWanted) {
    return running.getParseResult().matchedOptionsSet().stream()
        .filter(isWanted)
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
