package dev.handoff.testbed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fake of a VPC, written from AWS's guide to it. Each {@link Host} is a network namespace with
 * one link to the router, which alone decides where a packet goes:
 *
 * <ul>
 *   <li>An address reaches only the interface that it is assigned to, whatever ARP says. There is
 *       no broadcast and no multicast.
 *   <li>A packet with a foreign source or destination is dropped, unless the host's
 *       source/destination check is off.
 *   <li>An Elastic IP is translated one to one. A private IP without one has no internet.
 *   <li>Whatever is dropped is dropped without a reset or an ICMP message.
 * </ul>
 *
 * <p>It has no security groups, so nothing here tracks connections.
 */
public final class Vpc implements AutoCloseable {

  /** The router's address for DNS, as in a VPC of 10.0.0.0/16. */
  public static final String RESOLVER = "10.0.0.2";

  /** The router's address for AWS's services, which every host reaches. */
  public static final String ENDPOINTS = "10.0.0.3";

  public static final String METADATA = "169.254.169.254";

  /** Table 100 is the route table of the clients' subnet. */
  private static final String ROUTER =
      """
      sysctl -q net.ipv4.ip_forward=1 net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.default.rp_filter=0
      for address in $0 "$@"; do ip address add $address/32 dev lo; done
      ip route add blackhole default
      ip route add blackhole default table 100 metric 1000
      ip route add throw 10.0.0.0/16 table 100
      ip rule add iif clients table 100
      """;

  /** Arguments: the namespace, the host's name, its router, its MAC, and its addresses. */
  private static final String LINK =
      """
      ip link add $1 type veth peer name eth0 address $3 netns $0
      sysctl -q net.ipv4.conf.$1.proxy_arp=1 net.ipv4.neigh.$1.proxy_delay=0
      ip address add $2/32 dev $1
      ip link set $1 up
      router=$2
      shift 3
      ip netns exec $0 sysctl -q net.ipv4.conf.all.promote_secondaries=1
      for address; do ip -n $0 address add $address/24 dev eth0; done
      ip -n $0 link set eth0 up
      ip -n $0 route add default via $router
      """;

  @SuppressWarnings("InlineFormatString") // It is too long to stand inside a call.
  private static final String RULES =
      """
      table ip cloud
      delete table ip cloud
      table ip cloud {
        chain arrive {
          type filter hook prerouting priority raw
          %s
          iifname internet ip daddr != 198.51.100.1 drop
        }
        chain leave {
          type filter hook postrouting priority filter
          %s
          oifname internet drop
        }
      }
      """;

  private final Namespace router;
  private final Map<Host, Namespace> plugged = new LinkedHashMap<>();
  private final Set<Host> unchecked = new HashSet<>(Set.of(Host.INTERNET));

  /** The holder of each private IP, also if it is unplugged. */
  private final Map<String, Host> privateIps = new LinkedHashMap<>();

  /** The private IP of each Elastic IP. */
  private final Map<String, String> elasticIps = new HashMap<>();

  /** The target of each destination in the clients' route table. */
  private final Map<String, Host> routes = new HashMap<>();

  /** The destination that a host cannot reach. */
  private final Map<Host, String> cuts = new HashMap<>();

  /** Creates the router, with the servers, the clients and the internet. */
  public Vpc() {
    Namespace.removeAbandoned();
    router = Namespace.create("router");
    router.sh(ROUTER, RESOLVER, ENDPOINTS, METADATA);
    plugIn(Host.SERVERS);
    plugIn(Host.CLIENTS);
    plugIn(Host.INTERNET);
  }

  public Namespace router() {
    return router;
  }

  /** Returns the namespace of a host that is plugged in. */
  public synchronized Namespace of(Host host) {
    return Objects.requireNonNull(plugged.get(host), () -> host.name() + " is unplugged");
  }

