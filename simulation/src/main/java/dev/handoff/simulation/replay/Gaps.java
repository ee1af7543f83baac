package dev.handoff.simulation.replay;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Describes the information that a journal lacks, without duplicates. */
final class Gaps {

  /** More gaps than these, and the journal was filtered. */
  private static final int MAX_LISTED = 3;

  private final Set<String> messages = new LinkedHashSet<>();

  List<String> messages() {
    return List.copyOf(messages);
  }

  /** Entries are numbered without gaps; an export that has some was filtered or cut. */
  void numbers(List<JournalEntry> entries) {
    int missing = 0;
    for (int i = 1; i < entries.size(); i++) {
      long before = entries.get(i - 1).number();
      long number = entries.get(i).number();
      if (number > before + 1) {
        missing++;
        if (missing <= MAX_LISTED) {
          messages.add(
              "entries %d to %d of the journal are missing: was it exported with a filter?"
                  .formatted(before + 1, number - 1));
        }
      }
    }
    if (missing > MAX_LISTED) {
      messages.add("and %d more gaps of the same kind".formatted(missing - MAX_LISTED));
    }
  }

  void recreated(JournalEntry next) {
    messages.add(
        "the cluster was destroyed and recreated: entries before entry %d are ignored"
            .formatted(next.number()));
  }

  void specChanged(Instant at, List<String> changes) {
    messages.add(
        "the spec was changed at %s (%s): the journal does not hold what it was before and after,"
                .formatted(at.truncatedTo(ChronoUnit.SECONDS), String.join(", ", changes))
            + " so one spec is used throughout");
  }

  void appeared(String node, Instant at) {
    messages.add(
        "%s first reported at %s: it is assumed to have been off before"
            .formatted(node, at.truncatedTo(ChronoUnit.SECONDS)));
  }

  void assumedCut(String node) {
    messages.add(
        ("%s was unreachable for less than %d s, and is assumed to have been cut "
                + "off: machines do not boot that fast (--silence off assumes a power loss)")
            .formatted(node, Silence.BOOT.toSeconds()));
  }

  void assumedOff(String node) {
    messages.add(
        node
            + " was unreachable for a long time, and is assumed to have been off; it may "
            + "have been running (--silence cut assumes that)");
  }

  void failedBefore(ClusterEvent.ResourceFailed failed) {
    messages.add(
        "%s had failed on %s before the journal begins (its first entry counts %d): those"
                .formatted(failed.resource(), failed.node(), failed.failCount())
            + " failures are not replayed");
  }

  void refusedByCloud() {
    messages.add("the cloud refused to move addresses, or was slow: here it moves them at once");
  }

  void heldBy(Hold hold) {
    messages.add("the cause of a hold is not replayed (" + hold.describe() + ")");
  }
}
