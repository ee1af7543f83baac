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
 * {@code linux/rtnetlink.h}). It asks the kernel itself, because a copy of a route needs all of its
 * metrics, and {@code ip -json} does not show which of them are locked.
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

  /** {@code RTA_GATEWAY}, {@code RTA_METRICS}, {@code RTA_FLOW} and {@code RTA_VIA}. */
  private static final List<Integer> OF_THE_HOP = List.of(5, 8, 11, 18);

  private static final int RTNH_F_ONLINK = 0x4;
  private static final int RTM_F_CLONED = 0x200;
  private static final byte RT_TABLE_MAIN = (byte) 254;
  private static final byte RTN_UNICAST = 1;
  private static final int ESRCH = 3;

  /** The size of {@code rtmsg}, and the offsets of its fields. */
  private static final int HEADER = 12;

  private static final int LENGTH = 1;
  private static final int TOS = 3;
  private static final int TABLE = 4;
  private static final int PROTOCOL = 5;
  private static final int SCOPE = 6;
  private static final int FLAGS = 8;

  private Routes() {}

  /**
   * A route.
   *
   * @param block such as {@code 10.0.0.0/8}
   * @param metric its priority; the lowest wins
   * @param source the address from which new connections leave; empty: the kernel chooses
   * @param protocol the number of the program that has added it
   */
  public record Route(String block, long metric, String source, int protocol, Hop hop) {}

  /**
   * Where a route leads, and how.
   *
   * @param nic the index of the interface; 0: it has none, or several
   * @param attributes the gateway, and metrics such as the MTU, in hexadecimal by their types
   */
  public record Hop(int nic, byte scope, boolean onLink, Map<Integer, String> attributes) {}

  /**
   * Returns the routes of the table.
   *
   * @throws IOException if the kernel refuses
   */
  public static List<Route> all() throws IOException {
    List<Route> routes = new ArrayList<>();
    try (Netlink kernel = Netlink.open(Netlink.NETLINK_ROUTE)) {
      kernel.dump(
          RTM_GETROUTE,
          header(0).position(HEADER),
          answer -> {
            // The kernel also lists what it has learned about single hosts.
            if (answer.get(TABLE) == RT_TABLE_MAIN
                && answer.get(TOS) == 0
                && (answer.getInt(FLAGS) & RTM_F_CLONED) == 0) {
              routes.add(route(answer));
            }
          });
    }
    return routes;
  }

  /**
   * Returns the interface and the source that a new connection would get, by all rules and tables;
   * empty: there is no route. Nothing is sent.
   *
   * @throws IOException if the kernel does not answer
   */
  public static Optional<Route> chosenFor(String address) throws IOException {
    ByteBuffer request = header(Integer.SIZE).position(HEADER);
    Netlink.put(request, RTA_DST, bytes(address));
    List<Route> found = new ArrayList<>();
    try (Netlink kernel = Netlink.open(Netlink.NETLINK_ROUTE)) {
      kernel.request(RTM_GETROUTE, 0, request, answer -> found.add(route(answer)));
    }
    return found.stream().findFirst();
  }

  /**
   * Adds a route that has an interface and a source.
   *
   * @throws IOException if the kernel refuses, as it does if the block has a route of that metric
   */
  public static void add(Route route) throws IOException {
    int errno = send(RTM_NEWROUTE, NLM_F_CREATE_EXCL, route);
    if (errno != 0) {
      throw new IOException("the kernel refused a route to " + route.block() + ": errno " + errno);
    }
  }

  /**
   * Removes a route that {@link #add} has added, unless it has gone with its address already.
   *
   * @throws IOException if the kernel refuses
   */
  public static void remove(Route route) throws IOException {
    int errno = send(RTM_DELROUTE, 0, route);
    if (errno != 0 && errno != ESRCH) {
      throw new IOException("the kernel keeps the route to " + route.block() + ": errno " + errno);
    }
  }

  private static int send(int type, int flags, Route route) throws IOException {
    String[] block = route.block().split("/", -1);
    Hop hop = route.hop();
    ByteBuffer request = header(Integer.parseInt(block[1])).position(TABLE);
    request.put(RT_TABLE_MAIN).put((byte) route.protocol()).put(hop.scope()).put(RTN_UNICAST);
    request.putInt(hop.onLink() ? RTNH_F_ONLINK : 0);
    Netlink.put(request, RTA_DST, bytes(block[0]));
    Netlink.put(request, RTA_PREFSRC, bytes(route.source()));
    Netlink.put(request, RTA_OIF, Netlink.payload().putInt(hop.nic()).flip());
    Netlink.put(request, RTA_PRIORITY, Netlink.payload().putInt((int) route.metric()).flip());
    hop.attributes()
        .forEach((kind, hex) ->
            Netlink.put(request, kind, ByteBuffer.wrap(HexFormat.of().parseHex(hex))));
    try (Netlink kernel = Netlink.open(Netlink.NETLINK_ROUTE)) {
      return kernel.request(type, flags, request, _ -> {});
    }
  }

  private static ByteBuffer header(int prefixLength) {
    return Netlink.payload().put(CLibrary.AF_INET).put((byte) prefixLength);
  }

  private static Route route(ByteBuffer answer) throws IOException {
    Map<Integer, String> attributes = new TreeMap<>();
    for (int kind : OF_THE_HOP) {
      Netlink.attribute(answer, HEADER, kind)
          .map(value -> HexFormat.of().formatHex(Netlink.bytes(value, 0, value.limit())))
          .ifPresent(hex -> attributes.put(kind, hex));
    }
    return new Route(
        address(answer, RTA_DST, "0.0.0.0") + "/" + answer.get(LENGTH),
        Integer.toUnsignedLong(number(answer, RTA_PRIORITY)),
        address(answer, RTA_PREFSRC, ""),
        Byte.toUnsignedInt(answer.get(PROTOCOL)),
        new Hop(
            number(answer, RTA_OIF),
            answer.get(SCOPE),
            (answer.getInt(FLAGS) & RTNH_F_ONLINK) != 0,
            attributes));
  }

  private static int number(ByteBuffer answer, int kind) {
    return Netlink.attribute(answer, HEADER, kind).map(ByteBuffer::getInt).orElse(0);
  }

  private static String address(ByteBuffer answer, int kind, String absent) throws IOException {
    ByteBuffer value = Netlink.attribute(answer, HEADER, kind).orElse(null);
    return value == null
        ? absent
        : InetAddress.getByAddress(Netlink.bytes(value, 0, Integer.BYTES)).getHostAddress();
  }

  private static ByteBuffer bytes(String address) {
    return ByteBuffer.wrap(InetAddress.ofLiteral(address).getAddress());
  }
}
