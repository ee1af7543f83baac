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

/** Prints the text that the live spec was applied from. */
@Command(
    name = "spec",
    description = {
      "Print the live spec of a cluster, and who applied it.",
      "The output is the file that was applied, byte for byte. Who applied it goes to standard error."
          + " Viewers can run this command, so they can read the file's comments.",
      "If that file is not stored, the command prints no other, and exits with 1."
    },
    footer = "handoff spec > live.yaml")
public final class SpecCommand extends BaseCommand {

  private static final int MAX_LINE = 500;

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
      LastApply.of(cluster)
          .ifPresent(last -> err().println(PlainText.line(last.describe(), MAX_LINE)));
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
