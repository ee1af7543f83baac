package dev.handoff.commands.drill;

import dev.handoff.commands.change.TrackedChange;
import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.commands.drill.Drill.Exercise;
import dev.handoff.controller.port.Time;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.text.TimeText;
import dev.handoff.lab.net.OutageLog;
import dev.handoff.lab.net.SteadyCaller;
import dev.handoff.lab.net.UrlCall;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.operator.OperatorVerbs;
import dev.handoff.ui.report.HandoverReport;
import dev.handoff.ui.report.ReportPage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a failover drill and reports the downtime. */
@Command(
    name = "drill",
    description = {
      "Move a group as a test, and measure the downtime.",
      "The drill moves the group in the same way as 'handoff move', but the move expires"
          + " after 10 minutes. The drill does not start if any node is unreachable, if no"
          + " other node can run the group, or while a manual move of the group is in force.",
      "The exit code is 1 if the drill does not start, a move fails or is rolled back, or the"
          + " URL does not answer at the end."
    },
    footer = "handoff drill web --url http://203.0.113.10/ --back")
public final class DrillCommand extends BaseCommand {

  /**
   * The time for which the URL must respond without interruption before the service counts as
   * available.
   */
  private static final Duration MIN_STEADY_TIME = Duration.ofSeconds(1);

