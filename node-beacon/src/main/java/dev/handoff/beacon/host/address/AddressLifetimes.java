package dev.handoff.beacon.host.address;

import dev.handoff.beacon.linux.Rtnetlink;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Sets address lifetimes in the kernel. Updates run in order on a dedicated, lazily started thread,
 * because the kernel can block the caller while it changes an interface.
 */
public final class AddressLifetimes {

  private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

  private final ExecutorService executor =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("address-lifetimes").daemon().factory());
  private final LongSupplier clock;
  private final Logger log;
  private String lastError = "";

  /**
   * Creates the instance without starting its thread or calling the kernel.
   *
   * @param clock the loop's clock; called from any thread
   * @param log receives each error once, on another thread
   */
  public AddressLifetimes(LongSupplier clock, Logger log) {
    this.clock = clock;
    this.log = log;
  }

  /** Queues a lease renewal. Renewals run in order. */
  public void renewLease(Action.RenewLease action) {
    executor.execute(() -> setLifetimeAndLogErrors(action));
  }

  private void setLifetimeAndLogErrors(Action.RenewLease action) {
    String error = "";
    try {
      setLifetime(action);
    } catch (IOException e) {
      error = "cannot renew an address lease: " + e.getMessage();
    }
    if (!error.isEmpty() && !error.equals(lastError)) {
      log.warn(error);
    }
    lastError = error;
  }

  /**
   * Sets the address's lifetime in the kernel to the remaining time of the lease.
   *
   * <p>Does nothing if less than a second of the lease remains. Also does nothing if the address is
   * missing, because only a start action, which checks with the cloud first, may add it again.
   *
   * @throws IOException if the kernel refuses, or if the address must not expire, for example
   *     because other addresses would be removed with it
   */
  void setLifetime(Action.RenewLease action) throws IOException {
    Nic.ADDRESS_CHANGE_LOCK.lock();
    try {
      setLifetimeIfAddressPresent(action);
    } finally {
      Nic.ADDRESS_CHANGE_LOCK.unlock();
    }
  }

  private void setLifetimeIfAddressPresent(Action.RenewLease action) throws IOException {
    ServiceType.InterfaceAddress kind = (ServiceType.InterfaceAddress) action.service().kind();
    InetAddress address = InetAddress.ofLiteral(kind.address());
    Optional<Nic> nic = Holders.findInterface(address);
    if (nic.isEmpty()) {
      return;
    }
    if (!action.isPermanent()) {
      String refusalReason = AddressDriver.removalBlocker(nic.get(), address);
      if (refusalReason != null) {
        throw new IOException(refusalReason);
      }
    }
    long remainingSeconds =
        action.isPermanent()
            ? Rtnetlink.FOREVER
            : (action.untilNanos() - clock.getAsLong()) / SECOND_NANOS;
    for (Rtnetlink.Entry entry : Lingering.kernelEntriesFor(address)) {
      // Do not extend the lifetime of an address that is about to be removed after a move. The
      // address may have moved while this renewal waited in the queue.
      if (remainingSeconds >= 1 && !Lingering.isLingering(entry)) {
        Rtnetlink.setLifetime(entry, new Rtnetlink.Lifetime(remainingSeconds, remainingSeconds));
      }
    }
  }
}
