package dev.handoff.controller.record;

import dev.handoff.events.json.OmittedIfFalse;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of a switchover that may still be rolled back. It is dropped when the new owner has
 * served for {@link #LENGTH} and has passed the outside check. After a failure it is kept, so that
 * the command can say what has happened.
 *
 * @param from the former owner
 * @param since when the group was first sent away from it
 * @param until when the present owner will have served for long enough; null: it does not serve yet
 * @param failedOn the last new owner that has failed; null: none
 * @param failure what went wrong on a new owner, as a phrase that names it; null: nothing
 * @param over whether nothing is rolled back any more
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

  /** A server with a broken configuration usually exits within this time. */
  public static final Duration LENGTH = Duration.ofSeconds(10);

  /** Returns a probation that begins now, for a group that is to leave its owner. */
  public static Probation of(String from, Instant since) {
    return new Probation(from, since, null, null, null, false);
  }
}
