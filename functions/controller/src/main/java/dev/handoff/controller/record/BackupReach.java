package dev.handoff.controller.record;

import dev.handoff.events.json.OmittedIfFalse;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a group's owner finds when it runs the check from outside against a backup. It exists from
 * the first pass on, so a server that listens only on the floating address never has one.
 *
 * @param check the id of the check that has passed on the node as a backup, in any boot
 * @param passes whether it passes now, in the node's present boot
 * @param failure null: it is not known to fail while the node reports that its services run
 */
public record BackupReach(String check, @OmittedIfFalse boolean passes, @Nullable Failure failure) {

  /**
   * A check that fails.
   *
   * @param since when an evaluation first saw it fail, without a break since
   * @param by the node that runs the check
   * @param detail the error that this node has reported
   * @param lasting whether it has failed for long enough to count
   */
  public record Failure(Instant since, String by, String detail, @OmittedIfFalse boolean lasting) {}

  /** Returns a copy that knows only that the check has passed once. */
  public BackupReach withoutResult() {
    return new BackupReach(check, false, null);
  }

  /** Returns how the check fails, as a phrase about the backup, once that counts. */
  public Optional<String> finding() {
    return Optional.ofNullable(failure)
        .filter(Failure::lasting)
        .map(found ->
            "its services run, but the outside-check from %s finds: %s"
                .formatted(found.by(), found.detail()));
  }
}
