package dev.handoff.controller.record;

import dev.handoff.events.json.OmittedIfFalse;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of a switchover that may still be rolled back. The state is dropped when the new owner
 * has served for {@link #LENGTH} and has passed the outside check. After a failure it is kept, so
 * that the operator's command can report what happened.
 *
 * @param from the previous owner
 * @param since when the group was first asked to leave the previous owner
 * @param until when the new owner will have served for long enough, or null if it is not serving
 *     yet
 * @param failedOn the last new owner that has failed, or null if none has
 * @param failure a phrase that names the failed new owner and its problem, or null if none has
 *     failed
 * @param over whether the probation has ended, so that the switchover is no longer rolled back
 */
@RecordBuilder
public record Probation(
    String from,
    Instant since,
    @Nullable Instant until,
    @Nullable String failedOn,
    @Nullable String failure,
    @OmittedIfFalse boolean over)
    implements ProbationBuilder.With {

  /**
   * How long a new owner must serve before a switchover is final. A server with a broken
   * configuration usually exits within this time.
   */
  public static final Duration LENGTH = Duration.ofSeconds(10);

  /**
   * Returns a probation that starts at the given time, for a group that is about to leave its
   * owner.
   */
  public static Probation of(String from, Instant since) {
    return new Probation(from, since, null, null, null, false);
  }

  /** Returns the probation as it is kept after its end, or null if it has no failure to report. */
  public @Nullable Probation withEnd() {
    return failure == null ? null : withOver(true);
  }
}
