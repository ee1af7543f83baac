package dev.handoff.packages.network;

import static dev.handoff.packages.network.GatewayPair.A;
import static dev.handoff.packages.network.GatewayPair.B;
import static dev.handoff.packages.network.GatewayPair.GROUP;
import static dev.handoff.packages.network.GatewayPair.SITE;
import static dev.handoff.packages.network.GatewayPair.sample;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.packages.InstalledNode;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Runs the samples of the gateway guide on machines with systemd, the beacon's package and Debian's
 * own daemons. Seven flows cross the gateway: a download, an echo, an echo whose port a NAT must
 * change, an idle connection, one on which the server speaks first, a UDP echo and a UDP stream.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES, Tool.PYTHON, Tool.CURL})
class GatewaysTest {

  private static final String NAT = "/usr/lib/handoff-beacon/nat/";
  private static final String INTERNET = "198.51.100.7";
  private static final String BEHIND_THE_TUNNEL = "192.168.50.1";

  private GatewayPair pair;

  @BeforeAll
  void boots() throws Exception {
    pair = new GatewayPair();
    pair.boot();
  }

  @AfterEach
  void repairs() throws Exception {
    pair.powerOn();
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    if (pair != null) {
      pair.close();
    }
  }

  @Test
  void natKeepsAllConnectionsThroughAPlannedMoveAndBack() throws Exception {
    try (Traffic flows = nat(sample("nat.yaml"))) {
      for (String node : List.of(B, A)) {
        flows.keepOpening();
        pair.move(node);
        flows.assertAlive("after a move of the NAT to " + node);
      }
    }
  }

  @Test
  void natKeepsAllConnectionsThroughACrashARebootAndACrashOfTheOther() throws Exception {
    try (Traffic flows = nat(sample("nat.yaml"))) {
      crashOwner();
      flows.assertAlive("after the first crash of the NAT");

      pair.powerOn();
      awaitCopiesOn(A);
      pair.crash(B);
      pair.awaitGroupOn(GROUP, A);
      flows.assertAlive("after the second crash of the NAT");
    }
  }

  @Test
  void natLeavesAnOwnerThatForwardsNothingAndKeepsAllConnections() throws Exception {
    try (Traffic flows = nat(sample("nat.yaml"))) {
      pair.machine(A)
          .sh(
              "nft 'table inet site { chain wall { type filter hook forward priority 9; drop; }; }'");

      pair.awaitGroupOn(GROUP, B);
      flows.assertAlive("after a firewall was turned on");
    } finally {
      pair.machine(A).sh("nft 'add table inet site; delete table inet site'");
    }
  }

  @Test
  void natLosesItsConnectionsWithoutTheHook() throws Exception {
    try (Traffic flows = nat(sample("nat.yaml").replaceFirst("(?s) +flows:.*", ""))) {
      pair.move(B);

      List<String> dead = flows.dead("without the hook", Duration.ofSeconds(4));
      assertTrue(
          dead.containsAll(List.of("download", "echo", "remapped", "idle", "push", "udp-stream")),
          dead::toString);
    }
  }

  @Test
  void natServesNewConnectionsIfConntrackdHangs() throws Exception {
    nat(sample("nat.yaml")).close();
    pair.machine(B).sh("systemctl kill --signal=STOP conntrackd");
    try {
      pair.move(B);

      try (Traffic flows = pair.open(INTERNET)) {
        flows.assertAlive("of new connections");
      }
    } finally {
      pair.machine(B).sh("systemctl kill --signal=KILL conntrackd");
    }
  }

  @Test
  void wireGuardKeepsAllConnectionsThroughAPlannedMoveAndACrash() throws Exception {
    withoutNat();
    InstalledNode site = pair.machine(SITE);
    String key = site.sh("wg genkey");
    String siteKey = site.sh("wg genkey");
    pair.writeOnBoth(
        "/etc/wireguard/wg0.conf",
        sample("wg0.conf")
            .replace("KEY-OF-THE-GATEWAY", key)
            .replace("PUBLIC-KEY-OF-THE-SITE", site.sh("echo " + siteKey + " | wg pubkey")));
    site.write(
        "/etc/wireguard/wg0.conf",
        """
        [Interface]
        PrivateKey = %s
        ListenPort = 51820
        [Peer]
        PublicKey = %s
        AllowedIPs = 10.255.0.1/32, 10.0.0.0/16
        """
            .formatted(siteKey, site.sh("echo " + key + " | wg pubkey")));

    keepsAllConnectionsThroughATunnel("wireguard.yaml", "wg-quick@wg0");
  }

