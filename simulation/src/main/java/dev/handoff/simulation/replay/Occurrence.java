package dev.handoff.simulation.replay;

import dev.handoff.events.OperatorCommand;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** An external event in a cluster's journal, as opposed to the controller's reaction to it. */
public sealed interface Occurrence {

  /** Returns its time, as exactly as the journal shows it. */
  Instant at();

  /** A service failed. The time is when the controller learned of it; no other is recorded. */
  record ServiceFails(Instant at, String resource, String node) implements Occurrence {}

  /**
   * A service did not start on a node.
   *
   * @param target the resource; or its group, where the journal does not say more
   * @param until when it could start there again; null: not as long as the journal lasts
   */
  record StartFails(Instant at, String target, String node, @Nullable Instant until)
      implements Occurrence {}

  /** A node stopped reporting. */
  record NodeGoes(Instant at, String node, Absence absence) implements Occurrence {}

  /**
   * A node reported for the first time, or again.
   *
   * @param gone how it had gone; null: it had not reported before
   */
  record NodeComes(Instant at, String node, @Nullable NodeGoes gone) implements Occurrence {}

  /** A node rebooted too fast to be declared silent. */
  record NodeReboots(Instant at, String node) implements Occurrence {}

  /** An operator's command was granted. */
  record Commanded(Instant at, OperatorCommand command) implements Occurrence {}

  /** An address was moved externally. */
  record AddressStrays(Instant at, String group, String address) implements Occurrence {}

  /** Why a node did not report. */
  enum Absence {
    /** It had no power, and came back by booting. */
    OFF,
    /** It ran, and its beats did not arrive. */
    CUT,
    /** It shut down on purpose. */
    LEFT
  }
}
