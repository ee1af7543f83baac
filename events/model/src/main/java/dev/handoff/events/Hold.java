package dev.handoff.events;

import dev.handoff.events.text.TimeText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The reason why the controller has suspended the moves of a group or of the whole cluster. */
public sealed interface Hold {

  /**
   * Every node is unreachable, so the controller moves nothing: the fault is more likely on its own
   * side than on all nodes.
   */
  record AllUnreachable() implements Hold {}

  /**
   * The group has reached {@code limits.max-moves} in the current time window. It now moves only if
   * its owner cannot serve.
   */
  record MoveLimitReached(int moves, Instant until) implements Hold {}

  /** The old owner could not stop a service that must not run twice. */
  record StopFailed(String node) implements Hold {}

  /**
   * The cloud refused to power off the old owner, so starting the group elsewhere could run it on
   * two nodes.
   */
  record FenceRefused(String node, String detail) implements Hold {}

  /**
   * The cloud has not confirmed that the old owner is powered off, for example because its zone is
   * down. The old owner may still be running.
   */
  record FenceUnconfirmed(String node) implements Hold {}

  /**
   * The cluster's record is too large for the store, so the controller cannot save any decision.
   */
  record RecordTooLarge(String detail) implements Hold {}

  /**
   * The nodes have orders that are newer than the cluster's record, which indicates that the record
   * was restored from a backup.
   */
  record RecordBehind() implements Hold {}

  /**
   * Describes this hold for a group. For a move limit, the text includes the remaining time and the
   * command that lifts the limit.
   */
  default String describe(String group, Instant now) {
    return this instanceof MoveLimitReached limit
        ? "move limit reached after %d %s: it still fails over, but does not move to a better node; that %s"
            .formatted(
                limit.moves,
                limit.moves == 1 ? "move" : "moves",
                TimeText.describeExpiry(now, limit.until, "handoff cleanup " + group))
        : describe();
  }

  /** Returns the message for the end of this hold, such as {@code a node is reachable again}. */
  default String describeEnd() {
    return switch (this) {
      case AllUnreachable _ -> "a node is reachable again";
      case MoveLimitReached _ -> "the move limit has ended";
      case RecordTooLarge _ -> "the record fits again";
      case RecordBehind _ -> "a new record has replaced the outdated one";
      default -> "the handover can go on";
    };
  }

  /** Describes the hold and what ends it. */
  default String describe() {
    return switch (this) {
      case AllUnreachable h ->
          "every node is unreachable, so nothing is moved until one reports again";
      case MoveLimitReached h ->
          "moved "
              + (h.moves == 1 ? "once" : h.moves + " times")
              + " already, so it does not move to a better node before "
              + h.until.truncatedTo(ChronoUnit.SECONDS)
              + "; it still fails over";
      case StopFailed h ->
          h.node
              + " could not stop the group, so it must not start elsewhere; stop it there, or if the"
              + " node is off for good, take it out of the spec ('handoff apply FILE')";
      case FenceRefused h ->
          h.node
              + " could not be powered off ("
              + h.detail
              + "), so its group must not start elsewhere until it is off ('handoff doctor' checks the permission)";
      case FenceUnconfirmed h ->
          "the cloud does not confirm that "
              + h.node
              + " is off (its zone may be down), so its group must not start elsewhere yet; if you"
              + " know that the node is off, take it out of the spec ('handoff apply FILE')";
      case RecordBehind _ ->
          "the cluster's record has lost its latest decisions, as after a restore from a backup, so nothing fails over until you apply your spec again ('handoff apply FILE'); that stops no service";
      case RecordTooLarge h ->
          "the record cannot be saved ("
              + h.detail
              + "), so nothing is moved until the record fits ('handoff apply' with a smaller spec)";
    };
  }
}