  /** Gives a host a new namespace, whose kernel knows nothing of the one that it had before. */
  public synchronized Namespace plugIn(Host host) {
    Namespace namespace = Namespace.create(host.name());
    plugged.put(host, namespace);
    host.addresses().forEach(address -> privateIps.put(address, host));
    Stream<String> link = Stream.of(namespace.name(), host.name(), host.router(), host.mac());
    router.sh(LINK, Stream.concat(link, host.addresses().stream()).toArray(String[]::new));
    if (host.equals(Host.INTERNET)) {
      namespace.sh("ip address add $0/24 dev lo", Host.SITE);
    }
    program();
    return namespace;
  }

  /** Cuts a host off before its processes are killed, so that no peer hears of their end. */
  public synchronized void unplug(Host host) {
    Namespace namespace = of(host);
    router.sh("ip link del $0", host.name());
    plugged.remove(host);
    namespace.remove();
  }

  /** Lets a host forward packets, as a NAT or VPN gateway must. */
  public synchronized void turnOffSourceCheck(Host host) {
    unchecked.add(host);
    program();
  }

  /**
   * Drops a host's packets to one address, such as {@link #ENDPOINTS}, until {@link #reconnect}.
   */
  public synchronized void cut(Host host, String destination) {
    cuts.put(host, destination);
    program();
  }

  /** Ends all cuts. */
  public synchronized void reconnect() {
    cuts.clear();
    program();
  }

  /** Assigns a secondary private IP, and takes it from its former holder. */
  public synchronized void assign(String privateIp, Host host) {
    privateIps.put(privateIp, host);
    program();
  }

  /** Associates an Elastic IP. It displaces the one that the private IP had. */
  public synchronized void associate(String elasticIp, String privateIp) {
    elasticIps.values().remove(privateIp);
    elasticIps.put(elasticIp, privateIp);
    program();
  }

  /** Points a destination of the clients' route table to a host. */
  public synchronized void route(String destination, Host target) {
    routes.put(destination, target);
    program();
  }

  /** Returns where packets go now for an Elastic IP, a private IP or a route's destination. */
  public synchronized Optional<Host> holderOf(String address) {
    return Optional.ofNullable(
        privateIps.getOrDefault(elasticIps.getOrDefault(address, address), routes.get(address)));
  }

  /** Returns the private IPs that are assigned to a host now. */
  public synchronized List<String> privateIpsOf(Host host) {
    return privateIps.keySet().stream().filter(ip -> host.equals(privateIps.get(ip))).toList();
  }

  /** Makes the router's kernel do what the fields say. */
  private void program() {
    List<String> arrive = new ArrayList<>();
    List<String> leave = new ArrayList<>();
    cuts.forEach(
        (host, to) -> arrive.add("iifname %s ip daddr %s drop".formatted(host.name(), to)));
    for (Host host : plugged.keySet()) {
      if (!unchecked.contains(host)) {
        String own = String.join(", ", privateIpsOf(host));
        arrive.add("iifname %s ip saddr != { %s } drop".formatted(host.name(), own));
        leave.add("oifname %s ip daddr != { %s } drop".formatted(host.name(), own));
      }
    }
    elasticIps.forEach((outer, inner) -> {
      arrive.add("iifname internet ip daddr %s ip daddr set %s accept".formatted(outer, inner));
      leave.add("oifname internet ip saddr %s ip saddr set %s accept".formatted(inner, outer));
    });
    String rules = RULES.formatted(String.join("\n", arrive), String.join("\n", leave));
    router.sh("echo \"$0\" | ip -batch -; nft \"$1\"", kernelRoutes(), rules);
  }

  private String kernelRoutes() {
    return Stream.concat(
            privateIps.entrySet().stream().map(ip -> kernelRoute(ip.getKey(), ip.getValue())),
            routes.entrySet().stream()
                .map(route -> kernelRoute(route.getKey(), route.getValue()) + " table 100"))
        .collect(Collectors.joining("\n"));
  }

  /** The next hop is the primary address, so a packet arrives even if its address is not set up. */
  private String kernelRoute(String destination, Host host) {
    return plugged.containsKey(host)
        ? "route replace %s via %s dev %s onlink"
            .formatted(destination, host.primary(), host.name())
        : "route replace blackhole " + destination;
  }

  @Override
  public synchronized void close() {
    router.remove();
    plugged.values().forEach(Namespace::remove);
    plugged.clear();
  }
}
