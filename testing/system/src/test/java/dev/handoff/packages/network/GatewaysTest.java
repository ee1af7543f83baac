package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.AwsAccount;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Delays;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.OfRecipe;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests which state of a gateway survives a failover, with the files of the recipes. Seven flows
 * cross the NAT: a download, an echo, an echo whose port the NAT must change, an idle connection,
 * one on which the server speaks first, a UDP echo and a UDP stream.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({
  Tool.ROOT,
  Tool.DEBOOTSTRAP,
  Tool.IPROUTE2,
  Tool.NFTABLES,
  Tool.PYTHON,
  Tool.CURL,
  Tool.MOTO
})
@OfRecipe("nat")
class GatewaysTest {

  private static final String CLUSTER = "nat";
  private static final String GROUP = "gateway";
  private static final String INTERNET = Host.INTERNET.primary();
  private static final String SETUP = "/usr/lib/handoff-beacon/nat/setup ";

  private TestBed bed;
  private StoredCluster cluster;
  private VirtualMachine a;
  private VirtualMachine b;
  private String applied = "";

  @BeforeAll
  void boots() throws Exception {
    bed =
        TestBed.boot(
            List.of(Host.NODE_A, Host.NODE_B), "nftables conntrack conntrackd haproxy socat");
    a = bed.node(Host.NODE_A);
    b = bed.node(Host.NODE_B);
    bed.deploy(Build.OWN);
    bed.enroll(CLUSTER, recipe("nat/allow.yaml"));
    cluster = bed.stored(CLUSTER);
    bed.nodes().forEach(node -> bed.vpc().turnOffSourceCheck(node.host()));
    bed.assignAll(recipe("nat/cluster.yaml"), a);
    bed.own(Traffic.serve(bed.vpc(), Host.INTERNET));
  }

