package dev.handoff.simulation.invariant;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks invariant 3: no address moves before a journal entry with the cause has been committed.
 * The checker compares each cloud call that moves an address with the journal.
 *
 * <p>It has no named excuses. It accepts a call for an outdated entry if the calling evaluation
 * began before that entry was superseded, because the evaluation cannot know of the newer entry.
 * Violations are printed as {@code cause-before-call}.
 */
final class CauseBeforeCall implements Invariant {

  /**
   * The place to which a journal entry says that a group's addresses will move.
   *
   * @param node the target node, or null if the routes move to their fallback gateways
   */
  private record Destination(String group, @Nullable String node) {}

  /**
   * For each announced destination, the time at which a later journal entry superseded it, or
   * {@code Long.MAX_VALUE} if it is still current. An evaluation that began before that time may
   * still move addresses to the destination.
   */
  private final Map<Destination, Long> supersededAtNanos = new HashMap<>();

  /** The groups with a drift in the journal that no handover has named as its cause yet. */
  private final Set<String> groupsWithReportedDrift = new HashSet<>();

  @Override
  public String name() {
    return "cause-before-call";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    switch (fact) {
      // A restored backup can bring back the record of any earlier moment, so every destination
      // that was ever announced becomes valid again.
      case Fact.RecordRestored _ -> supersededAtNanos.replaceAll((_, _) -> Long.MAX_VALUE);
      case Fact.Committed commit ->
          commit.events().forEach(event -> recordAnnouncement(event, violations));
      case Fact.MoveRequested call ->
          checkMoveWasAnnounced(
              new Destination(call.group(), call.node()), call.view(), call.line(), violations);
      case Fact.FallbackRequested call ->
          checkMoveWasAnnounced(
              new Destination(call.group(), null), call.view(), call.line(), violations);
      default -> {}
    }
  }

  private void recordAnnouncement(ClusterEvent event, Violations violations) {
    long nowNanos = violations.nowNanos();
    switch (event) {
      case ClusterEvent.HandoverBegun begun -> {
        if (begun.cause() instanceof Cause.Drift
            && !groupsWithReportedDrift.remove(begun.group())) {
          violations.report(begun + ", but no entry records that drift");
        }
        supersededAtNanos.replaceAll((destination, atNanos) ->
            destination.group().equals(begun.group()) && destination.node() != null
                ? Math.min(atNanos, nowNanos)
                : atNanos);
        if (begun.to() != null) {
          supersededAtNanos.put(new Destination(begun.group(), begun.to()), Long.MAX_VALUE);
        }
      }
      case ClusterEvent.FallbackBegun begun ->
          supersededAtNanos.put(new Destination(begun.group(), null), Long.MAX_VALUE);
      case ClusterEvent.FallbackEnded ended ->
          supersededAtNanos.replace(new Destination(ended.group(), null), nowNanos);
      case ClusterEvent.DriftFound drift -> groupsWithReportedDrift.add(drift.group());
      default -> {}
    }
  }

  private void checkMoveWasAnnounced(
      Destination destination, InvocationView view, String callDescription, Violations violations) {
    if (supersededAtNanos.getOrDefault(destination, -1L) < view.begunNanos()) {
      violations.report(callDescription + ", which no entry announced");
    }
  }
}
