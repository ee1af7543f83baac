package dev.handoff.importer.draft;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.text.Durations;
import java.time.Duration;

/**
 * The peer link of a spec that {@code init} or {@code import} writes.
 *
 * @param nodeCount the number of nodes
 * @param toleratedPause how long a node may send no heartbeats before its groups fail over
 */
public record LinkDraft(long nodeCount, Duration toleratedPause) {

  /**
   * The default time without heartbeats before a failover. A node is considered unreachable after
   * two link timeouts.
   */
  public static final Duration DEFAULT_PAUSE = LinkSpec.DEFAULT.timeout().multipliedBy(2);

  /** Returns a link between this many nodes, with the default timeout. */
  public static LinkDraft forNodes(long nodeCount) {
    return new LinkDraft(nodeCount, DEFAULT_PAUSE);
  }

  /** Returns whether the cluster is small enough to use the peer link. */
  public boolean isEnabled() {
    return nodeCount <= LinkSpec.MAX_NODES;
  }

  /**
   * Returns the top-level YAML lines that configure the peer link and, if needed, a longer
   * heartbeat timeout.
   */
  public String toYaml() {
    String timeout =
        toleratedPause.equals(DEFAULT_PAUSE)
            ? ""
            : "timeout: " + Durations.format(toleratedPause.dividedBy(2));
    String link =
        """

        # The beacons exchange heartbeats directly, for faster failover and fewer cloud writes.
        link: {%s}
        """
            .formatted(timeout);
    return (isEnabled() ? link : "")
        + (needsLongerHeartbeatTimeout()
            ? "heartbeat: {timeout: %s}\n".formatted(Durations.format(toleratedPause))
            : "");
  }

  /**
   * Returns a note for the operator on how long a node can pause before a failover, and on which
   * UDP port the peer link needs.
   */
  String describeFailover() {
    String withoutLink =
        Durations.format(
            needsLongerHeartbeatTimeout() ? toleratedPause : BeatSpec.DEFAULT.timeout());
    return isEnabled()
        ? "open UDP port %d between the nodes, in their security groups and host firewalls. A node that dies or pauses for %s then causes a failover; to tolerate more, raise 'link.timeout'. While the port is closed, it takes %s"
            .formatted(LinkSpec.DEFAULT.port(), Durations.format(toleratedPause), withoutLink)
        : "it is off, because it connects at most %d nodes. A node that dies or pauses for %s causes a failover; to tolerate more, raise 'heartbeat.timeout'"
            .formatted(LinkSpec.MAX_NODES, withoutLink);
  }

  private boolean needsLongerHeartbeatTimeout() {
    return toleratedPause.compareTo(BeatSpec.DEFAULT.timeout()) > 0;
  }
}
