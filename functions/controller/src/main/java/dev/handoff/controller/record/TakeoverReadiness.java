package dev.handoff.controller.record;

import dev.handoff.events.json.OmittedIfFalse;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a node has shown about its readiness for one group. Time alone clears none of its failures.
 *
 * @param readySince when an evaluation first saw the node ready, without a break since; null: it is
 *     not ready, or the spec has no failback delay
 * @param failedTakeover null: the group's last attempt on the node has not failed, or that was
 *     cleared
 * @param outside null: the group's outside check has shown nothing about the node
 * @param awaitsCleanup whether the group was adopted on another node after maintenance, and may not
 *     fail back to this one before a cleanup. A reboot does not clear that
 */
@RecordBuilder
public record TakeoverReadiness(
    @Nullable Instant readySince,
    @Nullable FailedTakeover failedTakeover,
    @Nullable OutsideResult outside,
    @OmittedIfFalse boolean awaitsCleanup)
    implements TakeoverReadinessBuilder.With {

  public static final TakeoverReadiness NONE = new TakeoverReadiness(null, null, null, false);

  /**
   * A failed start or a failed probation. It lasts until the group starts on the node, the node
   * reboots, one of the services is changed, or an operator runs a cleanup.
   *
   * @param at when it happened, by the controller's clock
   * @param why what went wrong, as a phrase
   * @param inSwitchover whether it has interrupted a group that served on another node
   */
  public record FailedTakeover(Instant at, String why, @OmittedIfFalse boolean inSwitchover) {}

  /**
   * Returns what outlasts a reboot. The only node on which the check has passed reboots, and its
   * successor drops clients. If the pass were forgotten, nobody would be alerted.
   */
  public TakeoverReadiness withNewBoot() {
    return NONE.withAwaitsCleanup(awaitsCleanup)
        .withOutside(outside == null ? null : outside.withoutFailure().withPassesAsBackup(false));
  }

  /** Returns a copy without failures. */
  public TakeoverReadiness withCleanup() {
    return withFailedTakeover(null)
        .withAwaitsCleanup(false)
        .withOutside(outside == null ? null : outside.withoutFailure());
  }

  /** Returns the outside check's lasting failure on the node; empty: there is none. */
  public Optional<OutsideResult.Finding> outsideCheckFinding() {
    return Optional.ofNullable(outside).map(OutsideResult::finding);
  }

  /** Returns since when the outside check fails on the node; empty: no node reports that. */
  public Optional<Instant> failingSince() {
    return Optional.ofNullable(outside).map(OutsideResult::failingSince);
  }
}
