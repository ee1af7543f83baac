package dev.handoff.controller.record;

import dev.handoff.events.Notice;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a node that a pool has launched.
 *
 * <pre>
 *   JOINING ──► READY ──► GONE
 *      │          ▲        ▲
 *      └─► UNFIT ─┴────────┘
 * </pre>
 *
 * @param since when the member was added or, in the stage GONE, when it was removed
 * @param unpaired whether the member may still be reported as replacing another member or, in the
 *     stage GONE, as being replaced
 * @param predecessor the member that this member has replaced, or null if there is none
 * @param notice the cloud's termination notice from the member's last heartbeat, or null if there
 *     is none
 * @param released whether the terminate hook was completed for that notice
 * @param repeatUntil the time until which the call to complete a hook is repeated, because the hook
 *     may not have been waiting yet; or null if the call is not repeated
 * @param upSince the time since which a joining member has been up, with only earlier failures or
 *     missing evidence of readiness delaying its launch hook; otherwise null
 * @param unlistedSince the time since which the cloud has reported the instance id as unknown, or
 *     null if the cloud knows it
 */
@RecordBuilder
public record PoolMember(
    String pool,
    Stage stage,
    Instant since,
    boolean unpaired,
    @Nullable String predecessor,
    @Nullable Notice notice,
    boolean released,
    @Nullable Instant repeatUntil,
    @Nullable Instant upSince,
    @Nullable Instant unlistedSince)
    implements PoolMemberBuilder.With {

  /** The stage of a member's lifecycle. */
  public enum Stage {
    /** The member is not ready to take over yet, so its launch hook has not been completed. */
    JOINING,
    /** The member cannot take over, and an alert has reported the reason. */
    UNFIT,
    /** The member's launch hook is completed. */
    READY,
    /**
     * The member is terminated and no longer a node. Its entry is kept for a while, so that the
     * journal can report which member replaced it.
     */
    GONE
  }

  public static PoolMember joining(String pool, Instant now, boolean mayReplace) {
    return new PoolMember(
        pool, Stage.JOINING, now, mayReplace, null, null, false, null, null, null);
  }

  public boolean awaitsLaunchHook() {
    return stage == Stage.JOINING || stage == Stage.UNFIT;
  }

  /** Returns whether the cloud has announced that it will definitely terminate the member. */
  public boolean isLeaving() {
    return notice != null && notice.isFinal();
  }

  /**
   * Returns a copy that marks the member as removed. Only a member that had become ready can later
   * be reported as replaced.
   */
  public PoolMember withRemoval(Instant now) {
    return new PoolMember(
        pool, Stage.GONE, now, stage == Stage.READY, null, null, false, null, null, null);
  }

  public PoolMember withPairing(@Nullable String replaced) {
    return withUnpaired(false).withPredecessor(replaced);
  }

  /**
   * Returns a copy with a new termination notice, for which the terminate hook has not been
   * completed yet.
   */
  @Override
  public PoolMember withNotice(@Nullable Notice next) {
    return with().notice(next).released(false).build();
  }
}
