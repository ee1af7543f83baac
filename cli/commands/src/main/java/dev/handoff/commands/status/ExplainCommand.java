package dev.handoff.commands.status;

import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.TerminalOptions;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.ExplanationText;
import dev.handoff.ui.text.JsonLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Explains a group's placement. */
@Command(
    name = "explain",
    description = {
      "Explain why a group runs where it does.",
      "The command also shows why the other nodes were not chosen, and what would move"
          + " the group."
    },
    footer = "handoff explain web")
public final class ExplainCommand extends BaseCommand {

  @Parameters(paramLabel = "GROUP", description = "A group, or one of its resources.")
  private String group = "";

  @Option(
      names = "--scores",
      description = "Also print the placement score of each node, and how it was calculated.")
  private boolean scores;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Mixin private final TargetOptions connection;

  @Mixin private final TerminalOptions terminal;

  public ExplainCommand(TargetOptions connection, TerminalOptions terminal) {
    this.connection = connection;
    this.terminal = terminal;
  }

  @Override
  public Integer call()
      throws NoControllerException, ClusterClientException, InvalidInputException {
    PlacementExplanation explanation;
    try (ClusterClient controller = connection.open()) {
      explanation = controller.explain(group);
    }
    if (json) {
      out().println(JsonLine.now("explanation").withMembersOf(explanation));
    } else {
      ExplanationText.renderLines(explanation, terminal.columns(), terminal.colors())
          .forEach(out()::println);
      if (scores) {
        ExplanationText.renderScores(explanation, terminal.columns(), terminal.colors())
            .forEach(out()::println);
      }
    }
    return ExitCode.DONE;
  }
}
