package dev.handoff.events;

import org.jspecify.annotations.Nullable;

/**
 * Who has asked for a move or a ban.
 *
 * @param by the caller as the cloud names it, such as an ARN; null: not known
 * @param drill whether {@code handoff drill} sent the command
 */
public record Requester(@Nullable String by, boolean drill) {

  /** Returns null if there is nothing to record. */
  public static @Nullable Requester of(@Nullable String by, boolean drill) {
    return by == null && !drill ? null : new Requester(by, drill);
  }

  /** Returns {@code drill by alice}, with the last part of an ARN as the name. */
  String describeDrill() {
    return by == null
        ? "drill"
        : "drill by " + by.substring(Math.max(by.lastIndexOf('/'), by.lastIndexOf(':')) + 1);
  }
}
