package dev.handoff.packages.network;

import static dev.handoff.packages.network.GatewayPair.A;
import static dev.handoff.packages.network.GatewayPair.B;
import static dev.handoff.packages.network.GatewayPair.NODES;
import static dev.handoff.packages.network.GatewayPair.SITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.packages.InstalledNode;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests of the NAT's scripts on two booted machines in a {@link Vpc}. No beacon runs: a test moves
 * the address and calls the hook itself, so that it controls the order. {@link GatewaysTest} has
 * the whole path.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES, Tool.PYTHON})
abstract class NatCase {

  static final String FLOWS = "/usr/lib/handoff-beacon/nat/flows ";
  static final String SETUP = "/usr/lib/handoff-beacon/nat/setup ";
  static final String PAIR = "10.0.0.0/16 10.0.1.10 10.0.2.10";
  static final String CONNTRACKD = "conntrackd -C /etc/handoff-nat/conntrackd.conf ";
  static final String SERVER = "198.51.100.7";
  static final String ELASTIC_IP = "203.0.113.1";

  private static final String PACKAGES =
      "systemd-sysv dbus iproute2 procps nftables conntrack conntrackd iptables ufw firewalld";

  /** A test that needs a firewall of its own names the table "site". */
  private static final String RESET =
      SETUP + "--remove; nft 'add table inet site; delete table inet site'; conntrack -F";

  final Vpc vpc = new Vpc();

  private final Map<String, InstalledNode> machines = new TreeMap<>();
  private final List<Traffic> servers = new ArrayList<>();
  private final List<Traffic> ofTheTest = new ArrayList<>();

  @BeforeAll
  void boots() throws Exception {
    vpc.create();
    for (String node : NODES) {
      vpc.plugIn(node);
      String name = getClass().getSimpleName() + "-" + node;
      machines.put(node, new InstalledNode(name, PACKAGES, vpc.enter(node)));
      on(node, "systemctl disable --now --quiet conntrackd firewalld");
    }
    servers.add(Traffic.serve(vpc.enter(SITE), SERVER, "198.51.100.8"));
  }

  @AfterEach
  void resets() throws Exception {
    ofTheTest.forEach(Traffic::close);
    ofTheTest.clear();
    onBoth(RESET);
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    servers.forEach(Traffic::close);
    for (InstalledNode machine : machines.values()) {
      machine.close();
    }
    vpc.close();
  }

  InstalledNode machine(String node) {
    return Objects.requireNonNull(machines.get(node));
  }

  /** Runs a script that must succeed, and returns what it prints. */
  String on(String node, String script) throws Exception {
    return machine(node).sh(script);
  }

  void onBoth(String script) throws Exception {
    for (String node : NODES) {
      on(node, script);
    }
  }

  /** Sets both nodes up, with the first as the owner, and opens the flows. */
  Traffic gateway() throws Exception {
    onBoth(SETUP + PAIR);
    moveTo(A);
    return open(SERVER);
  }

  Traffic open(String server) throws IOException {
    return untilTheEnd(Traffic.open(vpc.enter("clients"), server));
  }

  /** See {@link Traffic#packets}. */
  Traffic packets(String host, String kind, String peer) throws IOException {
    return untilTheEnd(Traffic.packets(vpc.enter(host), kind, peer));
  }

  Traffic untilTheEnd(Traffic traffic) {
    ofTheTest.add(traffic);
    return traffic;
  }

  /** Does what the controller and the beacons do in a move, and returns what the start prints. */
  String moveTo(String node) throws Exception {
    vpc.pointTo(node);
    on(node.equals(A) ? B : A, FLOWS + "stop");
    return on(node, FLOWS + "start");
  }

  /** Moves the gateway, and demands that no connection is lost or reported as lost. */
  void assertSurvivesAMoveTo(String node, Traffic flows) throws Exception {
    awaitCopiesOn(node);
    assertEquals("", moveTo(node));
    flows.assertAlive("after a move to " + node);
  }

  /** Waits until a standby knows each open connection of its peer, apart from the lookups. */
  void awaitCopiesOn(String standby) throws Exception {
    String owner = standby.equals(A) ? B : A;
    machine(standby)
        .await(
            "the copies on " + standby,
            () ->
                connections(standby, CONNTRACKD + "-e")
                    .containsAll(connections(owner, "conntrack -L --src-nat 2>/dev/null")));
  }

  private List<String> connections(String node, String list) throws Exception {
    String filter =
        " | grep -E '^udp|ESTABLISHED' | grep -vF -e UNREPLIED -e 198.51.100.8"
            + " | grep -oE 'src=10.0.9.[0-9]+ [^ ]+ sport=[0-9]+' || :";
    return on(node, list + filter).lines().toList();
  }

  /** Returns what the node's check prints, followed by its exit code unless that is 0. */
  String check(String node) throws Exception {
    return on(node, FLOWS + "check 2>&1 || echo exit code $?");
  }

  void awaitCheck(String node, String text) throws Exception {
    machine(node).await("'" + text + "' from " + node, () -> check(node).contains(text));
  }

  void awaitNoWarning() throws Exception {
    for (String node : NODES) {
      machine(node).await("no warning on " + node, () -> check(node).isEmpty());
    }
  }

  static void assertContains(String part, String text) {
    assertTrue(text.contains(part), () -> "no '" + part + "' in: " + text);
  }
}
