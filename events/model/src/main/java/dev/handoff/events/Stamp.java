package dev.handoff.events;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the version of the cluster record from which orders were derived.
 *
 * @param incarnation the id that the record got when it was created. A cluster that is deleted and
 *     created again gets a new id. Incarnations are only compared for equality
 * @param revision the {@code ClusterStore}'s version of the record, which grows with each commit
 */
public record Stamp(String incarnation, long revision) {
  /**
   * Returns whether this stamp is a later revision of the same cluster record as the other stamp.
   */
  public boolean isAfter(Stamp other) {
    return incarnation.equals(other.incarnation) && revision > other.revision;
  }

  /**
   * Returns whether orders with this stamp may replace the stored orders.
   *
   * <p>If both come from the same incarnation of the cluster record, this stamp must have the
   * higher revision. Otherwise the write is a compare-and-swap. For example, a controller may be
   * paused while its cluster is destroyed and created again. The compare-and-swap keeps that
   * controller from overwriting the new cluster's orders.
   *
   * @param stored the stamp of the stored orders, or null if the orders are missing or malformed
   * @param expected the stamp that the writer found in the store before it last read the cluster
   *     record, or null if it found no valid orders
   */
  public boolean mayReplace(@Nullable Stamp stored, @Nullable Stamp expected) {
    return (stored != null && stored.incarnation.equals(incarnation))
        ? isAfter(stored)
        : Objects.equals(stored, expected);
  }
}
