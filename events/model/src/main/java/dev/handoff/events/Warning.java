package dev.handoff.events;

import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.PlainText;
import org.jspecify.annotations.Nullable;

/**
 * A condition that the controller does not end by itself, and that a person should know of.
 *
 * @param group the affected group; null: the whole cluster or node
 * @param resource the affected service or address; null: none in particular
 * @param node the affected node; null: none in particular
 * @param detail the reason as one line of at most 400 characters; may be empty
 */
public record Warning(
    Kind kind,
    @Nullable String group,
    @Nullable String resource,
    @Nullable String node,
    String detail) {

  public Warning {
    detail = PlainText.line(detail, 400);
  }

  /** The conditions; docs/reference/alerts.md says when each is alerted. */
  public enum Kind {
    CHECK_UNAVAILABLE,
    NEVER_PASSED,
    PLAN_REFUSED,
    CANNOT_START,
    FAILURE_NOT_HANDLED,
    GROUP_DOWN,
    SEVERAL_PRIMARIES,
    NOT_REACHED,
    FAILS_EVERYWHERE,
    OWNER_UNREACHABLE,
    CANNOT_FAIL_OVER,
    CANNOT_LEAVE,
    FAILSAFE,
    LINK_DOWN,
    ADDRESS_CONTESTED,
    ADDRESS_UNREADABLE,
    MOVE_REFUSED,
    MOVE_FAILED,
    FAILOVER_DENIED,
    DECISION_LOOP,
    MAINTENANCE,
    MAINTENANCE_ENDING,
    STANDBY,
    BAN
  }

  /** Returns what identifies the condition while its detail changes. */
  public String key() {
    return Kebab.of(kind) + word(group) + word(resource) + word(node);
  }

  private static String word(@Nullable String name) {
    return name == null ? "" : " " + name;
  }

  /** Returns the condition in a few words, without its detail. */
  public String title() {
    return switch (kind) {
      case CHECK_UNAVAILABLE -> resource + " cannot be checked on " + node;
      case NEVER_PASSED -> resource + " is unproven";
      case NOT_REACHED -> group + " cannot be reached from outside";
      case PLAN_REFUSED -> node + " refuses the spec";
      case CANNOT_START -> node + " would not be able to start " + resource;
      case FAILURE_NOT_HANDLED -> resource + " is down on " + node + " and is not restarted";
      case FAILSAFE -> node + " cannot reach the store and keeps its groups";
      case LINK_DOWN -> "the peer link is down";
      case FAILS_EVERYWHERE -> resource + " keeps failing, and no other node can take over";
      case OWNER_UNREACHABLE -> node + " is unreachable, and no other node can take over " + group;
      case CANNOT_FAIL_OVER -> group + " is served, but cannot fail over";
      case CANNOT_LEAVE ->
          group + " will go down with " + node + ", which is about to be terminated";
      case GROUP_DOWN -> group + " is not served";
      case SEVERAL_PRIMARIES -> group + " has more than one primary";
      case ADDRESS_CONTESTED -> "something else keeps taking " + resource;
      case ADDRESS_UNREADABLE -> "the cloud does not show where " + resource + " points";
      case MOVE_REFUSED -> "the cloud refused to move " + group + " to " + node;
      case MOVE_FAILED -> node + " still serves " + group + ", because a move has failed";
      case FAILOVER_DENIED -> "the cloud would deny a failover of " + group;
      case DECISION_LOOP -> "the controller does not come to a decision";
      case MAINTENANCE -> "maintenance is still on";
      case MAINTENANCE_ENDING -> "maintenance ends soon";
      case STANDBY -> node + " is still on standby";
      case BAN -> group + " is still banned from " + node;
    };
  }

  /** Returns the title and the detail. */
  public String describe() {
    return detail.isEmpty() ? title() : title() + ": " + detail;
  }
}
