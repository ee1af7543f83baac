package dev.handoff.events;

import dev.handoff.events.json.Json;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.text.PlainText;
import org.jspecify.annotations.Nullable;

/**
 * What a node has found with the {@link OutsideCheck} of a group. Each change is sent at once.
 *
 * @param peer the node whose own address was asked; null: the group's shared address
 * @param epoch of the group's order when the check began. A report says nothing about another owner
 * @param check the {@link dev.handoff.events.OutsideReport#idOf} of the check
 * @param boot the {@link #shortBootId} of the backup that the owner has asked; null: the report is
 *     about the owner
 * @param failure null: the check passes
 */
public record OutsideReport(
    String group,
    @Nullable String peer,
    long epoch,
    String check,
    @Nullable String boot,
    @Nullable Failure failure) {

  /** Reduces each name to one plain line of at most {@value Beat#MAX_LENGTH} characters. */
  public OutsideReport {
    group = PlainText.line(group, Beat.MAX_LENGTH);
    peer = peer == null ? null : PlainText.line(peer, Beat.MAX_LENGTH);
    check = PlainText.line(check, Beat.MAX_LENGTH);
    boot = boot == null ? null : PlainText.line(boot, Beat.MAX_LENGTH);
  }

  /** Returns a short word for a boot, because a beat should fit into one billed write unit. */
  public static String shortBootId(String boot) {
    return Integer.toHexString(boot.hashCode());
  }

  /**
   * How the check fails.
   *
   * @param reports how often the node has reported this failure. The number grows for a while: a
   *     function has no timer, and each change makes it evaluate again
   * @param detail the error, reduced to one short plain line
   */
  public record Failure(int reports, String detail) {
    public Failure {
      detail = PlainText.line(detail, 160);
    }
  }

  /** Returns whether the check passes. */
  public boolean passes() {
    return failure == null;
  }

  /**
   * Returns a short word that changes with what an outside check asks. A changed check has to pass
   * anew. Beacons and functions of different versions must agree on it, so it is made from the
   * JSON, which omits the members that are not set.
   */
  public static String idOf(OutsideCheck outside) {
    return Integer.toHexString(Json.write(outside.check()).hashCode());
  }
}
