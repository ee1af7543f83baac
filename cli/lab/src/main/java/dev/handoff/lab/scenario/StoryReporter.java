package dev.handoff.lab.scenario;

import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.status.JournalMessages;
import dev.handoff.ui.text.AnsiColors;
import dev.handoff.ui.text.LineWrapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Prints a short, narrated report of a scenario that has {@code say} steps. Below the text of each
 * {@code say} step, it prints the failures, the alert that ended the incident, and how long clients
 * waited. Actions and expectations are printed only if they fail.
 */
public final class StoryReporter implements LabReporter {

  private static final int WIDTH = 80;
  private static final String INDENT = "   ";

  private final Consumer<String> out;
  private final AnsiColors colors;

  /** The lines that are buffered until the first step starts, or null once it has started. */
  private @Nullable List<String> bufferedLines = new ArrayList<>();

  /**
   * Creates a reporter.
   *
   * @param out receives each line, without a newline
   */
  public StoryReporter(Consumer<String> out, AnsiColors colors) {
    this.out = out;
    this.colors = colors;
  }

  @Override
  public synchronized void onLabStart(
      ClusterSpec spec, Map<String, String> urls, List<String> notes) {
    out.accept(
        "Cluster %s runs on this machine, with %d nodes and a simulated cloud."
            .formatted(spec.cluster(), spec.nodes().size()));
    urls.values().forEach(url -> out.accept("A client requests " + url + " 100 times a second."));
    notes.forEach(out);
  }

  @Override
  public synchronized void onStepStart(Scenario.NumberedStep step) {
    if (step.step() instanceof ScenarioStep.Say(String text)) {
      out.accept("");
      LineWrapper.wrap("", INDENT, text, WIDTH).forEach(line -> out.accept(colors.bold(line)));
    }
    // Print the buffered lines now, below the first heading. They were held back because the lab's
    // initial apply may start a group and send its alert before the first step.
    if (bufferedLines != null) {
      bufferedLines.forEach(out);
      bufferedLines = null;
    }
  }

  @Override
  public synchronized void onEvent(JournalEntry entry) {
    if (entry.details() instanceof ClusterEvent.ResourceFailed
        || entry.details() instanceof ClusterEvent.NodeUnreachable) {
      printWrapped(JournalMessages.describe(entry), line -> line);
    }
  }

  @Override
  public synchronized void onAlert(Alert alert) {
    if ("true".equals(alert.attributes().get("resolves"))
        || "owner-changed".equals(alert.attributes().get("event"))) {
      printWrapped("Mail: " + alert.subject(), colors::yellow);
    }
  }

  @Override
  public synchronized void onOutageMeasured(String address, Duration longest) {
    printWrapped("The client waited " + TimeText.formatDuration(longest) + ".", colors::green);
  }

  @Override
  public synchronized void onError(String message) {
    printWrapped("(" + message + ")", colors::dim);
  }

  @Override
  public synchronized void onStepEnd(
      Scenario.NumberedStep step, boolean ok, String detail, Duration took) {
    if (!ok) {
      printWrapped("FAILED: " + step.step().describe() + ": " + detail, colors::red);
      out.accept(INDENT + step.location());
    }
  }

  @Override
  public synchronized void onOutput(Scenario.NumberedStep step, List<String> lines) {
    lines.forEach(line -> out.accept(INDENT + line));
  }

  @Override
  public synchronized void onScenarioEnd(Scenario scenario, boolean ok, Duration took) {
    out.accept("");
    out.accept(
        (ok
                ? "Every check passed, in " + TimeText.formatDuration(took)
                : colors.red("The scenario failed"))
            + ". Add --verbose to see each step.");
  }

  private void printWrapped(String text, UnaryOperator<String> style) {
    Consumer<String> sink = bufferedLines == null ? out : bufferedLines::add;
    LineWrapper.wrap(INDENT, INDENT + "  ", text, WIDTH).stream().map(style).forEach(sink);
  }
}
