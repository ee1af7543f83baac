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

  private final Map<InetAddress, Long> watched = new ConcurrentHashMap<>();
  private final AtomicBoolean listening = new AtomicBoolean();
  private final LongConsumer removed;

  /**
   * Creates an empty watch.
   *
   * @param removed called once with the task of each removed address
   */
  AddressWatch(LongConsumer removed) {
    this.removed = removed;
  }

  /** Watches an address that this task has put on an interface, or found there. */
  void begin(InetAddress address, long task) {
    watched.put(address, task);
    if (!listening.getAndSet(true)) {
      Thread.ofPlatform().name("address-watch").daemon().start(this::listen);
    }
  }

  /** Stops watching before an intentional removal. */
  void end(InetAddress address) {
    watched.remove(address);
  }

  private void listen() {
    try {
      KernelEvents removals = KernelEvents.ofAddressRemovals();
      while (true) {
        // The first address may have been removed before this thread began to listen.
        checkAddresses();
        removals.await();
      }
    } catch (IOException _) {
      // The monitors still check every few seconds.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void checkAddresses() {
    List<Nic> nics;
    try {
      nics = Nic.all();
    } catch (IOException _) {
      return; // The next removal or a monitor checks again.
    }
    for (Map.Entry<InetAddress, Long> each : Map.copyOf(watched).entrySet()) {
      boolean there = !Holders.of(each.getKey(), nics).isEmpty();
      if (!there && watched.remove(each.getKey(), each.getValue())) {
        removed.accept(each.getValue());
      }
    }
  }
}
