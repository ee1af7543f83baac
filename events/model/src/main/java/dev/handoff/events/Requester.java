package dev.handoff.events;

import org.jspecify.annotations.Nullable;

/**
 * The sender of a manual move or ban.
 *
 * @param by the caller as the cloud names it, such as an ARN, or null if the caller is unknown
 * @param drill whether {@code handoff drill} sent the command
 */
public record Requester(@Nullable String by, boolean drill) {

  /**
   * Returns a requester, or null if the caller is unknown and the command is not part of a drill.
   */
  public static @Nullable Requester of(@Nullable String by, boolean drill) {
    return by == null && !drill ? null : new Requester(by, drill);
  }

  /**
   * Describes a drill and its caller, such as {@code drill by alice}. An ARN is shortened to its
   * last segment.
   */
  String describeDrill() {
    return by == null
        ? "drill"
        : "drill by " + by.substring(Math.max(by.lastIndexOf('/'), by.lastIndexOf(':')) + 1);
  }
}
