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

  private static final Path COUNT = Path.of("/proc/sys/net/netfilter/nf_conntrack_count");

  private static final int IPCTNL_MSG_CT_GET = 0x101;
  private static final int IPCTNL_MSG_CT_DELETE = 0x102;

  /** Bytes of {@code nfgenmsg}. */
  private static final int HEADER = 4;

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

  /** {@code IPS_SRC_NAT} and {@code IPS_DST_NAT}. */
  private static final int TRANSLATED = 0x30;

  private TrackedFlows() {}

  /**
   * Deletes the untranslated UDP flows and unanswered SYNs to an address. The kernel consults its
   * NAT rules only for the first packet of a flow, so the next packet is then translated. All other
   * entries stay, because a connection may depend on them.
   *
   * @throws IOException if the kernel refuses
   */
  public static void forgetEarlyFlowsTo(InetAddress address) throws IOException {
    // The request would load the kernel's modules on a machine that tracks nothing.
    if (!Files.exists(COUNT)) {
      return;
    }
    try (Netlink listing = Netlink.open(Netlink.NETLINK_NETFILTER);
        Netlink deleting = Netlink.open(Netlink.NETLINK_NETFILTER)) {
      listing.dump(
          IPCTNL_MSG_CT_GET,
          header(address),
          entry -> {
            if (leadsTo(address, entry) && !isTranslated(entry) && hasNoState(entry)) {
              deleting.request(IPCTNL_MSG_CT_DELETE, 0, deletion(address, entry), _ -> {});
            }
          });
    }
  }

  private static ByteBuffer header(InetAddress address) {
    return Netlink.payload().put(CLibrary.family(address)).position(HEADER);
  }

  private static boolean leadsTo(InetAddress address, ByteBuffer entry) {
    int destination = address instanceof Inet6Address ? CTA_IP_V6_DST : CTA_IP_V4_DST;
    return find(entry, CTA_TUPLE_ORIG, CTA_TUPLE_IP, destination)
        .filter(ByteBuffer.wrap(address.getAddress())::equals)
        .isPresent();
  }

  private static boolean isTranslated(ByteBuffer entry) {
    return find(entry, CTA_STATUS)
        .filter(status -> (status.order(ByteOrder.BIG_ENDIAN).getInt() & TRANSLATED) == 0)
        .isEmpty();
  }

  private static boolean hasNoState(ByteBuffer entry) {
    return find(entry, CTA_TUPLE_ORIG, CTA_TUPLE_PROTO, CTA_PROTO_NUM)
        .filter(protocol -> protocol.get() == IPPROTO_UDP)
        .or(() ->
            find(entry, CTA_PROTOINFO, CTA_PROTOINFO_TCP, CTA_PROTOINFO_TCP_STATE)
                .filter(state -> state.get() == TCP_CONNTRACK_SYN_SENT))
        .isPresent();
  }

  /** A deletion without a tuple would flush the table. The id spares a newer entry of the flow. */
  private static ByteBuffer deletion(InetAddress address, ByteBuffer entry) {
    ByteBuffer request = header(address);
    Netlink.put(request, CTA_TUPLE_ORIG | NLA_F_NESTED, find(entry, CTA_TUPLE_ORIG).orElseThrow());
    find(entry, CTA_ID).ifPresent(id -> Netlink.put(request, CTA_ID, id));
    find(entry, CTA_ZONE).ifPresent(zone -> Netlink.put(request, CTA_ZONE, zone));
    return request;
  }

  /** Returns the value at a path of nested attributes. */
  private static Optional<ByteBuffer> find(ByteBuffer entry, int outermost, int... inner) {
    Optional<ByteBuffer> value = Netlink.attribute(entry, HEADER, outermost);
    for (int type : inner) {
      value = value.flatMap(nest -> Netlink.attribute(nest, 0, type));
    }
    return value;
  }
}
