package dev.handoff.beacon.link;

import dev.handoff.beacon.linux.TcpSegment;
import java.util.List;

/**
 * What a former owner asks the new one to send to its clients, in one datagram.
 *
 * @param address the name of the resource that the clients are connected to
 * @param segments at most {@link #MAX_SEGMENTS}
 */
public record Resets(String address, List<TcpSegment> segments) {

  /** So many fit into a datagram beside the longest names. */
  public static final int MAX_SEGMENTS = 11;

  public Resets {
    segments = List.copyOf(segments);
  }
}
