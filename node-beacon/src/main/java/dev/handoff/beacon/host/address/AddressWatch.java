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
   * @param onAddressRemoved called once with the task of each removed address
   */
  AddressWatch(LongConsumer onAddressRemoved) {
    this.onAddressRemoved = onAddressRemoved;
  }

  /** Watches an address that this task has put on an interface, or found there. */
  void startWatching(InetAddress address, long taskNumber) {
    taskByAddress.put(address, taskNumber);
    if (!listening.getAndSet(true)) {
      Thread.ofPlatform().name("address-watch").daemon().start(this::listenForAddressRemovals);
    }
  }

  /** Stops watching before an intentional removal. */
  void stopWatching(InetAddress address) {
    taskByAddress.remove(address);
  }

  private void listenForAddressRemovals() {
    try {
      KernelEvents removals = KernelEvents.subscribeToAddressRemovals();
      while (true) {
        // The first address may have been removed before this thread began to listen.
        reportRemovedAddresses();
        removals.awaitChange();
      }
    } catch (IOException _) {
      // The monitors still check every few seconds.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void reportRemovedAddresses() {
    List<Nic> nics;
    try {
      nics = Nic.all();
    } catch (IOException _) {
      return; // The next removal or a monitor checks again.
    }
    for (Map.Entry<InetAddress, Long> entry : Map.copyOf(taskByAddress).entrySet()) {
      boolean isPresent = !Holders.interfacesWithAddress(entry.getKey(), nics).isEmpty();
      if (!isPresent && taskByAddress.remove(entry.getKey(), entry.getValue())) {
        onAddressRemoved.accept(entry.getValue());
      }
    }
  }
}
