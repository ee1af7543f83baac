package dev.handoff.lab.scenario;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.handoff.cli.text.Timestamps;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.Kebab;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes one JSON object per line, each with {@code at} and {@code event}. */
public final class JsonReporter implements LabReporter {

  private static final int MILLIS_OF_SECOND = 1_000;

  private final Consumer<String> out;
  private final Consumer<String> errors;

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
    JsonObject line = of(entry.happening());
    if (line != null) {
      write(entry.at(), line);
    }
  }

  private static @Nullable JsonObject of(ClusterEvent happening) {
    return switch (happening) {
      case ClusterEvent.OwnerChanged h -> {
        JsonObject line = event("owner-changed");
        line.addProperty("group", h.group());
        line.addProperty("from", h.from());
        line.addProperty("to", h.to());
        line.addProperty("epoch", h.epoch());
        line.addProperty("cause", h.cause().describe());
        line.addProperty("detect-ms", h.detect().toMillis());
        line.addProperty("move-ms", h.move().toMillis());
        line.addProperty("serve-ms", h.serve().toMillis());
        yield line;
      }
      case ClusterEvent.ResourceFailed h -> {
        JsonObject line = event("resource-failed");
        line.addProperty("resource", h.resource());
        line.addProperty("node", h.node());
        line.addProperty("fail-count", h.failCount());
        line.addProperty("threshold", h.threshold());
        if (h.onFail() != null) {
          line.addProperty("on-fail", Kebab.of(h.onFail()));
        }
        line.addProperty("detail", h.detail());
        yield line;
      }
      case ClusterEvent.NodeSilent h -> {
        JsonObject line = event("node-silent");
        line.addProperty("node", h.node());
        line.addProperty("silent-ms", h.silentFor().toMillis());
        yield line;
      }
      case ClusterEvent.NodeReturned h -> {
        JsonObject line = event("node-returned");
        line.addProperty("node", h.node());
        yield line;
      }
      case ClusterEvent.Held h -> {
        JsonObject line = event("held");
        line.addProperty("group", h.group());
        line.addProperty("reason", h.hold().describe());
        yield line;
      }
      case ClusterEvent.ClusterDestroyed h -> {
        JsonObject line = event("cluster-destroyed");
        line.addProperty("disposal", h.disposal().describe());
        yield line;
      }
      case ClusterEvent.SpecApplied _,
          ClusterEvent.OperatorActed _,
          ClusterEvent.ProbeChanged _,
          ClusterEvent.NodeLeft _,
          ClusterEvent.HandoverBegun _,
          ClusterEvent.GroupStopped _,
          ClusterEvent.GroupPartiallyActive _,
          ClusterEvent.StartFailed _,
          ClusterEvent.AddressMoveRefused _,
          ClusterEvent.DriftFound _,
          ClusterEvent.ResourceRecovered _,
          ClusterEvent.WarningRaised _,
          ClusterEvent.WarningCleared _,
          ClusterEvent.ConstraintExpiring _,
          ClusterEvent.HoldEnded _ ->
          null;
    };
  }

  @Override
  public void onAlert(Alert alert) {
    JsonObject line = event("alert");
    line.addProperty("id", alert.id());
    line.addProperty("subject", alert.subject());
    write(Instant.now(), line);
  }

  @Override
  public void onError(String what) {
    errors.accept(what);
  }

  @Override
  public void onStepStart(Scenario.Placed step) {}

  @Override
  public void onStepEnd(Scenario.Placed step, boolean ok, String detail, Duration took) {
    JsonObject line = event("step");
    line.addProperty("index", step.index());
    line.addProperty("ok", ok);
    String description = step.step().describe();
    String seen = detail.isEmpty() ? description : description + ": " + detail;
    line.addProperty("detail", ok ? seen : step.place() + ": " + seen);
    write(Instant.now(), line);
  }

  @Override
  public void onOutput(Scenario.Placed step, List<String> lines) {
    JsonObject line = event("shown");
    line.addProperty("index", step.index());
    line.addProperty("title", step.step().describe());
    JsonArray shown = new JsonArray();
    lines.forEach(shown::add);
    line.add("lines", shown);
    write(Instant.now(), line);
  }

  @Override
  public void gap(String address, Duration longest) {
    JsonObject line = event("gap");
    line.addProperty("address", address);
    line.addProperty("seconds", (double) longest.toMillis() / MILLIS_OF_SECOND);
    write(Instant.now(), line);
  }

  @Override
  public void onScenarioEnd(Scenario scenario, boolean ok, Duration took) {
    JsonObject line = event("result");
    line.addProperty("ok", ok);
    write(Instant.now(), line);
  }

  private static JsonObject event(String name) {
    JsonObject line = new JsonObject();
    line.addProperty("event", name);
    return line;
  }

  /** Writes an event with its timestamp first. */
  private synchronized void write(Instant at, JsonObject rest) {
    JsonObject line = new JsonObject();
    line.addProperty("at", Timestamps.iso(at));
    rest.entrySet().forEach(member -> line.add(member.getKey(), member.getValue()));
    out.accept(line.toString());
  }
}
