package dev.handoff.events.spec;

import java.time.Duration;

/**
 * The direct UDP link between the beacons of a cluster.
 *
 * @param port the UDP port on every node
 * @param interval between two datagrams to a peer, at least 20 ms
 * @param timeout silence after which the link is down, at least four intervals. The peer then has
 *     as long again to write a beat before it counts as lost
 */
public record LinkSpec(int port, Duration interval, Duration timeout) {

  public static final LinkSpec DEFAULT =
      new LinkSpec(7447, Duration.ofMillis(250), Duration.ofSeconds(1));

  /** Every node sends to every other, and each beat lists all of them. */
  public static final int MAX_NODES = 16;
}
