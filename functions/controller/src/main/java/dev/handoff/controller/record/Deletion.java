package dev.handoff.controller.record;

import dev.handoff.events.DeletionPolicy;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The intent to forget a cluster. It is carried out by whoever is invoked next, and can be taken
 * back until the record is gone.
 *
 * @param policy what is to become of the addresses
 * @param by who asked for it, as far as that is known
 * @param callsMayLandUntil until then a call to take addresses off may still take effect; no other
 *     evaluation makes one before that. Null: none is outstanding
 * @param stuck what the cloud objected to, if people have been told of it; null otherwise
 * @param done all that was wanted is so, and the last journal entry is written. What is left is to
 *     deliver it, to forget the nodes, and to remove the record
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

  public Deletion late(@Nullable Instant until) {
    return new Deletion(policy, by, until, stuck, done);
  }

  public Deletion stuck(@Nullable String objection) {
    return new Deletion(policy, by, callsMayLandUntil, objection, done);
  }

  public Deletion finished() {
    return new Deletion(policy, by, callsMayLandUntil, stuck, true);
  }
}
