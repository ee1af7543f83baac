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
 * Works out the routes by which a node opens its connections from a floating IPv4 address.
 *
 * <p>Each route of the address's interface is covered by its two halves, with the same next hop and
 * the floating address as their source. So no packet takes another path. The original stays as it
 * is, because a DHCP client would put it back, or fail to.
 *
 * <p>All of these routes are in the table {@code main}. Only there does the kernel remove a route
 * together with its source address, also when the beacon is dead.
 */
final class SourceRoutes {

  /** The metadata, the clock and, on Oracle Cloud, the disks. They must outlast a move. */
  private static final String LINK_LOCAL = "169.254.0.0/16";

  /** OpenVPN adds the same halves, and fails if they exist with its own metric of zero. */
  private static final int METRIC = 65_535;

  private static final Pattern SUPPRESS_PREFIX_RULE =
      Pattern.compile("lookup main suppress_prefixlength ([0-9]+)");

  private SourceRoutes() {}

  /**
   * The address that is to be the source.
   *
   * @param nicIndex the index of its interface
   * @param ownAddress an address of the interface that stays
   * @param resolvers IPv4 name servers. The beacon needs them to find the store after a move
   * @param carriesInternetTraffic whether the kernel sends traffic for the internet by that
   *     interface
   */
  record Source(
      String address,
      int nicIndex,
      String ownAddress,
      List<String> resolvers,
      boolean carriesInternetTraffic) {}

  /**
   * Returns the routes to add. The exceptions come first, so that they are never missing beside the
   * others.
   *
   * @param foreignRoutes the routes of other programs
   * @param rules the output of {@code ip -4 rule show}
   */
  static List<Route> desiredRoutes(List<Route> foreignRoutes, String rules, Source source) {
    // A rule that hides the default route would not hide its halves. They would lead around the
    // tunnel of wg-quick, or take a second interface's replies from the tables of nm-cloud-setup.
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
   * Returns whether a hidden route may get a copy with a better metric, which is hidden as well.
   * Under nm-cloud-setup, new connections come back to the default route after its rules. Under
   * wg-quick they do not, and the exceptions would take the name servers out of its tunnel.
   */
  private static boolean canOverrideWithLowerMetric(Route route, Source source) {
    return prefixLength(route) == 0 && route.metric() > 0 && source.carriesInternetTraffic();
  }

  private static Route routeWithSameNextHop(
      Route route, IPAddress block, long metric, String source) {
    return new Route(
        block.toCanonicalString(), metric, source, AddressRouting.PROTOCOL, route.hop());
  }

  /** Returns the route that the kernel takes for a block: the longest, and then the cheapest. */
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
