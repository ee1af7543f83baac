package dev.handoff.beacon.loop.message;

import java.util.List;
import java.util.Map;

/**
 * What the next beacon of this boot needs to continue the {@code Lease}. Times are machine uptime.
 *
 * @param stopAtNanos when self-fencing begins to stop the services
 * @param endNanos when what still runs is killed
 * @param postponed whether the stop has been postponed already
 * @param epochs of the accepted orders, by group
 * @param held the groups that stay down until the controller confirms them, each with the epoch
 *     that it had
 * @param running the managed exclusive services that may be running
 */
public record SavedLease(
    long stopAtNanos,
    long endNanos,
    boolean postponed,
    Map<String, Long> epochs,
    Map<String, Long> held,
    List<String> running) {

  public SavedLease {
    epochs = Map.copyOf(epochs);
    held = Map.copyOf(held);
    running = List.copyOf(running);
  }
}
