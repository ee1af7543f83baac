package dev.handoff.tools.acceptance;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A measured failover. All durations start at the cause, on the clock of the affected machine. The
 * controller and the nodes have their own clocks, which a cloud keeps within a few milliseconds.
 *
 * @param check the check that it was made for
 * @param at when the cause happened
 * @param detected until the controller's first journal entry about the cause
 * @param decided until the decision to move the group
 * @param reported from the failure until the decision, as the node and the controller measured it
 */
public record Failover(
    AcceptanceCheck check,
    String from,
    String to,
    Instant at,
    Duration detected,
    Duration decided,
    Duration reported,
    List<Arrival> arrivals) {

  /** A call's effect may be visible before its response. It was accepted by then. */
  private static final Duration RESPONSE_MARGIN = Duration.ofSeconds(10);

  public Failover {
    arrivals = List.copyOf(arrivals);
  }

  /**
   * The move of one address to the new node.
   *
   * @param kind for example {@code elastic-ip}
   * @param accepted until the cloud accepted the call; null: not known
   * @param seen until the cloud showed the address at the new node
   * @param lag from then until the client got an answer again: how far the packets lag behind the
   *     API, plus the start of the service; null: the client has not waited
   * @param waited the longest time without an answer to a client that asks all the time
   * @param client where that client runs
   */
  public record Arrival(
      String address,
      String kind,
      @Nullable Duration accepted,
      Duration seen,
      @Nullable Duration lag,
      Duration waited,
      String client) {}

  /** Returns the longest wait of any client. */
  public Duration waited() {
    return arrivals.stream().map(Arrival::waited).max(Duration::compareTo).orElse(Duration.ZERO);
  }

  /** Returns a copy with the times at which the cloud accepted the calls. */
  Failover withAcceptedCalls(AcceptedCalls calls) {
    List<Arrival> known =
        arrivals.stream()
            .map(a ->
                new Arrival(
                    a.address, a.kind, accepted(a, calls), a.seen, a.lag, a.waited, a.client))
            .toList();
    return new Failover(check, from, to, at, detected, decided, reported, known);
  }

  private @Nullable Duration accepted(Arrival arrival, AcceptedCalls calls) {
    if (arrival.accepted != null) {
      return arrival.accepted;
    }
    return calls
        .of(arrival.address, at, at.plus(arrival.seen).plus(RESPONSE_MARGIN))
        .map(call -> Duration.between(at, call))
        .map(taken -> taken.compareTo(arrival.seen) < 0 ? taken : arrival.seen)
        .orElse(null);
  }

  /** The times at which the cloud accepted address moves. */
  @FunctionalInterface
  public interface AcceptedCalls {
    /** Returns the last such call in the interval, or empty if none is known. */
    Optional<Instant> of(String address, Instant from, Instant until);
  }
}
