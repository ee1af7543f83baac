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

/** Writes one JSON object per line, each with {@code at} and {@code event}. */
public final class JsonReporter implements LabReporter {

  private static final int MILLIS_OF_SECOND = 1_000;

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
    JsonBuilder line = of(entry.details(), JsonLine.of(entry));
    if (line != null) {
      write(line);
    }
  }

  private static @Nullable JsonBuilder of(ClusterEvent event, JsonBuilder line) {
    return switch (event) {
      case ClusterEvent.OwnerChanged h ->
          line.with("group", h.group())
              .with("from", h.from())
              .with("to", h.to())
              .with("epoch", h.epoch())
              .with("cause", h.cause().describe())
              .with("detect-ms", h.detect().toMillis())
              .with("move-ms", h.move().toMillis())
              .with("serve-ms", h.serve().toMillis());
      case ClusterEvent.ResourceFailed h ->
          line.with("resource", h.resource())
              .with("node", h.node())
              .with("fail-count", h.failCount())
              .with("threshold", h.threshold())
              .withOptional("on-fail", h.onFail())
              .with("detail", h.detail());
      case ClusterEvent.NodeUnreachable h ->
          line.with("node", h.node()).with("unreachable-ms", h.unreachableFor().toMillis());
      case ClusterEvent.NodeReturned h -> line.with("node", h.node());
      case ClusterEvent.Held h -> line.with("group", h.group()).with("reason", h.hold().describe());
      case ClusterEvent.ClusterDestroyed h -> line.with("disposal", h.deletionPolicy().describe());
      case ClusterEvent.SpecApplied _,
          ClusterEvent.OperatorActed _,
          ClusterEvent.ProbeChanged _,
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
  public void onError(String what) {
    errors.accept(what);
  }

  @Override
  public void onStepStart(Scenario.Placed step) {}

  @Override
  public void onStepEnd(Scenario.Placed step, boolean ok, String detail, Duration took) {
    String description = step.step().describe();
    String seen = detail.isEmpty() ? description : description + ": " + detail;
    write(
        JsonLine.now("step")
            .with("index", step.index())
            .with("ok", ok)
            .with("detail", ok ? seen : step.place() + ": " + seen));
  }

  @Override
  public void onOutput(Scenario.Placed step, List<String> lines) {
    write(
        JsonLine.now("shown")
            .with("index", step.index())
            .with("title", step.step().describe())
            .with("lines", lines));
  }

  @Override
  public void gap(String address, Duration longest) {
    write(
        JsonLine.now("gap")
            .with("address", address)
            .with("seconds", (double) longest.toMillis() / MILLIS_OF_SECOND));
  }

  @Override
  public synchronized void onScenarioEnd(Scenario scenario, boolean ok, Duration took) {
    write(JsonLine.now("result").with("ok", ok));
    hasEnded = true;
  }

  /** Keeps the lines of different threads apart. */
  private synchronized void write(JsonBuilder line) {
    // A script reads the result from the last line, and the cluster runs on until it is shut down.
    if (!hasEnded) {
      out.accept(line.toString());
    }
  }
}
