package dev.handoff.beacon.linux;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads and changes the IPv4 routes of the table {@code main}, like {@code ip route} (rtnetlink(7),
 * {@code linux/rtnetlink.h}). This class calls the kernel directly, because copying a route
 * requires all of its metrics, and {@code ip -json} does not show which of them are locked.
 */
public final class Routes {

  private static final int RTM_NEWROUTE = 24;
  private static final int RTM_DELROUTE = 25;
  private static final int RTM_GETROUTE = 26;
  private static final int NLM_F_CREATE_EXCL = 0x600;
  private static final int RTA_DST = 1;
  private static final int RTA_OIF = 4;
  private static final int RTA_PRIORITY = 6;
  private static final int RTA_PREFSRC = 7;

  /**
   * The types of the route attributes that describe the next hop: {@code RTA_GATEWAY}, {@code
   * RTA_METRICS}, {@code RTA_FLOW} and {@code RTA_VIA}.
   */
  private static final List<Integer> HOP_ATTRIBUTE_TYPES = List.of(5, 8, 11, 18);

  private static final int RTNH_F_ONLINK = 0x4;
  private static final int RTM_F_CLONED = 0x200;
  private static final byte RT_TABLE_MAIN = (byte) 254;
  private static final byte RTN_UNICAST = 1;
  private static final int ESRCH = 3;

  /** The size of {@code rtmsg} in bytes. The following constants are the offsets of its fields. */
  private static final int RTMSG_BYTES = 12;

  private static final int PREFIX_LENGTH_OFFSET = 1;
  private static final int TOS_OFFSET = 3;
  private static final int TABLE_OFFSET = 4;
  private static final int PROTOCOL_OFFSET = 5;
  private static final int SCOPE_OFFSET = 6;
  private static final int FLAGS_OFFSET = 8;

  private Routes() {}

  /**
   * An IPv4 route in the kernel.
   *
   * @param destination the destination CIDR block, such as {@code 10.0.0.0/8}
   * @param metric the route's priority, where the lowest value wins
   * @param source the source address for new connections, or an empty string if the kernel chooses
   *     it
   * @param protocol the routing protocol number, which identifies the program that added the route
   */
  public record Route(String destination, long metric, String source, int protocol, Hop hop) {}

  /**
   * The next hop of a route.
   *
   * @param nicIndex the index of the outgoing interface, or 0 if the route has no interface or
   *     several
   * @param attributes the gateway and metrics such as the MTU, as hexadecimal values by netlink
   *     attribute type
   */
  public record Hop(int nicIndex, byte scope, boolean onLink, Map<Integer, String> attributes) {}

  /**
   * Returns the IPv4 routes of the {@code main} routing table.
   *
   * @throws IOException if the kernel refuses
   */
  public static List<Route> listMainTable() throws IOException {
    List<Route> routes = new ArrayList<>();
    try (Netlink kernel = Netlink.open(Netlink.NETLINK_ROUTE)) {
      kernel.dump(
          RTM_GETROUTE,
          newRequestHeader(0).position(RTMSG_BYTES),
          reply -> {
            // Keep only ordinary routes of the main table, because the kernel also lists other
            // tables and the cached (cloned) routes that it has learned for single hosts.
            if (reply.get(TABLE_OFFSET) == RT_TABLE_MAIN
                && reply.get(TOS_OFFSET) == 0
                && (reply.getInt(FLAGS_OFFSET) & RTM_F_CLONED) == 0) {
              routes.add(parseRoute(reply));
            }
          });
    }
    return routes;
  }

  /**
   * Returns the route, with its interface and source address, that the kernel would choose for a
   * new connection to the address, or empty if there is no route. The lookup considers all rules
   * and tables, and sends no packet.
   *
   * @throws IOException if the kernel does not answer
   */
  public static Optional<Route> findRouteTo(String address) throws IOException {
    ByteBuffer request = newRequestHeader(Integer.SIZE).position(RTMSG_BYTES);
    Netlink.putAttribute(request, RTA_DST, encodeAddress(address));
    List<Route> found = new ArrayList<>();
    try (Netlink kernel = Netlink.open(Netlink.NETLINK_ROUTE)) {
      kernel.request(RTM_GETROUTE, 0, request, reply -> found.add(parseRoute(reply)));
    }
    return found.stream().findFirst();
  }

