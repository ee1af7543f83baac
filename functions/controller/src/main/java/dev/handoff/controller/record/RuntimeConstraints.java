package dev.handoff.controller.record;

import dev.handoff.controller.record.RuntimeConstraint.Ending;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds and removes a record's {@link RuntimeConstraint}s. No other class changes that list. The
 * list has at most one constraint of each kind for a group and a node. It is sorted, so that
 * decisions do not depend on the order in which constraints were added.
 */
public final class RuntimeConstraints {
  private static final Comparator<RuntimeConstraint> ORDER =
      Comparator.comparing(RuntimeConstraint::group)
          .thenComparing(RuntimeConstraint::node)
          .thenComparing(RuntimeConstraint::kind);

  private RuntimeConstraints() {}

  /**
   * Returns whether the record has a constraint with this kind, group and node, even if the
   * constraint has just expired.
   */
  public static boolean has(ClusterRecord record, Kind kind, String group, String node) {
    return record.constraints().stream()
        .anyMatch(constraint -> constraint.matches(kind, group, node));
  }

  /**
   * Returns the record with a constraint added, which replaces any constraint of the same kind,
   * group and node.
   */
  public static ClusterRecord add(ClusterRecord record, RuntimeConstraint added) {
    return add(record, Stream.of(added));
  }

  /**
   * Returns the record with these constraints added, which replace any constraints of the same
   * kind, group and node.
   */
  public static ClusterRecord add(ClusterRecord record, Stream<RuntimeConstraint> added) {
    Set<RuntimeConstraint> all = new TreeSet<>(ORDER);
    Stream.concat(added, record.constraints().stream()).forEach(all::add);
    return all.isEmpty() ? record : record.withConstraints(List.copyOf(all));
  }

  /** Returns the record without the matching constraints. */
  public static ClusterRecord remove(
      ClusterRecord record, Predicate<RuntimeConstraint> shouldRemove) {
    return record.constraints().stream().anyMatch(shouldRemove)
        ? record.withConstraints(
            record.constraints().stream().filter(shouldRemove.negate()).toList())
        : record;
  }

  /**
   * Returns the record without the constraints that an event ends.
   *
   * @param isAffected selects the groups and nodes that the event is about
   */
  public static ClusterRecord removeEndedBy(
      ClusterRecord record, Ending event, Predicate<RuntimeConstraint> isAffected) {
    return remove(
        record, constraint -> constraint.kind().isEndedBy(event) && isAffected.test(constraint));
  }

  /** Returns the record without the constraints that have expired. */
  public static ClusterRecord removeExpired(ClusterRecord record, Instant now) {
    return remove(record, constraint -> constraint.isExpired(now));
  }
}
