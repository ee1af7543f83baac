package dev.handoff.simulation.invariant;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.Hold;
import java.util.Map;

/**
 * Guarantee 5: no call while the state is unknown, or while the journal says that the cluster is on
 * hold.
 */
final class NoMoveWithoutData implements Invariant {

  @Override
  public String name() {
    return "no-move-without-data";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    if (fact instanceof Fact.FallbackRequested asked) {
      check(asked, truth, violations);
    }
    if (!(fact instanceof Fact.MoveRequested asked)) {
      return;
    }
    Ledger ledger = truth.ledger(asked.view().version());
    if (ledger == null) {
      violations.report(asked.line() + ", but the record could not be read");
      return;
    }
    Map<String, NodeReading> readings = asked.view().readings();
    if (readings.values().stream().noneMatch(NodeReading.Heard.class::isInstance)) {
      violations.report(asked.line() + ", but no node could be read");
    }
    Hold hold = ledger.announced().hold();
    if (hold != null) {
      violations.report(asked.line() + ", but the cluster is held: " + hold.describe());
    }
    if (ledger.spec().nodes().stream()
        .allMatch(node -> truth.wasKnownToBeUnreachable(node.name(), asked.view()))) {
      violations.report(asked.line() + ", but all nodes were known to be unreachable");
    }
  }

  /** A fallback is meant for unreachable nodes, but not for a store that cannot be read. */
  private static void check(
      Fact.FallbackRequested asked, GroundTruth truth, Violations violations) {
    Ledger ledger = truth.ledger(asked.view().version());
    if (ledger == null || ledger.intent().demandsMaintenance(truth, violations.nowNanos())) {
      violations.report(asked.line() + ", but the record is unknown or in maintenance");
    }
    if (asked.view().readings().values().stream()
        .anyMatch(NodeReading.Unreadable.class::isInstance)) {
      violations.report(asked.line() + ", but a node could not be read");
    }
  }
}
