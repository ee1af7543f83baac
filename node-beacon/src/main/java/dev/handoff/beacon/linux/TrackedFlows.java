package dev.handoff.beacon.linux;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Deletes entries of the kernel's connection tracking, like {@code conntrack -D} ({@code
 * linux/netfilter/nfnetlink_conntrack.h}).
 */
public final class TrackedFlows {

  private static final Path CONNTRACK_COUNT_FILE =
      Path.of("/proc/sys/net/netfilter/nf_conntrack_count");

  private static final int IPCTNL_MSG_CT_GET = 0x101;
  private static final int IPCTNL_MSG_CT_DELETE = 0x102;

  /** The size of {@code nfgenmsg} in bytes. */
  private static final int NFGENMSG_BYTES = 4;

  private static final int NLA_F_NESTED = 0x8000;
  private static final int CTA_TUPLE_ORIG = 1;
  private static final int CTA_STATUS = 3;
  private static final int CTA_PROTOINFO = 4;
  private static final int CTA_ID = 12;
  private static final int CTA_ZONE = 18;
  private static final int CTA_TUPLE_IP = 1;
  private static final int CTA_TUPLE_PROTO = 2;
  private static final int CTA_IP_V4_DST = 2;
  private static final int CTA_IP_V6_DST = 4;
  private static final int CTA_PROTO_NUM = 1;
  private static final int CTA_PROTOINFO_TCP = 1;
  private static final int CTA_PROTOINFO_TCP_STATE = 1;

  private static final byte IPPROTO_UDP = 17;
  private static final byte TCP_CONNTRACK_SYN_SENT = 1;

  /**
   * The status bits that show that NAT applies to a flow: {@code IPS_SRC_NAT} and {@code
   * IPS_DST_NAT}.
   */
  private static final int NAT_STATUS_MASK = 0x30;

  private TrackedFlows() {}

  /**
   * Deletes the connection tracking entries of UDP flows and unanswered SYNs to the address, unless
   * NAT already applies to them. The kernel consults its NAT rules only for the first packet of a
   * flow, so deleting an entry lets the rules apply to the next packet. All other entries stay,
   * because a connection may depend on them.
   *
   * @throws IOException if the kernel refuses
   */
  public static void deleteFlowsWithoutNatTo(InetAddress address) throws IOException {
    // Do nothing if connection tracking is not loaded, because the netlink request would make the
    // kernel load its modules.
    if (!Files.exists(CONNTRACK_COUNT_FILE)) {
      return;
    }
    try (Netlink listing = Netlink.open(Netlink.NETLINK_NETFILTER);
        Netlink deleting = Netlink.open(Netlink.NETLINK_NETFILTER)) {
      listing.dump(
          IPCTNL_MSG_CT_GET,
          newRequestHeader(address),
          conntrackEntry -> {
            if (hasDestination(address, conntrackEntry)
                && !isNatApplied(conntrackEntry)
                && isUdpOrUnansweredSyn(conntrackEntry)) {
              deleting.request(
                  IPCTNL_MSG_CT_DELETE, 0, buildDeleteRequest(address, conntrackEntry), _ -> {});
            }
          });
    }
  }

  private static ByteBuffer newRequestHeader(InetAddress address) {
    return Netlink.newPayload().put(CLibrary.addressFamily(address)).position(NFGENMSG_BYTES);
  }

  private static boolean hasDestination(InetAddress address, ByteBuffer conntrackEntry) {
    int destination = address instanceof Inet6Address ? CTA_IP_V6_DST : CTA_IP_V4_DST;
    return findNestedAttribute(conntrackEntry, CTA_TUPLE_ORIG, CTA_TUPLE_IP, destination)
        .filter(ByteBuffer.wrap(address.getAddress())::equals)
        .isPresent();
  }

  private static boolean isNatApplied(ByteBuffer conntrackEntry) {
    return findNestedAttribute(conntrackEntry, CTA_STATUS)
        .filter(status -> (status.order(ByteOrder.BIG_ENDIAN).getInt() & NAT_STATUS_MASK) == 0)
        .isEmpty();
  }

  private static boolean isUdpOrUnansweredSyn(ByteBuffer conntrackEntry) {
    return findNestedAttribute(conntrackEntry, CTA_TUPLE_ORIG, CTA_TUPLE_PROTO, CTA_PROTO_NUM)
        .filter(protocol -> protocol.get() == IPPROTO_UDP)
        .or(() ->
            findNestedAttribute(
                    conntrackEntry, CTA_PROTOINFO, CTA_PROTOINFO_TCP, CTA_PROTOINFO_TCP_STATE)
                .filter(state -> state.get() == TCP_CONNTRACK_SYN_SENT))
        .isPresent();
  }

  /**
   * Returns the request that deletes one connection tracking entry. The request must include the
   * entry's tuple, or the kernel would flush the whole table. It includes the entry's id, so that a
   * newer entry of the same flow is not deleted.
   */
  private static ByteBuffer buildDeleteRequest(InetAddress address, ByteBuffer conntrackEntry) {
    ByteBuffer request = newRequestHeader(address);
    Netlink.putAttribute(
        request,
        CTA_TUPLE_ORIG | NLA_F_NESTED,
        findNestedAttribute(conntrackEntry, CTA_TUPLE_ORIG).orElseThrow());
    findNestedAttribute(conntrackEntry, CTA_ID)
        .ifPresent(id -> Netlink.putAttribute(request, CTA_ID, id));
    findNestedAttribute(conntrackEntry, CTA_ZONE)
        .ifPresent(zone -> Netlink.putAttribute(request, CTA_ZONE, zone));
    return request;
  }

  /**
   * Returns the value of a nested netlink attribute, or empty if it is missing. The attribute types
   * give the path from the outermost attribute inwards.
   */
  private static Optional<ByteBuffer> findNestedAttribute(
      ByteBuffer conntrackEntry, int outerType, int... innerTypes) {
    Optional<ByteBuffer> value = Netlink.findAttribute(conntrackEntry, NFGENMSG_BYTES, outerType);
    for (int type : innerTypes) {
      value = value.flatMap(nest -> Netlink.findAttribute(nest, 0, type));
    }
    return value;
  }
}
