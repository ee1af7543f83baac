package dev.handoff.beacon.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;

/** Kernel notifications of changes to addresses, rules and routes (rtnetlink(7)). */
public final class KernelEvents {

  private static final int RTMGRP_IPV4_IFADDR = 0x10;
  private static final int RTMGRP_IPV6_IFADDR = 0x100;
  private static final int RTMGRP_IPV4_ROUTE = 0x40;
  private static final int RTMGRP_IPV4_RULE = 0x80;
  private static final int RTMGRP_IPV6_RULE = 1 << 18;
  private static final short RTM_NEWADDR = 20;

  /** The size of {@code sockaddr_nl} in bytes. */
  private static final int SOCKADDR_BYTES = 12;

  /** The byte offset of the multicast groups in {@code sockaddr_nl}. */
  private static final int GROUPS_OFFSET = 8;

  /**
   * The size of the receive buffer in bytes. The kernel truncates a longer message, which is
   * harmless because only the header is read.
   */
  private static final int MAX_MESSAGE_BYTES = 1024;

  /** Offset of the message type in {@code nlmsghdr}. */
  private static final int TYPE_OFFSET = 4;

  private static final Duration PAUSE_AFTER_ERROR = Duration.ofSeconds(1);

  /**
   * The delay before a change is reported. It is long enough for a network tool that has removed an
   * address to add it again with another prefix length.
   */
  private static final Duration SETTLE_DELAY = Duration.ofMillis(100);

  private final int socket;
  private final MemorySegment message;

  private KernelEvents(int socket, MemorySegment message) {
    this.socket = socket;
    this.message = message;
  }

  /**
   * Subscribes to removed addresses, for the lifetime of the process.
   *
   * @throws IOException if the kernel refuses
   */
  public static KernelEvents subscribeToAddressRemovals() throws IOException {
    return subscribe(RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR);
  }

  /**
   * Subscribes to changes of routing rules, for the lifetime of the process.
   *
   * @throws IOException if the kernel refuses
   */
  public static KernelEvents subscribeToRuleChanges() throws IOException {
    return subscribe(RTMGRP_IPV4_RULE | RTMGRP_IPV6_RULE);
  }

  /**
   * Subscribes to changes of IPv4 routes, for the lifetime of the process.
   *
   * @throws IOException if the kernel refuses
   */
  public static KernelEvents subscribeToRouteChanges() throws IOException {
    return subscribe(RTMGRP_IPV4_ROUTE);
  }

  private static KernelEvents subscribe(int multicastGroups) throws IOException {
    int socket = CLibrary.socket(Netlink.AF_NETLINK, CLibrary.SOCK_RAW, Netlink.NETLINK_ROUTE);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = arena.allocate(SOCKADDR_BYTES, Integer.BYTES);
      address.set(ValueLayout.JAVA_SHORT, 0, (short) Netlink.AF_NETLINK);
      address.set(ValueLayout.JAVA_INT, GROUPS_OFFSET, multicastGroups);
      CLibrary.bind(socket, address);
    }
    return new KernelEvents(socket, Arena.ofAuto().allocate(MAX_MESSAGE_BYTES, Integer.BYTES));
  }

  /**
   * Blocks until the kernel reports a change or notifications may have been lost. Then pauses
   * briefly, so that the tool that made the change can finish, and discards the notifications from
   * that pause. Ignores addresses that are added or renewed.
   *
   * @throws IOException if the C library cannot be called
   * @throws InterruptedException if the thread is interrupted during a pause
   */
  public void awaitChange() throws IOException, InterruptedException {
    long received;
    do {
      received = CLibrary.receiveBlocking(socket, message);
    } while (received > 0 && message.get(ValueLayout.JAVA_SHORT, TYPE_OFFSET) == RTM_NEWADDR);
    // Pause for longer if the receive failed, for example because messages were lost. If the
    // failures continue, the caller then polls once a second.
    Thread.sleep(received <= 0 ? PAUSE_AFTER_ERROR : SETTLE_DELAY);
    do {
      received = CLibrary.receive(socket, message);
    } while (received > 0);
  }
}
