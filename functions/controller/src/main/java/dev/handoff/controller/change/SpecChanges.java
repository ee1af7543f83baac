package dev.handoff.controller.change;

import dev.handoff.controller.change.Settings.Value;
import dev.handoff.events.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Describes the differences between two specs of a cluster. */
public final class SpecChanges {

  /** The most differences that a summary names, because it is stored in the cluster's record. */
  private static final int MAX_SUMMARY_LINES = 30;

  private final List<String> summary = new ArrayList<>();
  private final List<String> details = new ArrayList<>();

  private SpecChanges() {}

  /** Returns the differences between two specs that are not equal. */
  public static SpecChanges between(ClusterSpec before, ClusterSpec after) {
    SpecChanges changes = new SpecChanges();
    changes.compare("", SpecSettings.of(before), SpecSettings.of(after));
    if (changes.details.isEmpty()) {
      changes.add("the order or form of settings changed");
    }
    return changes;
  }

  /** Returns lines for the journal and for alerts. They name the changed keys, but no values. */
  public List<String> summary() {
    int omitted = summary.size() - MAX_SUMMARY_LINES;
    return omitted <= 0
        ? List.copyOf(summary)
        : Stream.concat(summary.stream().limit(MAX_SUMMARY_LINES), Stream.of(omitted + " more"))
            .toList();
  }

  /**
   * Returns one line for each difference, such as {@code fence: stop -> none}. A value that may be
   * a secret is hidden.
   */
  public List<String> details() {
    return List.copyOf(details);
  }

  private void compare(String prefix, Settings before, Settings after) {
    for (String key : keysOfBoth(before.values(), after.values())) {
      compareValues(
          prefix + key,
          before.values().getOrDefault(key, Value.NONE),
          after.values().getOrDefault(key, Value.NONE));
    }
    for (String key : keysOfBoth(before.parts(), after.parts())) {
      compareParts(
          prefix + key,
          before.parts().getOrDefault(key, Map.of()),
          after.parts().getOrDefault(key, Map.of()));
    }
  }

  private void compareValues(String key, Value old, Value next) {
    // A value that is inherited on both sides is reported once, for the group.
    if (!old.content().equals(next.content()) && !(old.inherited() && next.inherited())) {
      summary.add(key + " changed");
      details.add(key + ": " + old.text() + " -> " + next.text());
    }
  }

  private void compareParts(String key, Map<String, Settings> before, Map<String, Settings> after) {
    for (String name : keysOfBoth(before, after)) {
      Settings old = before.get(name);
      Settings next = after.get(name);
      if (old == null || next == null) {
        add(key + "." + name + (old == null ? " added" : " removed"));
      } else {
        compare(key + "." + name + ".", old, next);
      }
    }
    compareValues("order of " + key, orderOfShared(before, after), orderOfShared(after, before));
  }

  /** Returns the order in which {@code parts} has the names that {@code others} has too. */
  private static Value orderOfShared(Map<String, Settings> parts, Map<String, Settings> others) {
    List<String> names = parts.keySet().stream().filter(others::containsKey).toList();
    return new Value(names, names.toString(), false);
  }

  private static List<String> keysOfBoth(Map<String, ?> before, Map<String, ?> after) {
    return Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct().toList();
  }

  private void add(String line) {
    summary.add(line);
    details.add(line);
  }
}
