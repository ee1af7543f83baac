package dev.handoff.commands.doctor;

import dev.handoff.events.Beat;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.SelfFencing;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the peer link, using only the link states that the nodes report in their heartbeats. It
 * does no I/O.
 */
final class LinkChecks {

  private static final String LINK = "link";

  private LinkChecks() {}

  /**
   * Returns the check results for a cluster's peer link, given the latest heartbeat of each live
   * node.
   */
  static List<Check> checkPeerLink(ClusterSpec spec, List<Beat> liveBeats) {
    LinkSpec link = spec.beat().link();
    if (spec.nodes().size() < 2 || spec.nodes().size() > LinkSpec.MAX_NODES) {
      return List.of();
    }
    if (link == null) {
      return List.of(resultForDisabledLink(spec));
    }
    List<Check> checks = new ArrayList<>();
    List<Beat> listening = new ArrayList<>();
    for (Beat beat : liveBeats) {
      if (beat.link() == null || beat.link().endpoint() == null) {
        checks.add(
            Check.warn(
                LINK,
                "%s: %s does not listen on UDP port %d"
                    .formatted(spec.cluster(), beat.node(), link.port()),
                "run 'journalctl -u handoff-beacon' there; the port may be in use, or the beacon too old"));
      } else {
        listening.forEach(other -> checks.add(checkLinkBetween(spec, link, other, beat)));
        listening.add(beat);
      }
    }
    for (NodeSpec node : spec.nodes()) {
      if (liveBeats.stream()
          .anyMatch(peer -> reportedLinkState(peer, node.name()) == LinkReport.State.FAILSAFE)) {
        checks.add(
            Check.fail(
                LINK,
                "%s: %s is alive, but cannot reach the store"
                    .formatted(spec.cluster(), node.name()),
                "check its route to the store and its permissions with 'handoff-beacon check'"));
      }
    }
    return List.copyOf(checks);
  }

  private static Check resultForDisabledLink(ClusterSpec spec) {
    boolean selfFences = spec.selfFencing().action() != SelfFencing.Action.IGNORE;
    return Check.ok(
        LINK,
        spec.cluster()
            + ": the peer link is off. 'link' in the spec detects a lost node sooner and writes fewer heartbeats"
            + (selfFences ? ". Without it, an outage of the store stops your services" : ""));
  }

  private static Check checkLinkBetween(ClusterSpec spec, LinkSpec link, Beat one, Beat other) {
    String label =
        "%s: the link between %s and %s".formatted(spec.cluster(), one.node(), other.node());
    return reportedLinkState(one, other.node()).isUp()
            && reportedLinkState(other, one.node()).isUp()
        ? Check.ok(LINK, label + " is up")
        : Check.warn(
            LINK,
            label + " is down, although both send heartbeats",
            "allow UDP port "
                + link.port()
                + " and ICMP port unreachable between them, in security groups and host firewalls");
  }

  private static LinkReport.State reportedLinkState(Beat beat, String peer) {
    return beat.link() == null ? LinkReport.State.DOWN : beat.link().state(peer);
  }
}
