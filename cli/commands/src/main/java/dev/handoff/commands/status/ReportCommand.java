package dev.handoff.commands.status;

import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.config.Suggestion;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.report.AvailabilityPage;
import dev.handoff.ui.report.AvailabilityReport;
import dev.handoff.ui.report.AvailabilityText;
import dev.handoff.ui.report.HandoverReport;
import dev.handoff.ui.report.ReportPage;
import dev.handoff.ui.status.ClusterView.GroupView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a post-mortem report of a handover, or the availability of the groups in a period. */
@Command(
    name = "report",
    description = {
      "Write a report of a failover, or of availability.",
      "The report is one HTML file. By default it covers the last failover, with the cause, a"
          + " timeline, the state of each node and the alerts. With --since, it shows how long each"
          + " group was served and down, and lists the outages."
    },
    footer = {"handoff report web --output failover.html", "handoff report --since 30d"})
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
      names = "--since",
      paramLabel = "WHEN",
      description =
          "Report the availability from this point in time until now. " + SinceOption.SYNTAX)
  private @Nullable String since;

  @Option(
      names = "--json",
      description = "With --since, print one JSON object per group instead of writing HTML.")
  private boolean json;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description =
          "The file to write, or - for standard output. Default: a generated name in the"
              + " current directory, or standard output with --json.")
  private @Nullable String output;

  @Mixin private final TargetOptions connection;

  private final Time time;

  public ReportCommand(TargetOptions connection, Time time) {
    this.connection = connection;
    this.time = time;
  }

  @Override
  public Integer call()
      throws NoControllerException, InvalidInputException, ClusterClientException {
    if (since == null) {
      reportHandover();
    } else {
      reportAvailability(since);
    }
    return ExitCode.DONE;
  }

  private void reportHandover()
      throws NoControllerException, InvalidInputException, ClusterClientException {
    if (json) {
      throw new InvalidInputException(
          "--json needs --since; for the entries of a failover, run 'handoff history --json'");
    }
    HandoverReport report;
    try (ClusterClient client = connection.open()) {
      report = HandoverReport.of(client, group, epoch);
    }
    String file = output == null ? report.fileName() : output;
    write(ReportPage.renderHtml(report), file);
    if (!STANDARD_OUTPUT.equals(file)) {
      out().println(file + ": " + report.handover().describe());
    }
  }

  private void reportAvailability(String sinceText)
      throws NoControllerException, InvalidInputException, ClusterClientException {
    if (epoch != null) {
      throw new InvalidInputException(
          "--epoch selects one failover and --since a period; give only one of them");
    }
    Instant now = time.now().truncatedTo(ChronoUnit.MILLIS);
    Instant start = SinceOption.parse(sinceText, now);
    if (!start.isBefore(now)) {
      throw new InvalidInputException("--since " + sinceText + ": that is not in the past");
    }
    try (ClusterClient client = connection.open()) {
      ClusterRecord record = client.record();
      String groupName = group == null ? null : resolveGroupName(record.spec(), group);
      for (GroupView each : client.status().groups()) {
        record = Interruptions.withUnnoticedSilence(record, each.name(), each.availability());
      }
      var report =
          AvailabilityReport.of(record, client.readInterruptions(record, start), start, now);
      writeAvailability(
          groupName == null ? report : report.withOnlyGroup(groupName), client.describeLocation());
    }
  }

  private static String resolveGroupName(ClusterSpec spec, String name)
      throws InvalidInputException {
    return spec.groupOf(name)
        .orElseThrow(() -> new InvalidInputException(Suggestion.describeUnknownGroup(spec, name)))
        .name();
  }

  private void writeAvailability(AvailabilityReport report, String location)
      throws InvalidInputException {
    String file = output != null ? output : json ? STANDARD_OUTPUT : report.fileName();
    write(
        json
            ? AvailabilityText.renderJson(report).stream()
                .map(line -> line + "\n")
                .collect(Collectors.joining())
            : AvailabilityPage.renderHtml(report, location),
        file);
    List<String> headlines = AvailabilityText.renderLines(report);
    if (!STANDARD_OUTPUT.equals(file)) {
      headlines.forEach(out()::println);
      out().println("The report is in " + file);
    } else if (!json) {
      headlines.forEach(err()::println);
    }
  }

  private void write(String text, String file) throws InvalidInputException {
    if (STANDARD_OUTPUT.equals(file)) {
      out().print(text);
      out().flush();
      return;
    }
    try {
      Files.writeString(Path.of(file), text);
    } catch (IOException | InvalidPathException e) {
      throw new InvalidInputException(file + ": it cannot be written: " + e);
    }
  }
}
