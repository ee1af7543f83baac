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
 * Converts internal transport errors into failed results. Otherwise the thread would die while the
 * loop waits for it.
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
      return guarded(() -> transport.publish(beat));
    } catch (StoreUnavailableException e) {
      return new Reply.Failed(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Optional<Reply> exchange(Beat beat, List<Plan.Peer> peers) {
    try {
      return guarded(() -> transport.exchange(beat, peers));
    } catch (StoreUnavailableException e) {
      return Optional.of(new Reply.Failed(String.valueOf(e.getMessage())));
    }
  }

  @Override
  public List<PeerBeat> peers(List<Plan.Peer> peers) throws StoreUnavailableException {
    return guarded(() -> transport.peers(peers));
  }

  @Override
  public @Nullable Orders orders() throws StoreUnavailableException {
    return guarded(() -> Optional.ofNullable(transport.orders())).orElse(null);
  }

  @Override
  public StoredPlan plan() throws StoreUnavailableException {
    return guarded(transport::plan);
  }

  /** A broken class or library throws a linkage error on first use. */
  private <T> T guarded(Call<T> call) throws StoreUnavailableException {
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