  @AfterEach
  void repairs() throws Exception {
    bed.api().setDelays(Delays.USUAL);
    bed.startAll();
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  /**
   * Packets follow EC2's answer at once here. While they lag, the old owner opens connections that
   * the hook does not see, which docs/recipes/nat.md names as a limit.
   */
  @Test
  void natKeepsAllConnectionsThroughASwitchoverAndBack() throws Exception {
    bed.api().setDelays(new Delays(Duration.ofSeconds(2), Duration.ZERO));
    try (Traffic flows = nat(recipe("nat/cluster.yaml"))) {
      for (VirtualMachine node : List.of(b, a)) {
        flows.keepOpening();
        move(node);
        flows.assertAlive("after a move of the NAT to " + node.name());
      }
    }
  }

  @Test
  void natKeepsAllConnectionsThroughACrashARebootAndACrashOfTheOther() throws Exception {
    try (Traffic flows = nat(recipe("nat/cluster.yaml"))) {
      a.cutPower();
      awaitGroupOn(b);
      flows.assertAlive("after the first crash of the NAT");

      a.boot();
      bed.await("the return of node-a", cluster::isAtRest);
      awaitCopiesOn(a);
      b.cutPower();
      awaitGroupOn(a);
      flows.assertAlive("after the second crash of the NAT");
    }
  }

  @Test
  void natLeavesAnOwnerThatForwardsNothingAndKeepsAllConnections() throws Exception {
    try (Traffic flows = nat(recipe("nat/cluster.yaml"))) {
      a.sh("nft 'table inet site { chain wall { type filter hook forward priority 9; drop; }; }'");

      awaitGroupOn(b);
      flows.assertAlive("after a firewall was turned on");
    } finally {
      a.sh("nft 'add table inet site; delete table inet site'");
    }
  }

  @Test
  void natLosesItsConnectionsWithoutTheHook() throws Exception {
    try (Traffic flows = nat(recipe("nat/cluster.yaml").replaceFirst("(?s) +flows:.*", ""))) {
      move(b);

      List<String> dead = flows.dead("without the hook", Duration.ofSeconds(4));
      assertTrue(
          dead.containsAll(List.of("download", "echo", "remapped", "idle", "push", "udp-stream")),
          dead::toString);
    }
  }

  @Test
  void natServesNewConnectionsIfConntrackdHangs() throws Exception {
    nat(recipe("nat/cluster.yaml")).close();
    b.sh("systemctl kill --signal=STOP conntrackd");
    try {
      move(b);

      try (Traffic flows = Traffic.open(bed.vpc(), INTERNET)) {
        flows.assertAlive("of new connections");
      }
    } finally {
      b.sh("systemctl kill --signal=KILL conntrackd");
    }
  }

  @Test
  void haproxySendsAClientToTheSameServerAfterACrash() throws Exception {
    for (VirtualMachine node : bed.nodes()) {
      node.write("/etc/haproxy/haproxy.cfg", recipe("haproxy-active-active/haproxy.cfg"));
      node.sh(SETUP + "--remove; systemctl restart haproxy");
    }
    // The group and its Elastic IP keep the names that they have in the NAT's spec.
    apply(
        recipe("haproxy-active-active/cluster.yaml")
            .replace("two-addresses", CLUSTER)
            .replace("left", GROUP)
            .replace("first:", "public:"));
    try (Traffic _ = Traffic.serve(bed.vpc(), Host.SERVERS)) {
      // The second client gets the second server, which an empty table would not choose for it.
      String client = Host.INTERNET.addresses().getLast();
      String first = get(INTERNET);
      String second = get(client);
      assertNotEquals(first, second);
      String table = "echo show table app | socat - /run/haproxy/admin.sock || :";
      bed.await("the table on the backup", () -> b.sh(table).contains(client));

      a.cutPower();
      awaitGroupOn(b);

      assertEquals(second, get(client));
    }
  }

  private static String recipe(String file) throws IOException {
    return Files.readString(Path.of("../../infra/examples", file));
  }

  /** Sets both nodes up, and returns flows of which the backup has a copy. */
  private Traffic nat(String spec) throws Exception {
    for (VirtualMachine node : bed.nodes()) {
      node.sh("systemctl stop conntrackd; conntrack -F; " + SETUP + NatCase.PAIR);
    }
    apply(spec);
    Traffic flows = Traffic.open(bed.vpc(), INTERNET);
    awaitCopiesOn(b);
    return flows;
  }

  /** Replaces the spec, and waits until the group serves on the first node. */
  private void apply(String spec) throws Exception {
    if (!spec.equals(applied)) {
      bed.apply(spec + "limits: {max-moves: 1000, failback-delay: 0s}\n");
      applied = spec;
    }
    if (cluster.hasFailures()) {
      bed.handoff("cleanup " + GROUP).orFail();
    }
    bed.await("both nodes", () -> cluster.isAtRest() && !cluster.hasFailures());
    if (!cluster.servesOn(GROUP, a)) {
      move(a);
    }
  }

  /** Moves the group as an operator does, and leaves no constraint. */
  private void move(VirtualMachine to) throws Exception {
    bed.handoff("move " + GROUP + " " + to.name()).orFail();
    awaitGroupOn(to);
    bed.handoff("clear " + GROUP).orFail();
  }

  private void awaitGroupOn(VirtualMachine node) throws Exception {
    bed.await(
        "the group on " + node.name(),
        () -> cluster.servesOn(GROUP, node) && !bed.api().isMoving());
  }

  private void awaitCopiesOn(VirtualMachine node) throws Exception {
    String copies = NatCase.CONNTRACKD + "-e || :";
    bed.await(
        "the flows on " + node.name(),
        () -> node.sh(copies).lines().filter(line -> line.contains(INTERNET)).count() >= 8);
  }

  private String get(String from) {
    String curl = "curl -sS --noproxy '*' -m 30 --interface $0 http://$1/";
    return bed.vpc().of(Host.INTERNET).sh(curl, from, AwsAccount.ELASTIC_IP);
  }
}
