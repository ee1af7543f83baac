package dev.handoff.commands.status;

import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.report.HandoverReport;
import dev.handoff.ui.report.ReportPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a post-mortem report of a handover. */
@Command(
    name = "report",
    description = {
      "Write an HTML report of a failover.",
      "The report has the cause, a timeline, the state of each node and"
          + " the alerts. By default it covers the last failover."
    },
    footer = "handoff report web --output failover.html")
public final class ReportCommand extends BaseCommand {

  private static final String STANDARD_OUTPUT = "-";

  @Parameters(
      arity = "0..1",
      paramLabel = "GROUP",
      description = "A group, or one of its resources.")
  private @Nullable String group;

  @Option(
      names = "--epoch",
      paramLabel = "NUMBER",
      description =
          "The failover or move to report on. Find its epoch number with 'handoff history"
              + " --json'.")
  private @Nullable Long epoch;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description =
          "The file to write, or - for standard output. Default: a generated name in the"
              + " current directory.")
  private @Nullable String output;

  @Mixin private final TargetOptions connection;

  public ReportCommand(TargetOptions connection) {
    this.connection = connection;
  }

  @Override
  public Integer call()
      throws NoControllerException, InvalidInputException, ClusterClientException {
    HandoverReport report;
    try (ClusterClient client = connection.open()) {
      report = HandoverReport.of(client, group, epoch);
    }
    String html = ReportPage.renderHtml(report);
    if (STANDARD_OUTPUT.equals(output)) {
      out().print(html);
      out().flush();
      return ExitCode.DONE;
    }
    Path file = Path.of(output == null ? report.fileName() : output);
    try {
      Files.writeString(file, html);
    } catch (IOException e) {
      throw new InvalidInputException(file + ": it cannot be written: " + e);
    }
    out().println(file + ": " + report.handover().describe());
    return ExitCode.DONE;
  }
}
