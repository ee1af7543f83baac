package dev.handoff.controller.record;

import dev.handoff.events.DeletionPolicy;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The request to delete a cluster. The next evaluation carries it out. It can be cancelled until it
 * is done.
 *
 * @param policy whether the addresses are kept or released
 * @param by the caller, or null if unknown
 * @param callsMayLandUntil the time until which a call to release the addresses may still take
 *     effect, or null if no call is outstanding. No other evaluation repeats the call before this
 *     time
 * @param stuck the cloud's error message once an alert has reported it, or otherwise null
 * @param done whether the policy has been carried out and the last journal entry is in the outbox.
 *     It then remains to deliver that entry, store the nodes' final orders, and remove the record
 */
public record Deletion(
    DeletionPolicy policy,
    @Nullable String by,
    @Nullable Instant callsMayLandUntil,
    @Nullable String stuck,
    boolean done) {

  public static Deletion of(DeletionPolicy policy, @Nullable String by) {
    return new Deletion(policy, by, null, null, false);
  }

  public Deletion withCallsMayLandUntil(@Nullable Instant until) {
    return new Deletion(policy, by, until, stuck, done);
  }

  public Deletion withStuck(@Nullable String cloudError) {
    return new Deletion(policy, by, callsMayLandUntil, cloudError, done);
  }

  public Deletion withDone() {
    return new Deletion(policy, by, callsMayLandUntil, stuck, true);
  }
}
