package dev.handoff.beacon.link;

import dev.handoff.beacon.linux.TcpSegment;
import java.util.List;

/**
 * The TCP segments that an address's previous owner asks the new owner to send, to reset the
 * previous owner's client connections. They fit into one datagram.
 *
 * @param address the name of the resource that the clients are connected to
 * @param segments the segments to send, at most {@link #MAX_SEGMENTS}
 */
public record Resets(String address, List<TcpSegment> segments) {

  /**
   * The number of segments that fit into one datagram, even with the longest node and resource
   * names.
   */
  public static final int MAX_SEGMENTS = 11;

  public Resets {
    segments = List.copyOf(segments);
  }
}
