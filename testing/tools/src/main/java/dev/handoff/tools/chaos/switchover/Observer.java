package dev.handoff.tools.chaos.switchover;

import dev.handoff.events.Alert;
import dev.handoff.simulation.chaos.StoryCluster;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Notes what the client gets, and the mails. It knows nothing of the controller's record. */
final class Observer {

  private final StoryCluster cluster;
  private final List<Alert> mails = new ArrayList<>();

  private Optional<String> holder = Optional.empty();
  private @Nullable Instant downSince;
  private Instant lastChange;
  private Duration lostEarlier = Duration.ZERO;
  private boolean hasMoved;

  Observer(StoryCluster cluster) {
    this.cluster = cluster;
    lastChange = cluster.now();
    cluster.watch(this::observe);
  }

  private void observe(Fact fact) {
    switch (fact) {
      case Fact.Received received -> mails.add(received.alert());
      case Fact.Led _ -> {
        holder = cluster.holder();
        hasMoved = true;
        lastChange = cluster.now();
      }
      case Fact.OutageBegan _ -> {
        downSince = cluster.now();
        lastChange = downSince;
      }
      case Fact.OutageEnded _ -> {
        lostEarlier = lost();
        downSince = null;
        lastChange = cluster.now();
      }
      default -> {}
    }
  }

  /** Forgets the mails, moves and outages of the past. */
  void reset() {
    mails.clear();
    lostEarlier = Duration.ZERO;
    hasMoved = false;
    downSince = downSince == null ? null : cluster.now();
  }

  /** Returns the node that answers the client; empty: none does. */
  Optional<String> server() {
    return downSince == null ? holder : Optional.empty();
  }

  /** Returns whether nothing has changed for the client for so long. */
  boolean isSteadyFor(Duration time) {
    return !lastChange.plus(time).isAfter(cluster.now());
  }

  /** Returns whether this node has answered every request for so long. */
  boolean hasServed(String node, Duration time) {
    return server().filter(node::equals).isPresent() && isSteadyFor(time);
  }

  /** Returns the sum of all outages. */
  Duration lost() {
    return downSince == null
        ? lostEarlier
        : lostEarlier.plus(Duration.between(downSince, cluster.now()));
  }

  /** Returns whether the address has moved, or the client has lost a request. */
  boolean wasDisturbed() {
    return hasMoved || lost().isPositive();
  }

  List<Alert> mails() {
    return List.copyOf(mails);
  }

  /** Returns what the client gets and has lost, for a message. */
  String describe() {
    return "clients get %s, and have lost %d s"
        .formatted(
            server().map(node -> "answers from " + node).orElse("no answer"), lost().toSeconds());
  }
}
