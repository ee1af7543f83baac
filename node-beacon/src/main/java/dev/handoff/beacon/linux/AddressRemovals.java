package dev.handoff.beacon.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;

/** Kernel notifications of addresses removed from an interface (rtnetlink(7)). */
public final class AddressRemovals {

  private static final int RTMGRP_IPV4_IFADDR = 0x10;
  private static final int RTMGRP_IPV6_IFADDR = 0x100;
  private static final short RTM_DELADDR = 21;

  /** Size of {@code sockaddr_nl}, and the offset of its groups. */
  private static final int ADDRESS = 12;

  private static final int GROUPS = 8;

  /** Larger than any message about one address. */
  private static final int MAX_MESSAGE_BYTES = 1024;

  /** Offset of the message type in {@code nlmsghdr}. */
  private static final int TYPE = 4;

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final int socket;
  private final MemorySegment message;

  private AddressRemovals(int socket, MemorySegment message) {
    this.socket = socket;
    this.message = message;
  }

  /**
   * Subscribes for the lifetime of the process.
   *
   * @throws IOException if the kernel refuses
   */
  public static AddressRemovals open() throws IOException {
    int socket = CLibrary.socket(Rtnetlink.AF_NETLINK, Rtnetlink.SOCK_RAW, Rtnetlink.NETLINK_ROUTE);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = arena.allocate(ADDRESS, Integer.BYTES);
      address.set(ValueLayout.JAVA_SHORT, 0, (short) Rtnetlink.AF_NETLINK);
      address.set(ValueLayout.JAVA_INT, GROUPS, RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR);
      CLibrary.bind(socket, address);
    }
    return new AddressRemovals(socket, Arena.ofAuto().allocate(MAX_MESSAGE_BYTES, Integer.BYTES));
  }

  /**
   * Waits until any address may have been removed.
   *
   * @throws IOException if the netlink socket fails
   * @throws InterruptedException if the thread is interrupted during the pause after lost messages
   */
  public void await() throws IOException, InterruptedException {
    long received;
    do {
      received = CLibrary.await(socket, message);
    } while (received > 0 && message.get(ValueLayout.JAVA_SHORT, TYPE) != RTM_DELADDR);
    if (received <= 0) {
      Thread.sleep(PAUSE); // Messages were lost. If that continues, the caller polls.
    }
  }
}
