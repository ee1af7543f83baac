package dev.handoff.beacon.host.address;

import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out the routes by which a node opens its connections from a floating IPv4 address.
 *
 * <p>Each route of the address's interface is covered by its two halves, with the same next hop and
 * the floating address as their source. So no packet takes another path. The original stays as it
 * is, because a DHCP client would put it back, or fail to. The kernel removes the halves together
 * with the address, also when the beacon is dead.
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
   * @param own an address of the interface that stays
   * @param resolvers IPv4 name servers. The beacon needs them to find the store after a move
   */
  record Source(String address, String nic, String own, List<String> resolvers) {}

  /** A line of {@code ip route show}. */
  private record Route(IPAddress block, List<String> words) {
    static Optional<Route> parse(String line) {
      List<String> words = List.of(line.strip().split("\\s+", -1));
      String first = words.getFirst().equals("default") ? "0.0.0.0/0" : words.getFirst();
      return first.matches("[0-9.]{7,}(/[0-9]+)?")
          ? Optional.of(new Route(SourceRoutes.block(first), words))
          : Optional.empty();
    }

    Optional<String> value(String key) {
      int at = words.indexOf(key);
      return at < 0 || at + 1 == words.size() ? Optional.empty() : Optional.of(words.get(at + 1));
    }

    boolean isOurs() {
      return value("proto").filter(AddressRouting.PROTOCOL::equals).isPresent();
    }

    long metric() {
      return value("metric").map(Long::parseLong).orElse(0L);
    }

    /** Returns the arguments for a route like this one, to a part of its block. */
    String copy(IPAddress part, String source) {
      return part.toCanonicalString()
          + value("via").map(gateway -> " via " + gateway).orElse("")
          + " dev "
          + value("dev").orElse("")
          + (words.contains("onlink") ? " onlink" : "")
          + value("mtu").filter(mtu -> mtu.matches("[0-9]+")).map(mtu -> " mtu " + mtu).orElse("")
          + " src "
          + source
          + " proto "
          + AddressRouting.PROTOCOL
          + " metric "
          + METRIC;
    }
  }

  /**
   * Returns the arguments of {@code ip} that put the routes right, one line for each call.
   *
   * @param listing the output of {@code ip -4 route show}
   * @param rules the output of {@code ip -4 rule show}
   * @param source null: no address is the source
   */
  static List<String> changes(String listing, String rules, @Nullable Source source) {
    List<Route> all = listing.lines().flatMap(line -> Route.parse(line).stream()).toList();
    List<String> present =
        all.stream()
            .filter(Route::isOurs)
            .map(r -> r.copy(r.block(), r.value("src").orElse("")))
            .toList();
    Set<String> wanted =
        source == null
            ? Set.of()
            : wanted(all.stream().filter(r -> !r.isOurs()).toList(), rules, source);
    return Stream.concat(
            present.stream()
                .filter(route -> !wanted.contains(route))
                .map(route -> "route del " + route),
            wanted.stream()
                .filter(route -> !present.contains(route))
                .map(route -> "route add " + route))
        .toList();
  }

  /** The exceptions come first, so that they are never missing beside the halves. */
  private static Set<String> wanted(List<Route> foreign, String rules, Source source) {
    // wg-quick leads all traffic into its tunnel by a rule that hides the default route. That rule
    // would not hide the halves, and they would lead around the tunnel.
    List<Integer> hidden =
        SUPPRESSES.matcher(rules).results().map(rule -> Integer.valueOf(rule.group(1))).toList();
    List<Route> covered =
        foreign.stream()
            .filter(route -> route.value("dev").filter(source.nic()::equals).isPresent())
            .filter(
                route -> length(route.block()) < 31 && !block(LINK_LOCAL).contains(route.block()))
            .filter(route -> !hidden.contains(length(route.block())))
            .filter(route -> chosenFor(route.block(), foreign).filter(route::equals).isPresent())
            .toList();
    Set<String> wanted = new LinkedHashSet<>();
    List<IPAddress> taken = new ArrayList<>(foreign.stream().map(Route::block).toList());
    for (String exception :
        Stream.concat(Stream.of(LINK_LOCAL), source.resolvers().stream()).toList()) {
      IPAddress block = block(exception);
      chosenFor(block, foreign)
          .filter(route -> covered.contains(route) && !taken.contains(block))
          .ifPresent(route -> wanted.add(route.copy(block, source.own())));
      taken.add(block);
    }
    for (Route route : covered) {
      route
          .block()
          .setPrefixLength(length(route.block()) + 1, false)
          .prefixBlockStream()
          .filter(half -> !taken.contains(half))
          .forEach(half -> wanted.add(route.copy(half, source.address())));
    }
    return wanted;
  }

  /** Returns the route that the kernel takes for a block: the longest, and then the cheapest. */
  private static Optional<Route> chosenFor(IPAddress block, List<Route> routes) {
    return routes.stream()
        .filter(route -> route.block().contains(block))
        .min(
            Comparator.<Route>comparingInt(route -> -length(route.block()))
                .thenComparingLong(Route::metric));
  }

  private static IPAddress block(String text) {
    return new IPAddressString(text.contains("/") ? text : text + "/32")
        .getAddress()
        .toPrefixBlock();
  }

  private static int length(IPAddress block) {
    return Objects.requireNonNull(block.getPrefixLength());
  }
}
