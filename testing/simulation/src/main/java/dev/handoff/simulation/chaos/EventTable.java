package dev.handoff.simulation.chaos;

import java.util.ArrayList;
import java.util.List;

/**
 * The table of two events: every ordered pair of {@linkplain EverydayEvent everyday events}, on
 * each {@linkplain EverydaySpec everyday spec}. Random faults are short and overlap, so they rarely
 * tell a plain story such as "one node has been dead for a while, and the other one reboots".
 */
public final class EventTable {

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

  /** Returns the stories whose names {@linkplain TableRow#matching match} a pattern. */
  public static List<Story> stories(String pattern) {
    return TableRow.matching(stories(), pattern);
  }
}
