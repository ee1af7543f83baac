package dev.handoff.events;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Names the cluster record from which orders were derived.
 *
 * @param incarnation the id that the record got when it was created. A cluster that is created
 *     again gets another one. Incarnations are only compared for equality
 * @param revision the {@code ClusterStore}'s version of the record, which grows with each commit
 */
public record Stamp(String incarnation, long revision) {
  /** Whether this is a later revision of the same incarnation. */
  public boolean isAfter(Stamp other) {
    return incarnation.equals(other.incarnation) && revision > other.revision;
  }

  /**
   * Whether orders with this stamp may replace the stored ones. Within an incarnation the revision
   * decides. Otherwise it is a compare-and-swap, so that a function which was paused while its
   * cluster was destroyed and created again cannot take the node back.
   *
   * @param stored the stamp of the stored orders; null: there are none, or they are malformed
   * @param expected what the writer had read in its place, before it last read the record
   */
  public boolean mayReplace(@Nullable Stamp stored, @Nullable Stamp expected) {
    return (stored != null && stored.incarnation.equals(incarnation))
        ? isAfter(stored)
        : Objects.equals(stored, expected);
  }
}
