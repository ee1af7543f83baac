package dev.handoff.controller;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand.Ban;
import dev.handoff.events.OperatorCommand.Move;
import dev.handoff.events.OperatorCommand.Standby;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Lifetime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates records and commands for tests, with the members that few tests need left empty. */
public final class TestRecords {
  private TestRecords() {}

  /** Returns a move that is not part of a drill, without consent to stop another group. */
  public static Move move(String group, @Nullable String node, @Nullable Lifetime lifetime) {
    return new Move(group, node, lifetime, null, false);
  }

  /** Returns a ban without consent to stop the group. */
  public static Ban ban(String group, @Nullable String node, @Nullable Lifetime lifetime) {
    return new Ban(group, node, lifetime, false);
  }

  /** Returns a standby command without consent to stop any group. */
  public static Standby standby(String node) {
    return new Standby(node, false);
  }

  /** Returns the assignment of a whole group that no node but the owner holds. */
  public static Assignment assignment(
      long epoch,
      @Nullable String owner,
      @Nullable String boot,
      Phase phase,
      @Nullable Instant late,
      List<Instant> moves,
      @Nullable Hold hold) {
    return new Assignment(
        epoch, owner, boot, phase, late, moves, null, hold, List.of(), List.of(), Map.of(), null,
        null, null, null, null, null, null);
  }

  /** Returns the record of a cluster that is not being deleted. */
  public static ClusterRecord cluster(
      ClusterSpec spec,
      Map<String, NodeRecord> nodes,
      Map<String, Assignment> groups,
      List<RuntimeConstraint> constraints,
      boolean maintenance,
      @Nullable Hold hold,
      @Nullable Instant graceSince,
      long nextEntry,
      List<JournalEntry> outbox) {
    return ClusterRecord.initial(spec, Instant.EPOCH, nextEntry, outbox)
        .withGraceSince(graceSince)
        .withFirstStartSince(graceSince)
        .withNodes(nodes)
        .withGroups(groups)
        .withConstraints(constraints)
        .withMaintenance(maintenance)
        .withHold(hold);
  }

  /** Returns the record of a node that has confirmed the spec, and has no known earlier boots. */
  public static NodeRecord node(
      Presence presence,
      boolean standby,
      @Nullable LastBeat lastBeat,
      Map<String, Failures> failures) {
    return new NodeRecord(
        presence, standby, lastBeat, failures, List.of(), Map.of(), List.of(), null, null, Map.of(),
        null, List.of());
  }
}
