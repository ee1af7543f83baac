package dev.handoff.beacon.host.address;

import dev.handoff.beacon.linux.Routes.Route;
import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Computes the routes that make a node use a floating IPv4 address as the source of its outgoing
 * connections.
 *
 * <p>Each route of the address's interface is overridden by two more specific routes, one for each
 * half of its CIDR block. Both have the original next hop and the floating IP as their source, so
 * no packet changes its path. The original route is left unchanged, because a DHCP client would
 * restore it, or fail while trying to.
 *
 * <p>All of these routes are in the {@code main} table. Only in that table does the kernel remove a
 * route together with its source address, which works even if the beacon is dead.
 */
final class SourceRoutes {

  /**
   * The link-local range, which hosts the metadata service, the time service and, on Oracle Cloud,
   * the disks. Connections to this range keep the node's own source address, because they must
   * survive a move.
   */
  private static final String LINK_LOCAL = "169.254.0.0/16";

  /**
   * The metric of the added routes. It is not zero, because OpenVPN adds routes for the same two
   * halves of the default route with metric zero, and fails if they already exist.
   */
  private static final int METRIC = 65_535;

  private static final Pattern SUPPRESS_PREFIX_RULE =
      Pattern.compile("lookup main suppress_prefixlength ([0-9]+)");

  private SourceRoutes() {}

  /**
   * The floating IP that outgoing connections should use as their source address.
   *
   * @param nicIndex the index of the floating IP's interface
   * @param ownAddress a permanent address of that interface
   * @param resolvers the IPv4 name servers. Queries to them keep the permanent source address,
   *     because the beacon needs DNS to find the state store after a move
   * @param carriesInternetTraffic whether the kernel routes internet traffic through that interface
   */
  record Source(
      String address,
      int nicIndex,
      String ownAddress,
      List<String> resolvers,
      boolean carriesInternetTraffic) {}

  /**
   * Returns the routes that the beacon should install. The routes that exempt link-local addresses
   * and name servers come first, so that those destinations never use the floating IP while the
   * routes are being added.
   *
   * @param foreignRoutes the routes that other programs have added
   * @param rules the output of {@code ip -4 rule show}
   */
  static List<Route> desiredRoutes(List<Route> foreignRoutes, String rules, Source source) {
    // Find the prefix lengths that suppress_prefixlength rules hide. A hidden default route must
    // not be split into two /1 routes, because the rule would not hide those routes. Traffic would
    // then bypass the tunnel of wg-quick, or the routing tables of nm-cloud-setup.
    List<Integer> suppressedPrefixLengths =
        SUPPRESS_PREFIX_RULE
            .matcher(rules)
            .results()
            .map(rule -> Integer.valueOf(rule.group(1)))
            .toList();
    List<Route> overriddenRoutes =
        foreignRoutes.stream()
            .filter(route -> route.hop().nicIndex() == source.nicIndex())
            .filter(route ->
                prefixLength(route) < 31
                    && !parseCidrBlock(LINK_LOCAL).contains(parseCidrBlock(route.destination())))
            .filter(route ->
                !suppressedPrefixLengths.contains(prefixLength(route))
                    || canOverrideWithLowerMetric(route, source))
            .filter(route ->
                findBestRoute(parseCidrBlock(route.destination()), foreignRoutes)
                    .filter(route::equals)
                    .isPresent())
            .toList();

    List<Route> desired = new ArrayList<>();
    List<IPAddress> routedBlocks =
        new ArrayList<>(foreignRoutes.stream().map(r -> parseCidrBlock(r.destination())).toList());
    for (String exemptDestination :
        Stream.concat(Stream.of(LINK_LOCAL), source.resolvers().stream()).toList()) {
      IPAddress block = parseCidrBlock(exemptDestination);
      findBestRoute(block, foreignRoutes)
          .filter(route -> overriddenRoutes.contains(route) && !routedBlocks.contains(block))
          .ifPresent(route ->
              desired.add(routeWithSameNextHop(route, block, METRIC, source.ownAddress())));
      routedBlocks.add(block);
    }
    for (Route route : overriddenRoutes) {
      IPAddress whole = parseCidrBlock(route.destination());
      if (suppressedPrefixLengths.contains(prefixLength(route))) {
        desired.add(routeWithSameNextHop(route, whole, route.metric() - 1, source.address()));
      } else {
        whole
            .setPrefixLength(prefixLength(route) + 1, false)
            .prefixBlockStream()
            .filter(half -> !routedBlocks.contains(half))
            .forEach(
                half -> desired.add(routeWithSameNextHop(route, half, METRIC, source.address())));
      }
    }
    return desired;
  }

  /**
   * Returns whether a default route that a {@code suppress_prefixlength} rule hides may be
   * overridden by a copy with a lower metric. The rule hides the copy too.
   *
   * <p>This works with nm-cloud-setup, where new connections still reach the default route after
   * passing the tool's rules. With wg-quick they do not, and the extra routes for the name servers
   * would take DNS traffic out of the tunnel.
   */
  private static boolean canOverrideWithLowerMetric(Route route, Source source) {
    return prefixLength(route) == 0 && route.metric() > 0 && source.carriesInternetTraffic();
  }

  private static Route routeWithSameNextHop(
      Route route, IPAddress block, long metric, String source) {
    return new Route(
        block.toCanonicalString(), metric, source, AddressRouting.PROTOCOL, route.hop());
  }

  /**
   * Returns the route that the kernel would use for a CIDR block: the longest matching prefix, and
   * then the lowest metric. Returns empty if no route contains the block.
   */
  private static Optional<Route> findBestRoute(IPAddress block, List<Route> routes) {
    return routes.stream()
        .filter(route -> parseCidrBlock(route.destination()).contains(block))
        .min(
            Comparator.<Route>comparingInt(route -> -prefixLength(route))
                .thenComparingLong(Route::metric));
  }

  private static IPAddress parseCidrBlock(String text) {
    return new IPAddressString(text.contains("/") ? text : text + "/32")
        .getAddress()
        .toPrefixBlock();
  }

  private static int prefixLength(Route route) {
    return Objects.requireNonNull(parseCidrBlock(route.destination()).getPrefixLength());
  }
}
