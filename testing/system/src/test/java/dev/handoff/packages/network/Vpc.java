package dev.handoff.packages.network;

import dev.handoff.controller.memory.MemoryAddresses;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * A fake of a cloud's network, made of network namespaces. Its router translates Elastic IPs one to
 * one, and has the clients' route table. Unlike a real cloud, it has no stateful firewall.
 *
 * <pre>
 *   node-a  10.0.1.10, .11 ─┐
 *   node-b  10.0.2.10, .11 ─┼─ router ── internet 198.51.100.7, .8, and behind it 192.168.50.1
 *   clients 10.0.9.10, .11 ─┘
 * </pre>
 */
final class Vpc extends MemoryAddresses {

  /** With a faster move, mistakes in the order of steps stay hidden. */
  private static final Duration MOVE = Duration.ofMillis(1500);

  private static final Map<String, String> SUBNETS =
      Map.of("node-a", "10.0.1", "node-b", "10.0.2", "clients", "10.0.9");

  private static final Map<String, String> ELASTIC_IPS =
      Map.of("eipalloc-0ccc", "203.0.113.1", "eipalloc-0ddd", "203.0.113.2");

  /** What has no way is dropped in silence. The rate keeps a download's data in flight. */
  private static final String ROUTER =
      """
      sysctl -q net.ipv4.ip_forward=1 net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.default.rp_filter=0
      ip route add blackhole default
      ip route add blackhole default table 100 metric 1000
      ip route add throw 10.0.0.0/16 table 100
      ip rule add iif clients table 100
      nft -f - <<EOF
      table ip cloud {
        map inbound { type ipv4_addr : ipv4_addr; }
        map outbound { type ipv4_addr : ipv4_addr; }
        chain arrive {
          type filter hook prerouting priority raw
          iifname internet ip daddr set ip daddr map @inbound accept
          iifname internet ip daddr != 198.51.100.1 drop
        }
        chain leave {
          type filter hook postrouting priority filter
          oifname internet ip saddr set ip saddr map @outbound accept
          oifname internet drop
        }
      }
      EOF
      """;

  private static final String CABLE =
      """
      ip link add $1 type veth peer name eth0 netns $0
      ip address add $2.1/24 dev $1
      ip link set $1 up
      ip -n $0 address add $2.$3/24 dev eth0
      ip -n $0 address add $2.$(($3 + 1))/24 dev eth0
      ip -n $0 link set lo up
      ip -n $0 link set eth0 up
      ip -n $0 route add default via $2.1
      """;

  private final String id = "ho" + ProcessHandle.current().pid() + "-vpc-";

  void create() throws IOException, InterruptedException {
    Namespaces.sweep();
    Namespaces.ip("netns", "add", id + "router");
    sh("router", ROUTER);
    plugIn("clients");
    plugIn("internet");
    sh("router", "tc qdisc add dev clients root tbf rate 6mbit burst 16k latency 50ms");
    sh("internet", "ip address add 192.168.50.1/24 dev lo");
  }

  /** Makes a fresh namespace, which knows nothing of the one that had this name before. */
  void plugIn(String host) throws IOException, InterruptedException {
    Namespaces.ip("netns", "add", id + host);
    String subnet = SUBNETS.getOrDefault(host, "198.51.100");
    sh("router", CABLE, id + host, host, subnet, SUBNETS.containsKey(host) ? "10" : "7");
  }

  /** Cuts a host off at once, so that nobody hears of its end. */
  void unplug(String host) throws IOException, InterruptedException {
    sh("router", "ip link del " + host);
    Namespaces.ip("netns", "del", id + host);
  }

  /** Returns a command that runs its arguments in the network of a host. */
  List<String> enter(String host) {
    return List.of("nsenter", "--net=/run/netns/" + id + host);
  }

  /** Runs a script in the network of a host, and returns its output. */
  String sh(String host, String script, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(enter(host));
    command.addAll(List.of("sh", "-ec", script));
    command.addAll(List.of(arguments));
    return Program.of(command).run().orFail().output().strip();
  }

  @Override
  @SuppressWarnings(
      "UnsynchronizedOverridesSynchronized") // Reads go on while a move takes its time.
  public List<Moved> move(
      ClusterSpec spec, List<Address> addresses, NodeSpec target, BooleanSupplier current) {
    try {
      Thread.sleep(MOVE);
      synchronized (this) {
        List<Moved> moved = super.move(spec, addresses, target, current);
        follow(spec);
        return moved;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return addresses.stream().<Moved>map(a -> new Moved.Unknown(a, "interrupted")).toList();
    }
  }

  /** The controller would otherwise repeat a call that is still on its way. */
  @Override
  public Duration lateBound() {
    return Duration.ofSeconds(10);
  }

  /** Makes the router do what the addresses say. A private IP can have only one Elastic IP. */
  synchronized void follow(ClusterSpec spec) throws IOException, InterruptedException {
    StringBuilder maps =
        new StringBuilder("flush map ip cloud inbound; flush map ip cloud outbound");
    StringBuilder routes = new StringBuilder();
    for (Located located : locate(spec, spec.addresses().toList())) {
      if (located.place() instanceof Place.AtNode(String node)) {
        String primary = SUBNETS.get(node) + ".10";
        if (located.address() instanceof Address.ElasticIp eip) {
          maps.append(
              "; add element ip cloud inbound { %1$s : %2$s }; add element ip cloud outbound { %2$s : %1$s }"
                  .formatted(
                      ELASTIC_IPS.get(eip.allocation()),
                      Objects.requireNonNullElse(eip.privateIpOn(node), primary)));
        } else if (located.address() instanceof Address.Route route) {
          // The route to a node that is off is a blackhole.
          routes.append(
              "ip route replace %s via %s table 100 || :\n"
                  .formatted(route.destination(), primary));
        }
      }
    }
    sh("router", routes + "nft '" + maps + "'");
  }

  /** Gives the first Elastic IP and the clients' default route to a node, without a controller. */
  void pointTo(String node) throws IOException, InterruptedException {
    sh(
        "router",
        """
        ip route replace default via $0 table 100
        nft "flush map ip cloud inbound; add element ip cloud inbound { $1 : $0 }
          flush map ip cloud outbound; add element ip cloud outbound { $0 : $1 }"
        """,
        SUBNETS.get(node) + ".10",
        "203.0.113.1");
  }

  void close() throws IOException, InterruptedException {
    for (String host : List.of("node-a", "node-b", "clients", "internet", "router")) {
      Namespaces.remove(id + host);
    }
  }
}