  /** The maximum time to wait after a move until the URL responds without interruption again. */
  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  @Parameters(index = "0", paramLabel = "GROUP", description = "A group, or one of its resources.")
  private String group = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NODE",
      description = "The target node. Default: the best other node.")
  private @Nullable String node;

  @Option(
      names = "--url",
      paramLabel = "URL",
      description =
          "Request this URL throughout the drill, with a new connection each time. Default"
              + " in a lab: the address of the group.")
  private @Nullable URI url;

  @Option(
      names = "--back",
      description = "Move the group back afterwards, and remove the drill's move.")
  private boolean back;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = OperatorVerbs.DurationWithUnit.class,
      description =
          "The timeout for each move, including the time in which the new node must prove"
              + " healthy. Maximum: 10m. Default: 2m.")
  private Duration timeout = Duration.ofMinutes(2);

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Write an HTML report to this file.")
  private @Nullable Path output;

  @Mixin private final TargetOptions connection;

  private final Time time;

  /** Creates the command, which waits by the given clock. */
  public DrillCommand(TargetOptions connection, Time time) {
    this.connection = connection;
    this.time = time;
  }

  @Override
  public Integer call() throws NoControllerException, InvalidInputException {
    if (url != null && !String.valueOf(url.getScheme()).matches("https?")) {
      throw new InvalidInputException("--url " + url + ": it must begin with http:// or https://");
    }
    if (timeout.compareTo(Drill.MOVE_DURATION) > 0) {
      throw new InvalidInputException(
          "--timeout: at most 10m, because the drill's move expires then");
    }
    if (output != null && !isWritable(output.toAbsolutePath())) {
      throw new InvalidInputException(
          output + ": it cannot be written; no drill, and nothing was changed");
    }
    try (ClusterClient client = connection.openToChange()) {
      return new TrackedChange(client, time, command.commandLine(), new DrillAdvice())
          .run(this::checkAndRun);
    }
  }

  private int checkAndRun(ClusterClient client)
      throws ClusterClientException, InvalidInputException {
    Drill drill = new Drill(client, time, err()::println);
    Exercise exercise = drill.prepare(group, node);
    print(
        "checked  %s is served by %s; %s can take over; %d nodes are online"
            .formatted(exercise.group(), exercise.from(), exercise.to(), exercise.onlineNodes()));
    URI calledUrl = url == null ? exercise.url() : url;
    try {
      if (calledUrl == null) {
        print("client   none; use --url URL to measure the downtime");
        runDrill(client, drill, exercise, null);
      } else {
        try (SteadyCaller caller = SteadyCaller.start(new UrlCall(calledUrl))) {
          runDrill(client, drill, exercise, requireSteadyResponses(caller.outageLog(), calledUrl));
        }
      }
    } catch (ClusterClientException e) {
      String node = e.isRefused() ? drill.findRemainingMove(exercise).orElse(null) : null;
      throw node == null
          ? e
          : new ClusterClientException(
              e.getMessage() + "\n" + DrillAdvice.describeRemainingMove(exercise.group(), node),
              e.kind());
    }
    return ExitCode.DONE;
  }

  /** What a drill says if it ends early. It sends moves to a named node, and then a clear. */
  private record DrillAdvice() implements TrackedChange.Advice {
    @Override
    public String afterLostReply(OperatorCommand request) {
      String lifetime =
          request instanceof OperatorCommand.Move
              ? ", and nothing clears its move, which expires after 10 minutes"
              : "";
      return "The drill has ended%s. To finish the interrupted step, run: handoff %s"
          .formatted(lifetime, request.describe());
    }

    @Override
    public String afterAcceptance(OperatorCommand request) {
      return request instanceof OperatorCommand.Move move
          ? describeRemainingMove(move.group(), String.valueOf(move.node()))
          : "the group is back, and the drill has left nothing to undo";
    }

    static String describeRemainingMove(String group, String node) {
      return "the drill has ended after moving %1$s to %2$s, and does not move it again. That move is in force for 10 minutes. To end it earlier, run: handoff clear %1$s %2$s"
          .formatted(group, node);
    }
  }

  /**
   * Returns whether the report file can be created or overwritten, so that a bad path is rejected
   * before the group moves.
   */
  private static boolean isWritable(Path file) {
    return Files.exists(file)
        ? Files.isWritable(file) && !Files.isDirectory(file)
        : Files.isWritable(file.getParent());
  }

  /**
   * Waits until the URL responds without interruption, and returns the given log. Throws on a
   * timeout, because the downtime of a move cannot be measured if the URL is already failing.
   */
  private OutageLog requireSteadyResponses(OutageLog outages, URI calledUrl)
      throws ClusterClientException {
    if (!awaitSteadyResponses(outages, MIN_STEADY_TIME.multipliedBy(5))) {
      throw new ClusterClientException(
          "no drill, and nothing was changed: " + calledUrl + " does not answer steadily", true);
    }
    return outages;
  }

  private boolean awaitSteadyResponses(OutageLog outages, Duration timeout) {
    long deadlineNanos = time.nanos() + timeout.toNanos();
    while (outages.steadyFor(time.nanos()).compareTo(MIN_STEADY_TIME) < 0) {
      if (time.nanos() > deadlineNanos) {
        return false;
      }
      time.pause(POLL_INTERVAL);
    }
    return true;
  }

  private void runDrill(
      ClusterClient client, Drill drill, Exercise exercise, @Nullable OutageLog outages)
      throws ClusterClientException, InvalidInputException {
    OutageLog outageLog = outages == null ? new OutageLog(time.nanos()) : outages;
    outageLog.startMeasurement(time.nanos());
    ClusterEvent.OwnerChanged firstMove = drill.move(exercise, timeout);
    boolean served = reportMove(firstMove, outages);
    if (back) {
      outageLog.startMeasurement(time.nanos());
      served &= reportMove(drill.moveBack(exercise, firstMove, timeout), outages);
    }
    if (output != null) {
      writeHtmlReport(HandoverReport.of(client, exercise.group(), firstMove.epoch()), output);
    }
    if (!served) {
      throw new ClusterClientException(
          "a client of "
              + exercise.group()
              + " was not served steadily again; see 'handoff status'",
          true);
    }
    print(
        back
            ? "done     %s is on %s again".formatted(exercise.group(), exercise.from())
            : "done     %s stays on %s for 10 minutes; then, or after 'handoff clear %s %s', the spec alone decides"
                .formatted(exercise.group(), exercise.to(), exercise.group(), exercise.to()));
  }

  /**
   * Prints the duration of a move, waits until the URL responds steadily again, and prints the
   * longest downtime. Returns true if the URL has recovered, or if the drill has no URL.
   */
  private boolean reportMove(ClusterEvent.OwnerChanged ownerChange, @Nullable OutageLog outages) {
    print(
        "moved    %s -> %s; its addresses arrived after %s, it served after %s"
            .formatted(
                ownerChange.from(),
                ownerChange.to(),
                TimeText.formatDuration(ownerChange.move()),
                TimeText.formatDuration(ownerChange.serve())));
    if (outages == null) {
      return true;
    }
    boolean served = awaitSteadyResponses(outages, RECOVERY_TIMEOUT);
    print(
        "client   waited %s at most"
            .formatted(TimeText.formatDuration(outages.largestGap(time.nanos()))));
    return served;
  }

  private void writeHtmlReport(HandoverReport report, Path file) throws InvalidInputException {
    try {
      Files.writeString(file, ReportPage.renderHtml(report));
      print("report   %s".formatted(file));
    } catch (IOException e) {
      throw new InvalidInputException(file + ": it cannot be written: " + e);
    }
  }

  private void print(String line) {
    out().println(line);
    out().flush();
  }
}
