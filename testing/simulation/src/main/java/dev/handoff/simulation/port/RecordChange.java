package dev.handoff.simulation.port;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.JournalEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two records, for the people who read a timeline and for the faults that
 * aim at a handover. Checkers get only its {@link #entries}.
 *
 * @param before null: there was none
 */
record RecordChange(@Nullable ClusterRecord before, ClusterRecord after) {
  /** Whether a group has entered another phase. */
  boolean changesAPhase() {
    ClusterRecord old = before;
    return old != null
        && after.groups().entrySet().stream()
            .anyMatch(group ->
                old.group(group.getKey()).phase().getClass()
                    != group.getValue().phase().getClass());
  }

  /** Returns the new entries for the journal. */
  List<JournalEntry> entries() {
    long first = before == null ? 0 : before.alerting().nextEntry();
    return after.outbox().stream().filter(entry -> entry.number() >= first).toList();
  }

  /** Returns the line for the timeline; null: nothing worth one has changed. */
  @Nullable String line(long version, long function) {
    List<String> parts = new ArrayList<>();
    after
        .groups()
        .forEach((name, group) -> {
          if (before == null || differ(before.groups().get(name), group)) {
            parts.add(describe(name, group));
          }
        });
    after
        .nodes()
        .forEach((name, node) ->
            node.failures()
                .forEach((resource, failures) -> {
                  int was = before == null ? 0 : before.node(name).failures(resource).count();
                  if (was != failures.count()) {
                    parts.add("%s on %s: %d failures".formatted(resource, name, failures.count()));
                  }
                }));
    entries().forEach(entry -> parts.add("#" + entry.number() + " " + entry.details()));
    return parts.isEmpty() ? null : line(version, function, String.join("; ", parts));
  }

  static String line(long version, long function, String what) {
    return "commit %d by function %d: %s".formatted(version, function, what);
  }

  private static boolean differ(@Nullable Assignment old, Assignment group) {
    return old == null
        || old.epoch() != group.epoch()
        || !Objects.equals(old.owner(), group.owner())
        || old.phase().getClass() != group.phase().getClass()
        || !Objects.equals(old.hold(), group.hold())
        || !old.holders().keySet().equals(group.holders().keySet());
  }

  private static String describe(String name, Assignment group) {
    return "%s epoch %d owner %s %s, holders %s%s"
        .formatted(
            name,
            group.epoch(),
            group.owner(),
            group.phase().getClass().getSimpleName(),
            group.holders().keySet(),
            group.hold() == null ? "" : " held: " + group.hold().describe());
  }
}
