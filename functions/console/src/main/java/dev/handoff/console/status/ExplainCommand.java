package dev.handoff.console.status;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.cli.ExitCode;
import dev.handoff.cli.InvalidInput;
import dev.handoff.cli.TerminalOptions;
import dev.handoff.cli.text.Timestamps;
import dev.handoff.console.connection.TargetOptions;
import dev.handoff.console.connection.TargetOptions.NoController;
import dev.handoff.controller.explain.Answer;
import dev.handoff.events.json.Json;
import dev.handoff.status.ExplanationText;
import dev.handoff.status.client.ClusterClient;
import dev.handoff.status.client.ClusterClientException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Explains a group's placement. */
@Command(
    name = "explain",
    description = {
      "Explain why a group runs where it does.",
      "The command also shows why the other nodes were not chosen, and what would move"
          + " the group."
    },
    footer = "handoff explain web")
public final class ExplainCommand implements Callable<Integer> {

  @Parameters(paramLabel = "GROUP", description = "A group, or one of its resources.")
  private String group = "";

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Mixin private final TargetOptions connection;

  @Mixin private final TerminalOptions terminal;

  @Spec private CommandSpec command = CommandSpec.create();

  public ExplainCommand(TargetOptions connection, TerminalOptions terminal) {
    this.connection = connection;
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws NoController, ClusterClientException, InvalidInput {
    Answer answer;
    try (ClusterClient controller = connection.open()) {
      answer = controller.explain(group);
    }
    PrintWriter out = command.commandLine().getOut();
    if (json) {
      JsonObject line = new JsonObject();
      line.addProperty("at", Timestamps.iso(Instant.now()));
      line.addProperty("event", "explanation");
      JsonParser.parseString(Json.write(answer))
          .getAsJsonObject()
          .entrySet()
          .forEach(member -> line.add(member.getKey(), member.getValue()));
      out.println(line);
    } else {
      ExplanationText.lines(answer, terminal.columns(), terminal.colors()).forEach(out::println);
    }
    return ExitCode.DONE;
  }
}
