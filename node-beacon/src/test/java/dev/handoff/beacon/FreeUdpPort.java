package dev.handoff.beacon;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Finds UDP ports below the ephemeral range and the lab's range, where no socket takes them. */
public final class FreeUdpPort {

  private static final AtomicInteger NEXT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(2_000, 9_000));

  private FreeUdpPort() {}

  /** Returns a port that is free on loopback, and never the same one twice. */
  public static int find() {
    while (true) {
      try (var probe =
          new DatagramSocket(NEXT.incrementAndGet(), InetAddress.getLoopbackAddress())) {
        return probe.getLocalPort();
      } catch (SocketException _) {
        // The port is in use.
      }
    }
  }
}
