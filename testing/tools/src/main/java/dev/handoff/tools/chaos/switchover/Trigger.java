package dev.handoff.tools.chaos.switchover;

import static dev.handoff.tools.chaos.switchover.Switchover.FORMER;
import static dev.handoff.tools.chaos.switchover.Switchover.TARGET;

/** What asks for a switchover. */
enum Trigger {
  MOVE,
  /** A move that names no node. */
  MOVE_AWAY,
  /** The move that a drill sends. */
  DRILL,
  STANDBY,
  BAN,
  /** The preferred node is back from a reboot. */
  FAILBACK,
  /** The same, but a manual move keeps the group away until it expires. */
  EXPIRED_MOVE,
  /** A new spec prefers the target. */
  SCORE,
  /** A new spec forbids the owner. */
  FORBIDDEN,
  /** The owner is drained for a rebalance recommendation, and lives on. */
  REBALANCE,
  /** The owner is drained for a spot notice, and shuts down two minutes later. */
  SPOT_NOTICE;

  /** Returns whether it needs a pool, which only AWS has. */
  boolean isDrain() {
    return this == REBALANCE || this == SPOT_NOTICE;
  }

  /** Returns whether the target is the preferred node, which has had the group before. */
  boolean isReturn() {
    return this == FAILBACK || this == EXPIRED_MOVE;
  }

  /** Returns whether the group may be rolled back. */
  boolean allowsTheFormerOwner() {
    return this != BAN && this != FORBIDDEN && this != SPOT_NOTICE;
  }

  /** Returns whether a group that serves on this node is where the trigger wanted it. */
  boolean isSatisfiedBy(String node) {
    return switch (this) {
      case MOVE, DRILL, FAILBACK, EXPIRED_MOVE, SCORE -> node.equals(TARGET);
      case MOVE_AWAY, STANDBY, BAN, FORBIDDEN, REBALANCE, SPOT_NOTICE -> !node.equals(FORMER);
    };
  }
}