  /**
   * Adds a route to the {@code main} table. The route must have an interface and a source address.
   *
   * @throws IOException if the kernel refuses, for example because a route with the same
   *     destination and metric exists
   */
  public static void add(Route route) throws IOException {
    int errno = sendRouteRequest(RTM_NEWROUTE, NLM_F_CREATE_EXCL, route);
    if (errno != 0) {
      throw new IOException(
          "the kernel refused a route to " + route.destination() + ": errno " + errno);
    }
  }

  /**
   * Removes a route that {@link #add} has added. Does nothing if the kernel has already removed the
   * route together with its source address.
   *
   * @throws IOException if the kernel refuses
   */
  public static void remove(Route route) throws IOException {
    int errno = sendRouteRequest(RTM_DELROUTE, 0, route);
    if (errno != 0 && errno != ESRCH) {
      throw new IOException(
          "the kernel keeps the route to " + route.destination() + ": errno " + errno);
    }
  }

  private static int sendRouteRequest(int type, int flags, Route route) throws IOException {
    String[] block = route.destination().split("/", -1);
    Hop hop = route.hop();
    ByteBuffer request = newRequestHeader(Integer.parseInt(block[1])).position(TABLE_OFFSET);
    request.put(RT_TABLE_MAIN).put((byte) route.protocol()).put(hop.scope()).put(RTN_UNICAST);
    request.putInt(hop.onLink() ? RTNH_F_ONLINK : 0);
    Netlink.putAttribute(request, RTA_DST, encodeAddress(block[0]));
    Netlink.putAttribute(request, RTA_PREFSRC, encodeAddress(route.source()));
    Netlink.putAttribute(request, RTA_OIF, Netlink.newPayload().putInt(hop.nicIndex()).flip());
    Netlink.putAttribute(
        request, RTA_PRIORITY, Netlink.newPayload().putInt((int) route.metric()).flip());
    hop.attributes()
        .forEach((attributeType, hex) ->
            Netlink.putAttribute(
                request, attributeType, ByteBuffer.wrap(HexFormat.of().parseHex(hex))));
    try (Netlink kernel = Netlink.open(Netlink.NETLINK_ROUTE)) {
      return kernel.request(type, flags, request, _ -> {});
    }
  }

  private static ByteBuffer newRequestHeader(int prefixLength) {
    return Netlink.newPayload().put(CLibrary.AF_INET).put((byte) prefixLength);
  }

  private static Route parseRoute(ByteBuffer reply) throws IOException {
    Map<Integer, String> attributes = new TreeMap<>();
    for (int attributeType : HOP_ATTRIBUTE_TYPES) {
      Netlink.findAttribute(reply, RTMSG_BYTES, attributeType)
          .map(value -> HexFormat.of().formatHex(Netlink.copyBytes(value, 0, value.limit())))
          .ifPresent(hex -> attributes.put(attributeType, hex));
    }
    return new Route(
        readAddressAttribute(reply, RTA_DST, "0.0.0.0") + "/" + reply.get(PREFIX_LENGTH_OFFSET),
        Integer.toUnsignedLong(readIntAttribute(reply, RTA_PRIORITY)),
        readAddressAttribute(reply, RTA_PREFSRC, ""),
        Byte.toUnsignedInt(reply.get(PROTOCOL_OFFSET)),
        new Hop(
            readIntAttribute(reply, RTA_OIF),
            reply.get(SCOPE_OFFSET),
            (reply.getInt(FLAGS_OFFSET) & RTNH_F_ONLINK) != 0,
            attributes));
  }

  private static int readIntAttribute(ByteBuffer reply, int attributeType) {
    return Netlink.findAttribute(reply, RTMSG_BYTES, attributeType)
        .map(ByteBuffer::getInt)
        .orElse(0);
  }

  private static String readAddressAttribute(
      ByteBuffer reply, int attributeType, String defaultValue) throws IOException {
    ByteBuffer value = Netlink.findAttribute(reply, RTMSG_BYTES, attributeType).orElse(null);
    return value == null
        ? defaultValue
        : InetAddress.getByAddress(Netlink.copyBytes(value, 0, Integer.BYTES)).getHostAddress();
  }

  private static ByteBuffer encodeAddress(String address) {
    return ByteBuffer.wrap(InetAddress.ofLiteral(address).getAddress());
  }
}
