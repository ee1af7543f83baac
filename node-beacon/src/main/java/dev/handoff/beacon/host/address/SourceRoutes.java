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

  private static final Pattern SUPPRESSES =
      Pattern.compile("lookup main suppress_prefixlength ([0-9]+)");

  private SourceRoutes() {}

  /**
   * The address that is to be the source.
   *
   * @param nic the index of its interface
   * @param own an address of the interface that stays
   * @param resolvers IPv4 name servers. The beacon needs them to find the store after a move
   * @param leadsOutside whether the kernel sends traffic for the internet by that interface
   */
  record Source(
      String address, int nic, String own, List<String> resolvers, boolean leadsOutside) {}

  /**
   * Returns the routes to add. The exceptions come first, so that they are never missing beside the
   * others.
   *
   * @param foreign the routes of other programs
   * @param rules the output of {@code ip -4 rule show}
   */
  static List<Route> wanted(List<Route> foreign, String rules, Source source) {
    // A rule that hides the default route would not hide its halves. They would lead around the
    // tunnel of wg-quick, or take a second interface's replies from the tables of nm-cloud-setup.
    List<Integer> hidden =
        SUPPRESSES.matcher(rules).results().map(rule -> Integer.valueOf(rule.group(1))).toList();
    List<Route> covered =
        foreign.stream()
            .filter(route -> route.hop().nic() == source.nic())
            .filter(
                route -> length(route) < 31 && !block(LINK_LOCAL).contains(block(route.block())))
            .filter(route -> !hidden.contains(length(route)) || canBeOutbid(route, source))
            .filter(
                route -> chosenFor(block(route.block()), foreign).filter(route::equals).isPresent())
            .toList();

    List<Route> wanted = new ArrayList<>();
    List<IPAddress> taken = new ArrayList<>(foreign.stream().map(r -> block(r.block())).toList());
    for (String exception :
        Stream.concat(Stream.of(LINK_LOCAL), source.resolvers().stream()).toList()) {
      IPAddress block = block(exception);
      chosenFor(block, foreign)
          .filter(route -> covered.contains(route) && !taken.contains(block))
          .ifPresent(route -> wanted.add(copy(route, block, METRIC, source.own())));
      taken.add(block);
    }
    for (Route route : covered) {
      IPAddress whole = block(route.block());
      if (hidden.contains(length(route))) {
        wanted.add(copy(route, whole, route.metric() - 1, source.address()));
      } else {
        whole
            .setPrefixLength(length(route) + 1, false)
            .prefixBlockStream()
            .filter(half -> !taken.contains(half))
            .forEach(half -> wanted.add(copy(route, half, METRIC, source.address())));
      }
    }
    return wanted;
  }

  /**
   * Returns whether a hidden route may get a copy with a better metric, which is hidden as well.
   * Under nm-cloud-setup, new connections come back to the default route after its rules. Under
   * wg-quick they do not, and the exceptions would take the name servers out of its tunnel.
   */
  private static boolean canBeOutbid(Route route, Source source) {
    return length(route) == 0 && route.metric() > 0 && source.leadsOutside();
  }

  private static Route copy(Route route, IPAddress block, long metric, String source) {
    return new Route(
        block.toCanonicalString(), metric, source, AddressRouting.PROTOCOL, route.hop());
  }

  /** Returns the route that the kernel takes for a block: the longest, and then the cheapest. */
  private static Optional<Route> chosenFor(IPAddress block, List<Route> routes) {
    return routes.stream()
        .filter(route -> block(route.block()).contains(block))
        .min(
            Comparator.<Route>comparingInt(route -> -length(route))
                .thenComparingLong(Route::metric));
  }

  private static IPAddress block(String text) {
    return new IPAddressString(text.contains("/") ? text : text + "/32")
        .getAddress()
        .toPrefixBlock();
  }

  private static int length(Route route) {
    return Objects.requireNonNull(block(route.block()).getPrefixLength());
  }
}
