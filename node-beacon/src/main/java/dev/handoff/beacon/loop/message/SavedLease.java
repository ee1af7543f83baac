package dev.handoff.beacon.loop.message;

import java.util.List;
import java.util.Map;

/**
 * The saved state that lets a restarted beacon continue the {@code Lease}. It is valid until the
 * machine reboots, and its times are machine uptime.
 *
 * @param stopAtNanos the time at which self-fencing starts to stop the services
 * @param endNanos the time at which services that are still running are killed
 * @param postponed whether the stop has already been postponed
 * @param epochs the epochs of the accepted orders, by group
 * @param held the groups that stay down until the controller confirms them, each with the epoch
 *     that it had when it was stopped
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
