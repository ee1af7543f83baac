package dev.handoff.simulation.chaos;

import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The table of two events: every ordered pair of {@linkplain EverydayEvent everyday events}, on
 * each {@linkplain EverydaySpec everyday spec}. Random faults are short and overlap, so they rarely
 * tell a plain story such as "one node has been dead for a while, and the other one reboots".
 */
public final class EventTable {

  /**
   * How a story went.
   *
   * @param longestWait the longest time for which a client waited although a node might serve it
   * @param violations the first of each check
   * @param lines the timeline, if it was asked for
   */
  public record Played(
      Story story, Duration longestWait, List<Violation> violations, List<History.Line> lines) {

    /** Returns the timeline as text. */
    public List<String> timeline() {
      return lines.stream().map(Trace::line).toList();
    }
  }

  private EventTable() {}

  /** Returns all stories, in the same order each time. */
  public static List<Story> stories() {
    List<Story> stories = new ArrayList<>();
    for (EverydayEvent first : EverydayEvent.values()) {
      for (Story.Gap gap : Story.Gap.values()) {
        for (EverydayEvent second : EverydayEvent.values()) {
          for (EverydaySpec spec : EverydaySpec.values()) {
            stories.add(new Story(spec, first, gap, second));
          }
        }
      }
    }
    return stories.stream().filter(EventTable::differsFromOthers).toList();
  }

  /** Returns whether the gap and the failing fence of a story have anything to act on. */
  private static boolean differsFromOthers(Story story) {
    List<EverydayEvent> events = List.of(story.first(), story.second());
    boolean gapMatters =
        switch (story.gap()) {
          case AT_ONCE -> events.stream().anyMatch(EverydayEvent::cutsPower);
          case THEN -> true;
          case REPAIRED -> story.first().hasRepair();
        };
    return gapMatters
        && (story.spec() != EverydaySpec.FENCE_FAILS
            || events.stream().anyMatch(EverydayEvent::silencesANode));
  }

  /**
   * Returns the stories whose names match a pattern, in which {@code *} stands for any text. Parts
   * that are left out at the end match anything, as in {@code follows/standby}.
   */
  public static List<Story> stories(String pattern) {
    Pattern names = Pattern.compile(Pattern.quote(pattern).replace("*", "\\E.*\\Q") + "(/.*)?");
    return stories().stream().filter(story -> names.matcher(story.name()).matches()).toList();
  }

  /**
   * Returns the results in the order of the stories, which are played as the stream is consumed.
   *
   * @param workers how many stories are played concurrently, at least one
   * @param recording whether the results have a timeline
   */
  public static Stream<Played> play(
      List<Story> stories, Provider provider, int workers, boolean recording) {
    return stories.stream()
        .gather(
            Gatherers.mapConcurrent(
                workers, story -> new StoryRun(story, provider, recording).play()));
  }
}
