package dev.handoff.events.spec;

import java.time.Duration;

/**
 * The direct UDP link between the beacons of a cluster.
 *
 * @param port the UDP port on every node
 * @param interval the time between two datagrams to a peer, at least 20 ms
 * @param timeout the time without a datagram after which the link is down, at least four intervals.
 *     The peer then has the same time again to write a heartbeat before it is considered lost
 */
public record LinkSpec(int port, Duration interval, Duration timeout) {

  public static final LinkSpec DEFAULT =
      new LinkSpec(7447, Duration.ofMillis(250), Duration.ofSeconds(1));

  /**
   * The maximum number of nodes in a cluster with a peer link. The number is limited because every
   * node sends to every other node, and each heartbeat lists all peers.
   */
  public static final int MAX_NODES = 16;
}
