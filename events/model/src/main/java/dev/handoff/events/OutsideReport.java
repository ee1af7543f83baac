package dev.handoff.events;

import dev.handoff.events.json.Json;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.text.PlainText;
import org.jspecify.annotations.Nullable;

/**
 * The result of a group's {@link OutsideCheck}, as reported by the node that ran the check. The
 * node reports each change immediately.
 *
 * @param peer the node whose own address was checked, or null if the group's floating IP was
 *     checked
 * @param epoch the epoch of the group's order when the check started. The report does not apply to
 *     the owner of another epoch
 * @param check the {@linkplain dev.handoff.events.OutsideReport#idOf id} of the check's definition
 * @param boot the {@link #shortBootId} of the backup that the owner checked, or null if the report
 *     is about the owner
 * @param failure the failure, or null if the check passes
 */
public record OutsideReport(
    String group,
    @Nullable String peer,
    long epoch,
    String check,
    @Nullable String boot,
    @Nullable Failure failure) {

  /** Sanitises each name to one line of at most {@value Beat#MAX_LENGTH} characters. */
  public OutsideReport {
    group = PlainText.line(group, Beat.MAX_LENGTH);
    peer = peer == null ? null : PlainText.line(peer, Beat.MAX_LENGTH);
    check = PlainText.line(check, Beat.MAX_LENGTH);
    boot = boot == null ? null : PlainText.line(boot, Beat.MAX_LENGTH);
  }

  /**
   * Returns a short hash of a boot id. The id is shortened so that a heartbeat fits into one billed
   * write unit of the store.
   */
  public static String shortBootId(String boot) {
    return Integer.toHexString(boot.hashCode());
  }

  /**
   * The failure of an outside check.
   *
   * @param reports the number of times that the node has reported this failure. The node keeps
   *     increasing the number for a while, because each change triggers an evaluation, and the
   *     serverless controller has no timer of its own
   * @param detail the error message, sanitised to one short line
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
   * Returns a short hash that identifies the definition of an outside check, so that an earlier
   * pass does not count for a changed check.
   *
   * <p>Beacons and controllers of different versions must compute the same hash. It is therefore
   * based on the check's JSON, which omits the members that are not set.
   */
  public static String idOf(OutsideCheck outside) {
    return Integer.toHexString(Json.write(outside.check()).hashCode());
  }
}
