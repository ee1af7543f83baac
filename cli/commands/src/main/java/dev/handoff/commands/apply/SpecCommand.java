package dev.handoff.commands.apply;

import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.text.PlainText;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Implements {@code handoff spec}, which prints the original text of the cluster's current spec.
 */
@Command(
    name = "spec",
    description = {
      "Print the live spec of a cluster, and who applied it.",
      "The command prints the applied file to standard output, byte for byte, and the name"
          + " of the user who applied it to standard error. Users with read-only (viewer) access"
          + " can run this command, so they can also read any comments in the file.",
      "If the original file is not stored, the command prints no spec and exits with 1."
    },
    footer = "handoff spec > live.yaml")
public final class SpecCommand extends BaseCommand {

  private static final int MAX_LINE_LENGTH = 500;

  @Mixin private final TargetOptions connection;

  public SpecCommand(TargetOptions connection) {
    this.connection = connection;
  }

  @Override
  public Integer call()
      throws NoControllerException, InvalidInputException, ClusterClientException {
    try (ClusterClient cluster = connection.open()) {
      ClusterRecord record = cluster.record();
      Optional<String> text = cluster.specText().filter(record::isAppliedFrom);
      LastApply.find(cluster)
          .ifPresent(last -> err().println(PlainText.line(last.describe(), MAX_LINE_LENGTH)));
      if (text.isEmpty()) {
        err()
            .println(
                "the file of the live spec of cluster "
                    + record.spec().cluster()
                    + " is not stored: an apply is under way or was interrupted,"
                    + " or the spec did not come from a file. Try again; if that does not help, run 'handoff apply FILE', which stores it");
        return ExitCode.FAILED;
      }
      out().print(text.get());
      out().flush();
    }
    return ExitCode.DONE;
  }
}
