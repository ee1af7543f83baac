package dev.handoff.controller.record;

import dev.handoff.events.DeletionPolicy;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The request to delete a cluster. The next evaluation carries it out. It can be cancelled until it
 * is done.
 *
 * @param policy what happens to the addresses
 * @param by the caller, if known
 * @param callsMayLandUntil until then a call to take addresses off may still take effect; no other
 *     evaluation makes one before that. Null: none is outstanding
 * @param stuck the cloud's objection, once it has been alerted; otherwise null
 * @param done the policy is fulfilled, and the last journal entry is written. It remains to deliver
 *     that entry, to store the nodes' last orders, and to remove the record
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
