package dev.handoff.commands.completion;

import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the shell completion script. */
@Command(
    name = "completion",
    description = {
      "Print the completion script for bash and zsh.",
      "To use it in the current shell, run 'source <(handoff completion)'."
    },
    footer = "handoff completion > ~/.local/share/bash-completion/completions/handoff")
public final class CompletionCommand extends BaseCommand {

  @Option(
      names = "--names",
      description =
          "Print the group or node names that can follow the words. The script uses this"
              + " option.")
  private boolean printNames;

  @Parameters(paramLabel = "WORD", description = "With --names: the words typed so far, after --.")
  private List<String> typedWords = new ArrayList<>();

  private final Map<String, String> environment;

  public CompletionCommand(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Integer call() {
    CommandSpec root = command.root();
    if (printNames) {
      NameCompletion.suggestNames(typedWords, root, environment).forEach(out()::println);
    } else {
      out().print(AutoComplete.bash(root.name(), root.commandLine()));
      out().print(NameCompletion.buildScript(root));
    }
    out().flush();
    return ExitCode.DONE;
  }
}
