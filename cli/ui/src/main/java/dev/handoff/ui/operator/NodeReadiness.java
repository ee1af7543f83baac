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
 * Waits until a node is ready to take over every group that may run on it, for {@code online
 * --wait}.
 *
 * <p>The node must stay ready for a while, and must send a new heartbeat without rebooting in that
 * time. A single successful check is not enough, because a script may take the other node down
 * next. For example, the last heartbeat may be from just before a reset, a server may exit a second
 * after each start, or the owner's outside check of this node may have passed just before a patch
 * closed the port.
 */
public final class NodeReadiness {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MIN_READY_DURATION = Duration.ofSeconds(10);

  private final ClusterClient client;
  private final String node;
  private final Time time;

  /**
   * The node's heartbeat at the start of its current uninterrupted period of readiness, or null if
   * the node is not ready.
   */
  private @Nullable NodeBeat firstReadyBeat;

  private long readySinceNanos;

  /** Creates a readiness check for one node of the client's cluster. */
  public NodeReadiness(ClusterClient client, String node, Time time) {
    this.client = client;
    this.node = node;
    this.time = time;
  }

  /**
   * Waits until the node is ready. Failed reads of the state store are retried until the timeout.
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

  /**
   * Returns how long a node must stay ready, which is long enough for every outside check of a
   * backup to detect and report a fault.
   */
  private static Duration requiredReadyDuration(ClusterSpec spec) {
    return spec.groups().stream()
        .filter(group -> group.checksBackups(spec.beat(), spec.probes()))
        .map(group ->
            Objects.requireNonNull(group.outside()).maxDetectionTime().plus(spec.beat().interval()))
        .reduce(MIN_READY_DURATION, (one, other) -> one.compareTo(other) > 0 ? one : other);
  }
}
