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
  private final long began = System.nanoTime();
  private final Map<String, Duration> worst = new LinkedHashMap<>();
  private final List<String> early = new ArrayList<>();
  private final Set<String> mailed = new HashSet<>();
  private boolean isOpen;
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
    isOpen = true;
    String nodes = String.join(", ", spec.nodes().stream().map(NodeSpec::name).toList());
    line(colors.bold("Cluster " + spec.cluster()) + ": nodes " + nodes);
    for (Address address : spec.addresses().toList()) {
      String url = urls.get(address.name());
      line(
          "  "
              + colors.bold(address.name())
              + (url == null ? " is " + address.displayName() : ": try it with curl " + url));
    }
    line("  A client calls each address 100 times a second to measure outages.");
    notes.forEach(note -> line("  " + note));
    line("");
    early.forEach(out);
    early.clear();
  }

  @Override
  public synchronized void onEvent(JournalEntry entry) {
    note(JournalMessages.of(entry), part -> part);
  }

  @Override
  public synchronized void onAlert(Alert alert) {
    // An alert may arrive twice. Deduplicate by id.
    if (mailed.add(alert.id())) {
      note("mail: " + alert.subject(), colors::yellow);
    }
  }

  @Override
  public synchronized void onError(String what) {
    if (!what.equals(lastError)) {
      lastError = what;
      note("(" + what + ")", colors::dim);
    }
  }

  @Override
  public synchronized void onStepStart(Scenario.Placed step) {
    String description = step.step().describe();
    boolean asks =
        step.step() instanceof ScenarioStep.Expect || step.step() instanceof ScenarioStep.Show;
    line("%3d  %s".formatted(step.index(), asks ? description : colors.bold(description)));
  }

  @Override
  public synchronized void onStepEnd(
      Scenario.Placed step, boolean ok, String detail, Duration took) {
    if (!ok) {
      line("     " + colors.red("FAILED") + " after " + TimeText.span(took) + ": " + detail);
      line("     " + step.place());
    } else if (step.step() instanceof ScenarioStep.Expect) {
      line("     " + colors.green("ok") + " after " + TimeText.span(took) + ": " + detail);
    } else if (!detail.isEmpty()) {
      line("     " + detail);
    }
  }

  @Override
  public synchronized void onOutput(Scenario.Placed step, List<String> lines) {
    lines.forEach(shown -> line(INDENT + shown));
  }

  @Override
  public synchronized void gap(String address, Duration longest) {
    worst.merge(address, longest, (a, b) -> a.compareTo(b) > 0 ? a : b);
    note("clients of " + address + " waited " + TimeText.span(longest) + " at most", colors::bold);
  }

  @Override
  public synchronized void onScenarioEnd(Scenario scenario, boolean ok, Duration took) {
    line("");
    int steps = scenario.steps().size();
    line(
        ok
            ? colors.green("All " + steps + " steps passed") + " in " + TimeText.span(took) + "."
            : colors.red("Scenario failed") + ": " + scenario.name());
    worst.forEach((address, gap) ->
        line("Longest client wait for %s: %s.".formatted(address, TimeText.span(gap))));
  }

  /** Prints a timestamped message, wrapped for a narrow terminal. */
  private void note(String what, UnaryOperator<String> style) {
    String when = clock();
    String margin = colors.dim(when) + "  ";
    for (String part :
        LineWrapper.lines("", "", what, WIDTH - INDENT.length() - when.length() - 2)) {
      line(INDENT + margin + style.apply(part));
      margin = " ".repeat(when.length() + 2);
    }
  }

  /** Prints a line, or buffers it until the header is printed. */
  private void line(String text) {
    if (isOpen) {
      out.accept(text);
    } else {
      early.add(text);
    }
  }

  /** Seconds since the lab began. */
  private String clock() {
    return String.format(Locale.ROOT, "%6.2f s", (System.nanoTime() - began) / 1e9);
  }
}
