package dev.handoff.beacon.host.address;

import dev.handoff.beacon.linux.KernelEvents;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

/**
 * Detects immediately when another program removes an address. A restart of systemd-networkd does
 * that, and so does every systemd upgrade on Debian 13. The address monitor would notice only
 * seconds later.
 *
 * <p>A dedicated thread listens to the kernel. It starts with the first address and runs until the
 * process exits.
 */
final class AddressWatch {

  private final Map<InetAddress, Long> taskByAddress = new ConcurrentHashMap<>();
  private final AtomicBoolean listening = new AtomicBoolean();
  private final LongConsumer onAddressRemoved;

  /**
   * Creates an empty watch.
   *
   * @param onAddressRemoved called once for each removed address, with the number of the task that
   *     added or found the address
   */
  AddressWatch(LongConsumer onAddressRemoved) {
    this.onAddressRemoved = onAddressRemoved;
  }

  /**
   * Starts watching for the removal of an address that the given task added to an interface or
   * found there.
   */
  void startWatching(InetAddress address, long taskNumber) {
    taskByAddress.put(address, taskNumber);
    if (!listening.getAndSet(true)) {
      Thread.ofPlatform().name("address-watch").daemon().start(this::listenForAddressRemovals);
    }
  }

  /** Stops watching an address, so that the beacon's own removal of the address is not reported. */
  void stopWatching(InetAddress address) {
    taskByAddress.remove(address);
  }

  private void listenForAddressRemovals() {
    try {
      KernelEvents removals = KernelEvents.subscribeToAddressRemovals();
      while (true) {
        // Check before waiting, because an address may have been removed before this thread
        // subscribed to the kernel's events.
        reportRemovedAddresses();
        removals.awaitChange();
      }
    } catch (IOException _) {
      // Give up if this thread cannot listen to the kernel's events. The address monitors still
      // detect a removal within a few seconds.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void reportRemovedAddresses() {
    List<Nic> nics;
    try {
      nics = Nic.all();
    } catch (IOException _) {
      // Skip this check, because the next removal event or monitor run checks the addresses again.
      return;
    }
    for (Map.Entry<InetAddress, Long> entry : Map.copyOf(taskByAddress).entrySet()) {
      boolean isPresent = !Holders.interfacesWithAddress(entry.getKey(), nics).isEmpty();
      if (!isPresent && taskByAddress.remove(entry.getKey(), entry.getValue())) {
        onAddressRemoved.accept(entry.getValue());
      }
    }
  }
}
