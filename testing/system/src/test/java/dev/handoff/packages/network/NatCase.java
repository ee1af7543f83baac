package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.AwsAccount;
import dev.handoff.testbed.Built;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testbed.Vpc;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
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

  static final Host A = Host.NODE_A;
  static final Host B = Host.NODE_B;
  static final List<Host> NODES = List.of(A, B);

  static final String FLOWS = "/usr/lib/handoff-beacon/nat/flows ";
  static final String SETUP = "/usr/lib/handoff-beacon/nat/setup ";
  static final String PAIR = "10.0.0.0/16 10.0.1.10 10.0.2.10";
  static final String CONNTRACKD = "conntrackd -C /etc/handoff-nat/conntrackd.conf ";
  static final String SERVER = Host.INTERNET.primary();
  static final String ELASTIC_IP = AwsAccount.ELASTIC_IP;

  private static final String PACKAGES = "nftables conntrack conntrackd iptables ufw firewalld";

  /** A test that needs a firewall of its own names the table "site". */
  private static final String RESET =
      SETUP + "--remove; nft 'add table inet site; delete table inet site'; conntrack -F";

  private final Vpc vpc = new Vpc();
  private final Map<Host, VirtualMachine> machines = new HashMap<>();
  private final List<Traffic> ofTheTest = new ArrayList<>();
  private @Nullable Traffic servers;

  @BeforeAll
  void boots() throws Exception {
    for (Host node : NODES) {
      vpc.turnOffSourceCheck(node);
      machines.put(node, new VirtualMachine(vpc, node, PACKAGES));
      machine(node).boot();
      machine(node).install(Built.only("deb"));
      on(node, "systemctl disable --now --quiet conntrackd firewalld");
    }
    servers = Traffic.serve(vpc, Host.INTERNET);
  }

  @AfterEach
  void resets() throws Exception {
    ofTheTest.forEach(Traffic::close);
    ofTheTest.clear();
    onBoth(RESET);
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    if (servers != null) {
      servers.close();
    }
    for (VirtualMachine machine : machines.values()) {
      machine.delete();
    }
    vpc.close();
  }

  VirtualMachine machine(Host node) {
    return Objects.requireNonNull(machines.get(node));
  }

  /** Runs a script that must succeed, and returns what it prints. */
  String on(Host node, String script) throws Exception {
    return machine(node).sh(script);
  }

  void onBoth(String script) throws Exception {
    for (Host node : NODES) {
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
    return untilTheEnd(Traffic.open(vpc, server));
  }

  /** See {@link Traffic#packets}. */
  Traffic packets(Host host, String kind, String peer) throws IOException {
    return untilTheEnd(Traffic.packets(vpc.of(host), kind, peer));
  }

  Traffic untilTheEnd(Traffic traffic) {
    ofTheTest.add(traffic);
    return traffic;
  }

  /** Gives the Elastic IP and the clients' default route to a node. */
  void pointTo(Host node) {
    vpc.associate(ELASTIC_IP, node.primary());
    vpc.route("0.0.0.0/0", node);
  }

  /** Does what the controller and the beacons do in a move, and returns what the start prints. */
  String moveTo(Host node) throws Exception {
    pointTo(node);
    on(node.equals(A) ? B : A, FLOWS + "stop");
    return on(node, FLOWS + "start");
  }

  /** Moves the gateway, and demands that no connection is lost or reported as lost. */
  void assertSurvivesAMoveTo(Host node, Traffic flows) throws Exception {
    awaitCopiesOn(node);
    String loss = moveTo(node);
    try {
      assertEquals("", loss);
      flows.assertAlive("after a move to " + node.name());
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\n" + diagnosis(node), e);
    }
  }

  /** Returns a node's entries for the server, and what conntrackd has logged. */
  String diagnosis(Host node) throws Exception {
    return on(
        node, "journalctl -u conntrackd -n 20 -o cat; conntrack -S; conntrack -L -d " + SERVER);
  }

  /** Waits until a backup knows each open connection of its peer, apart from the lookups. */
  void awaitCopiesOn(Host backup) throws Exception {
    Host owner = backup.equals(A) ? B : A;
    machine(backup)
        .await(
            "the copies on " + backup.name(),
            () ->
                connections(backup, CONNTRACKD + "-e")
                    .containsAll(connections(owner, "conntrack -L --src-nat 2>/dev/null")));
  }

  /** Returns the protocol, the addresses and the source port of each connection in a list. */
  private List<String> connections(Host node, String list) throws Exception {
    String filter =
        " | grep -E '^udp|ESTABLISHED' | grep -vF -e UNREPLIED -e 198.51.100.8"
            + " | sed -En 's/^([a-z]+) .* (src=10.0.9.[0-9]+ [^ ]+ sport=[0-9]+).*/\\1 \\2/p'";
    return on(node, list + filter).lines().toList();
  }

  /** Returns what the node's check prints, followed by its exit code unless that is 0. */
  String check(Host node) throws Exception {
    return on(node, FLOWS + "check 2>&1 || echo exit code $?");
  }

  void awaitCheck(Host node, String text) throws Exception {
    machine(node).await("'" + text + "' from " + node.name(), () -> check(node).contains(text));
  }

  void awaitNoWarning() throws Exception {
    for (Host node : NODES) {
      machine(node).await("no warning on " + node.name(), () -> check(node).isEmpty());
    }
  }

  static void assertContains(String part, String text) {
    assertTrue(text.contains(part), () -> "no '" + part + "' in: " + text);
  }
}