  @Test
  void strongSwanKeepsAllConnectionsThroughAPlannedMoveAndACrash() throws Exception {
    withoutNat();
    pair.writeOnBoth("/etc/swanctl/conf.d/site.conf", sample("swanctl.conf"));
    // The site only answers.
    pair.machine(SITE)
        .write(
            "/etc/swanctl/conf.d/gateway.conf",
            sample("swanctl.conf")
                .replaceAll(".*(remote_addrs|start_action|dpd_action).*", "")
                .replaceAll("\\blocal(_ts)?\\b", "far$1")
                .replaceAll("\\bremote(_ts)?\\b", "local$1")
                .replaceAll("\\bfar(_ts)?\\b", "remote$1"));

    keepsAllConnectionsThroughATunnel("strongswan.yaml", "strongswan");
  }

  @Test
  void haproxySendsAClientToTheSameServerAfterACrash() throws Exception {
    withoutNat();
    pair.writeOnBoth("/etc/haproxy/haproxy.cfg", sample("haproxy.cfg"));
    pair.apply(sample("haproxy.yaml"));
    // The second client gets the second server, which an empty table would not choose for it.
    String first = get("198.51.100.7", "203.0.113.1/");
    String second = get("198.51.100.8", "203.0.113.1/");
    assertNotEquals(first, second);
    pair.await("the table on the standby", () -> stickTable(B).contains("198.51.100.8"));

    crashOwner();

    assertEquals(second, get("198.51.100.8", "203.0.113.1/"));
  }

  @Test
  void twoElasticIpsStayServedThroughAFailoverAndAFailback() throws Exception {
    withoutNat();
    pair.apply(sample("two-elastic-ips.yaml"));
    try (Traffic _ = Traffic.serve(pair.vpc.enter(B), "10.0.2.10", "10.0.2.11")) {
      assertEachNodeServesOne();

      pair.crash(A);
      pair.awaitGroupOn(GROUP, B);
      assertEquals(List.of("10.0.2.10", "10.0.2.11"), answersOfBothAddresses());

      pair.powerOn();
      assertEachNodeServesOne();
    }
  }

  private void assertEachNodeServesOne() throws Exception {
    try (Traffic _ = Traffic.serve(pair.vpc.enter(A), "10.0.1.10", "10.0.1.11")) {
      pair.awaitGroupOn(GROUP, A);
      pair.awaitGroupOn("other", B);
      assertEquals(List.of("10.0.1.10", "10.0.2.11"), answersOfBothAddresses());
    }
  }

  private List<String> answersOfBothAddresses() throws Exception {
    return List.of(get(INTERNET, "203.0.113.1:8080/"), get(INTERNET, "203.0.113.2:8080/"));
  }

  private void keepsAllConnectionsThroughATunnel(String spec, String unitOfSite) throws Exception {
    pair.machine(SITE).sh("systemctl start " + unitOfSite);
    try {
      pair.apply(sample(spec));
      try (Traffic flows = pair.open(BEHIND_THE_TUNNEL)) {
        pair.move(B);
        flows.assertAlive("after a planned move of " + spec);

        pair.crash(B);
        pair.awaitGroupOn(GROUP, A);
        flows.assertAlive("after a crash of " + spec);
      }
    } finally {
      pair.machine(SITE).sh("systemctl stop " + unitOfSite);
    }
  }

  /** Sets both nodes up, and returns flows of which the standby has a copy. */
  private Traffic nat(String spec) throws Exception {
    pair.onBoth("systemctl stop conntrackd; conntrack -F");
    pair.onBoth(NAT + "setup 10.0.0.0/16 10.0.1.10 10.0.2.10");
    pair.apply(spec);
    Traffic flows = pair.open(INTERNET);
    awaitCopiesOn(B);
    return flows;
  }

  private void withoutNat() throws Exception {
    pair.onBoth(NAT + "setup --remove");
  }

  private void awaitCopiesOn(String node) throws Exception {
    String copies = "conntrackd -C /etc/handoff-nat/conntrackd.conf -e || :";
    pair.await(
        "the flows on " + node,
        () ->
            pair.machine(node).sh(copies).lines().filter(line -> line.contains(INTERNET)).count()
                >= 8);
  }

  private void crashOwner() throws Exception {
    pair.crash(A);
    pair.awaitGroupOn(GROUP, B);
  }

  private String stickTable(String node) throws Exception {
    return pair.machine(node).sh("echo show table app | socat - /run/haproxy/admin.sock || :");
  }

  private String get(String from, String url) throws Exception {
    return pair.vpc.sh(SITE, "curl -sS --noproxy '*' -m 30 --interface " + from + " http://" + url);
  }
}
