package dev.handoff.ui.operator;

import dev.handoff.controller.port.Time;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.Durations;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.BeatSnapshot.NodeBeat;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a node could take over each group that it may have, for {@code online --wait}.
 *
 * <p>A script takes the other node down next, so one good answer is not enough. The node's last
 * beat may be from just before a reset. Its server may exit a second after each start. The owner's
 * check may have passed just before a patch closed the port. So the node must stay ready for a
 * while, and send a new beat of the same boot in that time.
 */
public final class NodeReadiness {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MIN_READY_DURATION = Duration.ofSeconds(10);

  private final ClusterClient client;
  private final String node;
  private final Time time;

  /** The node's beat when it was first seen ready, without a break since; null: it is not ready. */
  private @Nullable NodeBeat firstReadyBeat;

  private long readySinceNanos;

  /** Creates the wait for one node of the client's cluster. */
  public NodeReadiness(ClusterClient client, String node, Time time) {
    this.client = client;
    this.node = node;
    this.time = time;
  }

  /**
   * Returns when the node is ready. A store that does not answer for a while only delays that.
   *
   * @throws ClusterClientException if the node is not ready within the timeout
   */
  public void await(Duration timeout) throws ClusterClientException {
    long deadlineNanos = time.nanos() + timeout.toNanos();
    for (Optional<String> reason = pollNotReadyReason();
        reason.isPresent();
        reason = pollNotReadyReason()) {
      if (time.nanos() - deadlineNanos >= 0) {
        throw new ClusterClientException(
            "%s is not ready after %s: %s. It was not put back on standby; 'handoff status' shows more"
                .formatted(node, Durations.format(timeout), reason.get()),
            true);
      }
      time.pause(POLL_INTERVAL);
    }
  }

  private Optional<String> pollNotReadyReason() {
    try {
      NodeBeat beat =
          client.newestBeats().nodes().stream()
              .filter(each -> each.node().equals(node) && each.boot() != null)
              .findFirst()
              .orElse(null);
      if (beat == null) {
        return resetReadyPeriod("it sends no heartbeats");
      }
      String reasons =
          client.status().groups().stream()
              .filter(group -> group.unready().containsKey(node))
              .map(group -> "for " + group.name() + ", " + group.unready().get(node))
              .collect(Collectors.joining("; "));
      return reasons.isEmpty() ? checkReadyLongEnough(beat) : resetReadyPeriod(reasons);
    } catch (ClusterClientException e) {
      return resetReadyPeriod(String.valueOf(e.getMessage()));
    }
  }

  private Optional<String> resetReadyPeriod(String reason) {
    firstReadyBeat = null;
    return Optional.of(reason);
  }

  private Optional<String> checkReadyLongEnough(NodeBeat beat) throws ClusterClientException {
    if (firstReadyBeat == null || !Objects.equals(firstReadyBeat.boot(), beat.boot())) {
      firstReadyBeat = beat;
      readySinceNanos = time.nanos();
    }
    if (beat.sequence() == firstReadyBeat.sequence()) {
      return Optional.of("its next heartbeat has not arrived yet");
    }
    Duration requiredDuration = requiredReadyDuration(client.record().spec());
    return time.nanos() - readySinceNanos < requiredDuration.toNanos()
        ? Optional.of("it has yet to stay ready for " + Durations.format(requiredDuration))
        : Optional.empty();
  }

  /** Returns a time in which each check of a backup would have reported a fault. */
  private static Duration requiredReadyDuration(ClusterSpec spec) {
    return spec.groups().stream()
        .filter(group -> group.checksBackups(spec.beat(), spec.probes()))
        .map(group ->
            Objects.requireNonNull(group.outside()).maxDetectionTime().plus(spec.beat().interval()))
        .reduce(MIN_READY_DURATION, (one, other) -> one.compareTo(other) > 0 ? one : other);
  }
}
