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
 * @param since when it was added; once it is gone, when it was removed
 * @param unpaired it may still be named as the successor of another member; once it is gone, as the
 *     predecessor
 * @param predecessor the member that it has replaced; null: none
 * @param notice the cloud's notice in its last beat; null: none
 * @param released whether its terminate hook was completed for that notice
 * @param repeatUntil until then the last completion of a hook is repeated, because it may have come
 *     before the hook waited; null: it is not
 * @param upSince while its launch hook waits: since when nothing but an earlier failure or a
 *     missing proof speaks against it; null: more does
 * @param unlistedSince since when the cloud denies knowing the instance; null: it does not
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

  /** How far a member is. */
  public enum Stage {
    /** The member could not take over yet, so its launch hook waits. */
    JOINING,
    /** The member cannot take over, and an alert has said why. */
    UNFIT,
    /** The member's launch hook is completed. */
    READY,
    /**
     * The member is terminated and no longer a node. It is remembered for a while, to name its
     * successor.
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

  /** Returns whether the cloud will surely take the member away. */
  public boolean isLeaving() {
    return notice != null && notice.isFinal();
  }

  /** Returns the member after its removal. One that never served leaves no place to fill. */
  public PoolMember withRemoval(Instant now) {
    return new PoolMember(
        pool, Stage.GONE, now, stage == Stage.READY, null, null, false, null, null, null);
  }

  public PoolMember withPairing(@Nullable String replaced) {
    return withUnpaired(false).withPredecessor(replaced);
  }

  /** Returns a copy with another notice, for which no hook has been completed. */
  @Override
  public PoolMember withNotice(@Nullable Notice next) {
    return with().notice(next).released(false).build();
  }
}
