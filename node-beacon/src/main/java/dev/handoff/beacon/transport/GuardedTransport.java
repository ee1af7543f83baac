package dev.handoff.beacon.transport;

import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Converts internal transport errors into failed results. Otherwise the calling thread would die,
 * and the loop would never receive the call's result.
 */
public final class GuardedTransport implements Transport {

  private final Transport transport;
  private final Consumer<Throwable> log;

  /**
   * Wraps a transport.
   *
   * @param log receives each error with its stack trace
   */
  public GuardedTransport(Transport transport, Consumer<Throwable> log) {
    this.transport = transport;
    this.log = log;
  }

  @Override
  public Reply publish(Beat beat) {
    try {
      return callCatchingInternalErrors(() -> transport.publish(beat));
    } catch (StoreUnavailableException e) {
      return new Reply.Failed(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Optional<Reply> publishAndReadPeers(Beat beat, List<Plan.Peer> peers) {
    try {
      return callCatchingInternalErrors(() -> transport.publishAndReadPeers(beat, peers));
    } catch (StoreUnavailableException e) {
      return Optional.of(new Reply.Failed(String.valueOf(e.getMessage())));
    }
  }

  @Override
  public List<PeerBeat> readPeers(List<Plan.Peer> peers) throws StoreUnavailableException {
    return callCatchingInternalErrors(() -> transport.readPeers(peers));
  }

  @Override
  public @Nullable Orders readOrders() throws StoreUnavailableException {
    return callCatchingInternalErrors(() -> Optional.ofNullable(transport.readOrders()))
        .orElse(null);
  }

  @Override
  public StoredPlan readPlan() throws StoreUnavailableException {
    return callCatchingInternalErrors(transport::readPlan);
  }

  /**
   * Runs a call, and converts an unexpected error into a {@link StoreUnavailableException}. This
   * includes linkage errors, which a broken class or library throws on first use.
   */
  private <T> T callCatchingInternalErrors(Call<T> call) throws StoreUnavailableException {
    try {
      return call.run();
    } catch (RuntimeException | LinkageError e) {
      log.accept(e);
      throw new StoreUnavailableException("internal beacon error: " + e, e);
    }
  }

  private interface Call<T> {
    T run() throws StoreUnavailableException;
  }
}
