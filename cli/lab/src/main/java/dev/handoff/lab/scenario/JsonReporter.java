package dev.handoff.lab.scenario;

import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.json.JsonBuilder;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.text.JsonLine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports a lab run as one JSON object per line. Each object has the fields {@code at} and {@code
 * event}.
 */
public final class JsonReporter implements LabReporter {

  private static final int MILLIS_PER_SECOND = 1_000;

  private final Consumer<String> out;
  private final Consumer<String> errors;
  private boolean hasEnded;

  /**
   * Creates a reporter.
   *
   * @param out receives each line, without a newline
   * @param errors receives the lab's own errors
   */
  public JsonReporter(Consumer<String> out, Consumer<String> errors) {
    this.out = out;
    this.errors = errors;
  }

  @Override
  public void onLabStart(ClusterSpec spec, Map<String, String> urls, List<String> notes) {
    notes.forEach(errors);
  }

  @Override
  public void onEvent(JournalEntry entry) {
    JsonBuilder line = addEventFields(entry.details(), JsonLine.of(entry));
    if (line != null) {
      write(line);
    }
  }

  /**
   * Returns the line with the event's fields added, or null if this kind of event is not reported.
   */
  private static @Nullable JsonBuilder addEventFields(ClusterEvent event, JsonBuilder line) {
    return switch (event) {
      case ClusterEvent.OwnerChanged details ->
          line.with("group", details.group())
              .with("from", details.from())
              .with("to", details.to())
              .with("epoch", details.epoch())
              .with("cause", details.cause().describe())
              .with("detect-ms", details.detect().toMillis())
              .with("move-ms", details.move().toMillis())
              .with("serve-ms", details.serve().toMillis());
      case ClusterEvent.ResourceFailed details ->
          line.with("resource", details.resource())
              .with("node", details.node())
              .with("fail-count", details.failCount())
              .with("threshold", details.threshold())
              .withOptional("on-fail", details.onFail())
              .with("detail", details.detail());
      case ClusterEvent.NodeUnreachable details ->
          line.with("node", details.node())
              .with("unreachable-ms", details.unreachableFor().toMillis());
      case ClusterEvent.NodeReturned details -> line.with("node", details.node());
      case ClusterEvent.Held details ->
          line.with("group", details.group()).with("reason", details.hold().describe());
      case ClusterEvent.ClusterDestroyed details ->
          line.with("disposal", details.deletionPolicy().describe());
      case ClusterEvent.SpecApplied _,
          ClusterEvent.OperatorActed _,
          ClusterEvent.ProbeChanged _,
          ClusterEvent.RetryBegun _,
          ClusterEvent.NodePoweredOff _,
          ClusterEvent.OutageEnded _,
          ClusterEvent.UnknownTimeEnded _,
          ClusterEvent.PrimaryChanged _,
          ClusterEvent.NodeShutDown _,
          ClusterEvent.HandoverBegun _,
          ClusterEvent.GroupStopped _,
          ClusterEvent.GroupPartiallyActive _,
          ClusterEvent.StartFailed _,
          ClusterEvent.AddressMoveRefused _,
          ClusterEvent.DriftFound _,
          ClusterEvent.ResourceRecovered _,
          ClusterEvent.ResourceKilled _,
          ClusterEvent.WarningRaised _,
          ClusterEvent.WarningCleared _,
          ClusterEvent.UnknownEvent _,
          ClusterEvent.FallbackBegun _,
          ClusterEvent.FallbackEnded _,
          ClusterEvent.MemberChanged _,
          ClusterEvent.ConstraintExpiring _,
          ClusterEvent.HoldEnded _ ->
          null;
    };
  }

  @Override
  public void onAlert(Alert alert) {
    write(JsonLine.now("alert").with("id", alert.id()).with("subject", alert.subject()));
  }

  @Override
  public void onError(String message) {
    errors.accept(message);
  }

  @Override
  public void onStepStart(Scenario.NumberedStep step) {}

  @Override
  public void onStepEnd(Scenario.NumberedStep step, boolean ok, String detail, Duration took) {
    String description = step.step().describe();
    String summary = detail.isEmpty() ? description : description + ": " + detail;
    write(
        JsonLine.now("step")
            .with("index", step.index())
            .with("ok", ok)
            .with("detail", ok ? summary : step.location() + ": " + summary));
  }

  @Override
  public void onOutput(Scenario.NumberedStep step, List<String> lines) {
    write(
        JsonLine.now("shown")
            .with("index", step.index())
            .with("title", step.step().describe())
            .with("lines", lines));
  }

  @Override
  public void onOutageMeasured(String address, Duration longest) {
    write(
        JsonLine.now("gap")
            .with("address", address)
            .with("seconds", (double) longest.toMillis() / MILLIS_PER_SECOND));
  }

  @Override
  public synchronized void onScenarioEnd(Scenario scenario, boolean ok, Duration took) {
    write(JsonLine.now("result").with("ok", ok));
    hasEnded = true;
  }

  /**
   * Writes one line, unless the scenario has ended. The method is synchronized, so that lines from
   * different threads do not interleave.
   */
  private synchronized void write(JsonBuilder line) {
    // Drop events after the scenario has ended, because scripts read the result from the last line.
    // The cluster keeps producing events until it is shut down.
    if (!hasEnded) {
      out.accept(line.toString());
    }
  }
}
