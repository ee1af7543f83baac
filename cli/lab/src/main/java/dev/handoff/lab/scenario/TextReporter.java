package dev.handoff.lab.scenario;

import dev.handoff.events.Alert;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.status.JournalMessages;
import dev.handoff.ui.text.AnsiColors;
import dev.handoff.ui.text.LineWrapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Prints a lab run as text: steps, events, durations and client outages. */
public final class TextReporter implements LabReporter {

  private static final int WIDTH = 80;
  private static final String INDENT = "     ";

  private final Consumer<String> out;
  private final AnsiColors colors;
  private final long startNanos = System.nanoTime();
  private final Map<String, Duration> longestOutages = new LinkedHashMap<>();
  private final List<String> bufferedLines = new ArrayList<>();
  private final Set<String> printedAlertIds = new HashSet<>();
  private boolean hasLabStarted;
  private @Nullable String lastError;

  /**
   * Creates a reporter.
   *
   * @param out receives each line, without a newline
   */
  public TextReporter(Consumer<String> out, AnsiColors colors) {
    this.out = out;
    this.colors = colors;
  }

  @Override
  public synchronized void onLabStart(
      ClusterSpec spec, Map<String, String> urls, List<String> notes) {
    hasLabStarted = true;
    String nodes = String.join(", ", spec.nodes().stream().map(NodeSpec::name).toList());
    printLine(colors.bold("Cluster " + spec.cluster()) + ": nodes " + nodes);
    for (Address address : spec.addresses().toList()) {
      String url = urls.get(address.name());
      printLine(
          "  "
              + colors.bold(address.name())
              + (url == null ? " is " + address.displayName() : ": try it with curl " + url));
    }
    printLine("  A client calls each address 100 times a second to measure outages.");
    notes.forEach(note -> printLine("  " + note));
    printLine("");
    bufferedLines.forEach(out);
    bufferedLines.clear();
  }

  @Override
  public synchronized void onEvent(JournalEntry entry) {
    printTimestamped(JournalMessages.describe(entry), part -> part);
  }

  @Override
  public synchronized void onAlert(Alert alert) {
    // Print each alert ID only once, because an alert may be delivered twice.
    if (printedAlertIds.add(alert.id())) {
      printTimestamped("mail: " + alert.subject(), colors::yellow);
    }
  }

  @Override
  public synchronized void onError(String message) {
    if (!message.equals(lastError)) {
      lastError = message;
      printTimestamped("(" + message + ")", colors::dim);
    }
  }

  @Override
  public synchronized void onStepStart(Scenario.NumberedStep step) {
    String description = step.step().describe();
    boolean isReadOnlyStep =
        step.step() instanceof ScenarioStep.Expect || step.step() instanceof ScenarioStep.Show;
    printLine(
        "%3d  %s".formatted(step.index(), isReadOnlyStep ? description : colors.bold(description)));
  }

  @Override
  public synchronized void onStepEnd(
      Scenario.NumberedStep step, boolean ok, String detail, Duration took) {
    if (!ok) {
      printLine(
          "     "
              + colors.red("FAILED")
              + " after "
              + TimeText.formatDuration(took)
              + ": "
              + detail);
      printLine("     " + step.location());
    } else if (step.step() instanceof ScenarioStep.Expect) {
      printLine(
          "     " + colors.green("ok") + " after " + TimeText.formatDuration(took) + ": " + detail);
    } else if (!detail.isEmpty()) {
      printLine("     " + detail);
    }
  }

  @Override
  public synchronized void onOutput(Scenario.NumberedStep step, List<String> lines) {
    lines.forEach(shown -> printLine(INDENT + shown));
  }

  @Override
  public synchronized void onOutageMeasured(String address, Duration longest) {
    longestOutages.merge(address, longest, (a, b) -> a.compareTo(b) > 0 ? a : b);
    printTimestamped(
        "clients of " + address + " waited " + TimeText.formatDuration(longest) + " at most",
        colors::bold);
  }

  @Override
  public synchronized void onScenarioEnd(Scenario scenario, boolean ok, Duration took) {
    printLine("");
    int steps = scenario.steps().size();
    printLine(
        ok
            ? colors.green("All " + steps + " steps passed")
                + " in "
                + TimeText.formatDuration(took)
                + "."
            : colors.red("Scenario failed") + ": " + scenario.name());
    longestOutages.forEach((address, gap) ->
        printLine(
            "Longest client wait for %s: %s.".formatted(address, TimeText.formatDuration(gap))));
  }

  /** Prints a timestamped message, wrapped for a narrow terminal. */
  private void printTimestamped(String message, UnaryOperator<String> style) {
    String timestamp = formatElapsedTime();
    String margin = colors.dim(timestamp) + "  ";
    for (String part :
        LineWrapper.wrap("", "", message, WIDTH - INDENT.length() - timestamp.length() - 2)) {
      printLine(INDENT + margin + style.apply(part));
      margin = " ".repeat(timestamp.length() + 2);
    }
  }

  /** Prints a line, or buffers it until the header is printed. */
  private void printLine(String text) {
    if (hasLabStarted) {
      out.accept(text);
    } else {
      bufferedLines.add(text);
    }
  }

  /** Returns the seconds since the lab started, formatted as a timestamp. */
  private String formatElapsedTime() {
    return String.format(Locale.ROOT, "%6.2f s", (System.nanoTime() - startNanos) / 1e9);
  }
}
