package dev.handoff.controller.record;

import org.jspecify.annotations.Nullable;

/**
 * A node that may be running a group, because it was or may have been ordered to start the group.
 *
 * @param epoch the highest epoch for which the node may have a start order
 * @param boot the node's boot id when it got the order, or null if the holder was inferred from a
 *     heartbeat
 * @param partial whether an order of that epoch left out some resources
 */
public record Holder(long epoch, @Nullable String boot, boolean partial) {

  /**
   * Returns the entry for a node that may be running a group although the record has no start order
   * for it.
   */
  public static Holder inferred(long epoch) {
    return new Holder(epoch, null, false);
  }

  /**
   * Returns this holder updated with a new start order. An order of a later epoch replaces the
   * holder. Otherwise the boot id is kept, and the result is partial if either order was.
   */
  Holder merge(Holder order) {
    return epoch < order.epoch ? order : new Holder(epoch, boot, partial || order.partial);
  }
}
