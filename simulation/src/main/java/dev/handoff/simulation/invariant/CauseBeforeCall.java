package dev.handoff.simulation.invariant;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import java.util.HashSet;
import java.util.Set;

/** Guarantee 3: a committed journal entry announces every move before its call. */
final class CauseBeforeCall implements Invariant {

  private record Announced(String group, long epoch, String to) {}

  private final Set<Announced> announced = new HashSet<>();
  private final Set<String> drifted = new HashSet<>();
  private final Set<String> fallenBack = new HashSet<>();

  @Override
  public String name() {
    return "cause-before-call";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    switch (fact) {
      case Fact.Committed committed ->
          committed
              .entries()
              .forEach(entry -> {
                switch (entry.details()) {
                  case ClusterEvent.HandoverBegun begun when begun.to() != null ->
                      announced.add(new Announced(begun.group(), begun.epoch(), begun.to()));
                  // Addresses return to an old owner that cannot stop, and its hold says so.
                  case ClusterEvent.Held(String group, Hold.StopFailed(String node))
                      when group != null && committed.after() != null ->
                      announced.add(
                          new Announced(group, committed.after().group(group).epoch(), node));
                  case ClusterEvent.FallbackBegun begun -> fallenBack.add(begun.group());
                  case ClusterEvent.DriftFound drift -> drifted.add(drift.group());
                  default -> {}
                }
              });
      case Fact.MoveRequested asked -> check(asked, violations);
      case Fact.FallbackRequested asked -> check(asked, violations);
      default -> {}
    }
  }

  private void check(Fact.MoveRequested asked, Violations violations) {
    ClusterRecord record = asked.view().record();
    if (record == null) {
      return; // Guarantee 5 reports this.
    }
    Assignment group = record.group(asked.group());
    // Addresses that go ahead are announced with the epoch that their node will get.
    long epoch = group.isMovingAhead() ? group.epoch() + 1 : group.epoch();
    if (!announced.contains(new Announced(asked.group(), epoch, asked.node()))) {
      violations.report(asked.line() + ", epoch " + group.epoch() + ", which no entry announced");
    }
    if (group.phase() instanceof Phase.Moving moving
        && moving.handover().cause() instanceof Cause.Drift
        && !drifted.contains(asked.group())) {
      violations.report(asked.line() + " because of a drift that no entry records");
    }
  }

  private void check(Fact.FallbackRequested asked, Violations violations) {
    ClusterRecord record = asked.view().record();
    if (record == null
        || record.group(asked.group()).fallback() == null
        || !fallenBack.contains(asked.group())) {
      violations.report(asked.line() + ", which no entry announced");
    }
  }
}
