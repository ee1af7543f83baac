package dev.handoff.simulation.chaos;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Describes how an invariant was violated. */
public final class Trace {

  /** So many lines before the violation are shown in full. */
  private static final int CONTEXT_LINES = 80;

  private static final int MAX_LINE_LENGTH = 600;

  private Trace() {}

  /** Names a violation, its seed, and the command that replays it. This runs no simulation. */
  public static List<String> heading(Result result, Violation violation) {
    ChaosScenario scenario = result.scenario();
    return List.of(
        "BROKEN      " + violation.invariant(),
        "seed        " + scenario.seed(),
        "fault model " + scenario.model().key(),
        "replay      " + replay(scenario.seed(), scenario.provider()),
        "in full     %s: %s".formatted(time(violation.atNanos()), cut(violation.message())));
  }

  /**
   * Shrinks the scenario of a violation, and returns the timeline of the smallest one found.
   *
   * @param hasTimeLeft is asked before each attempt to shrink it further
   */
  public static List<String> shrink(
      Chaos chaos, Result result, Violation violation, BooleanSupplier hasTimeLeft) {
    ChaosScenario smallest = Shrinker.shrink(chaos, result.scenario(), violation, hasTimeLeft);
    Result again = chaos.simulate(smallest, true);
    Violation found =
        again.violations().stream()
            .filter(v -> v.invariant().equals(violation.invariant()))
            .findFirst()
            .orElse(violation);
    List<String> lines = new ArrayList<>();
    lines.add(
        "shrunk to   %d of %d faults: %s"
            .formatted(
                smallest.faults().size(), result.scenario().faults().size(), cut(found.message())));
    smallest.specs().stream()
        .filter(spec -> spec.cluster().equals(found.cluster()))
        .forEach(spec -> lines.addAll(described(spec)));
    lines.addAll(timeline(again.lines(), found));
    return lines;
  }

  /** Returns the command that reruns a seed and prints this description again. */
  public static String replay(long seed, Provider provider) {
    String cloud =
        provider == Provider.AWS ? "" : " --cloud " + provider.name().toLowerCase(Locale.ROOT);
    return "handoff chaos --seed " + seed + " --seeds 1" + cloud;
  }

  private static List<String> described(ClusterSpec spec) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s: beat %s, timeout %s, self-fencing %s after %s, fence %s, nodes %s"
            .formatted(
                spec.cluster(),
                spec.beat().interval(),
                spec.beat().timeout(),
                spec.selfFencing().action(),
                spec.selfFencing().after(),
                spec.fence(),
                spec.nodes().stream().map(NodeSpec::name).collect(Collectors.joining(" "))));
    for (GroupSpec group : spec.groups()) {
      lines.add(
          "%s: %s, threshold %s, stickiness %s"
              .formatted(
                  group.name(),
                  group.resources().stream().map(Resource::name).collect(Collectors.joining(" ")),
                  group.meta().migrationThreshold(),
                  group.meta().resourceStickiness()));
    }
    return lines;
  }

  private static List<String> timeline(List<History.Line> all, Violation violation) {
    List<History.Line> lines =
        all.stream().filter(line -> line.atNanos() <= violation.atNanos()).toList();
    int close = Math.max(0, lines.size() - CONTEXT_LINES);
    List<String> output = new ArrayList<>();
    int leftOut = 0;
    for (int i = 0; i < lines.size(); i++) {
      History.Line line = lines.get(i);
      boolean ours = line.cluster().equals(violation.cluster());
      if (line.headline() || (ours && i >= close)) {
        if (leftOut > 0) {
          output.add("              (%,d lines left out)".formatted(leftOut));
        }
        leftOut = 0;
        output.add(line(line));
      } else {
        leftOut++;
      }
    }
    return output;
  }

  static String line(History.Line line) {
    return "%12s  %s".formatted(time(line.atNanos()), cut(line.message()));
  }

  private static String cut(String text) {
    return text.length() > MAX_LINE_LENGTH ? text.substring(0, MAX_LINE_LENGTH) + " …" : text;
  }

  /** Formats virtual time as hours, minutes, seconds and milliseconds. */
  static String time(long nanos) {
    Duration t = Duration.ofNanos(nanos);
    return String.format(
        Locale.ROOT,
        "%d:%02d:%02d.%03d",
        t.toHours(),
        t.toMinutesPart(),
        t.toSecondsPart(),
        t.toMillisPart());
  }
}
