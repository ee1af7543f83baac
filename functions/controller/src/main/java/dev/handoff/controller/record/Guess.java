package dev.handoff.controller.record;

import dev.handoff.events.json.OmittedIfFalse;
import org.jspecify.annotations.Nullable;

/**
 * A move after a failed outside check that may have been a mistake. If one node cannot reach
 * another, either of them may be the one that is blocked. The guess is dropped as soon as the check
 * passes on an owner. Once it has been undone, {@code handoff cleanup} drops it too.
 *
 * @param from the owner that failed the check
 * @param to the node that got the group. If it fails too, the group goes back
 * @param undone whether the group has gone back. The reports of these two nodes then move the group
 *     no more
 */
public record Guess(String from, String to, @OmittedIfFalse boolean undone) {

  /**
   * Returns the guess after a move of the group has begun, or null if it no longer matters. Any
   * return undoes the guess, because a node with a broken network may as well fail to start the
   * group as fail the check.
   *
   * @param target the next owner, or null if the group is being stopped
   */
  public @Nullable Guess withMoveTo(@Nullable String target) {
    if (from.equals(target)) {
      return new Guess(from, to, true);
    }
    return undone || to.equals(target) ? this : null;
  }

  /** Returns whether the node is one of the two that the guess is about. */
  public boolean involves(@Nullable String node) {
    return from.equals(node) || to.equals(node);
  }

  /** Returns whether a move between these nodes would undo the guess. */
  public boolean isUndoneByMove(String source, String target) {
    return to.equals(source) && from.equals(target);
  }
}
