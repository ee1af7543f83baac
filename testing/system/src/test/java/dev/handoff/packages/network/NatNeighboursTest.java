package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.Host;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A NAT gateway on a machine that has connections, other firewalls and routine upkeep. */
class NatNeighboursTest extends NatCase {

  private static final String LIMITS = "/proc/sys/net/netfilter/";

  @Test
  void setupKeepsTheOpenConnectionsOfTheNodeItself() throws Exception {
    pointTo(A);
    // On the first connection the node speaks next, and on the second the server.
    machine(A)
        .write(
            "/root/session",
            """
            server=/dev/tcp/198.51.100.7/443
            exec 3<>$server 4<>$server
            echo echo >&3; read -n 1 <&3
            echo push session >&4; read -n 1 <&4
            conntrack -F 2>/dev/null
            "$@" >/dev/null 2>&1
            echo answer >&3; read -t 30 first <&3
            echo wake session >$server; read -t 30 -n 1 second <&4
            echo "$first$second"
            """);

    assertEquals("answer!", on(A, "bash /root/session " + SETUP + PAIR));
  }

  @Test
  void removeLeavesTheMachineAsItWas() throws Exception {
    String state =
        """
        find /etc /run/netns /run/handoff-nat -mindepth 1 2>/dev/null | sort
        nft list ruleset; ip xfrm policy; ip -brief link
        sysctl -a -r 'net.ipv4.ip_forward|net.ipv4.conf.(all|eth0)|nf_conntrack_(tcp|events|max)'
        systemctl show -p ActiveState,UnitFileState conntrackd nftables handoff-nat
        """;
    on(A, "sysctl -q net.ipv4.conf.all.accept_redirects=0");
    String before = on(A, state);
    on(A, SETUP + PAIR + "; " + SETUP + PAIR + "; " + FLOWS + "start");

    on(A, SETUP + "--remove");

    assertEquals(before, on(A, state));
  }

  /** Only a whole machine may change these limits, so plain files stand in for the kernel's. */
  @ParameterizedTest
  @CsvSource({"960000, 8192, 65536", "1970000, 65536, 131072", "960000, 500000, 500000"})
  void setupSizesTheTableByTheMemoryButNeverShrinksIt(int kilobytes, int before, String after)
      throws Exception {
    String script =
        standIn("/proc/meminfo", "MemTotal: " + kilobytes + " kB")
            + standIn(LIMITS + "nf_conntrack_max", Integer.toString(before))
            + SETUP
            + PAIR;

    assertContains(
        "It holds up to " + after + " connections",
        on(A, "unshare --mount sh -ec '" + script + "'"));
    assertContains("nf_conntrack_max = " + after, on(A, "cat /etc/sysctl.d/90-handoff-nat.conf"));
  }

  @Test
  void tableThatIsNearlyFullGivesAWarning() throws Exception {
    gateway();
    String script = standIn(LIMITS + "nf_conntrack_max", "8") + FLOWS + "monitor";

    assertContains(
        "warning: the table of 8 connections is over 80 % full",
        on(A, "unshare --mount sh -ec '" + script + "'"));
  }

  private static String standIn(String file, String text) {
    return "f=$(mktemp); echo %s >$f; mount --bind $f %s; ".formatted(text, file);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "forward priority 9; policy drop | chain wall of table inet site drops",
        "forward priority -9; iifname eth0 oifname eth0 reject | chain wall of table inet site drops",
        "prerouting priority raw; ip daddr != 10.0.0.0/8 drop | chain wall of table inet site drops",
        "postrouting priority 200; udp dport 443 drop | chain wall of table inet site drops",
        "prerouting priority raw; notrack | is not translated"
      })
  void checkFailsIfAnotherTableStopsThePacket(String chain, String reason) throws Exception {
    on(A, SETUP + PAIR);

    on(A, "nft 'table inet site { chain wall { type filter hook %s; }; }'".formatted(chain));

    awaitCheck(A, reason);
    assertContains("exit code 1", check(A));
  }

  @ParameterizedTest
  @CsvSource({
    "sysctl -q net.ipv4.conf.eth0.forwarding=0, forwarding is off",
    "nft flush chain ip handoff_nat postrouting, is not translated",
    "systemctl stop handoff-nat; nft flush ruleset, the table handoff_nat is missing"
  })
  void monitorFailsIfOurOwnSettingsAreGone(String change, String reason) throws Exception {
    on(A, SETUP + PAIR + "; " + FLOWS + "start; " + change);

    awaitCheck(A, reason);
    assertContains("exit code 1", on(A, FLOWS + "monitor || echo exit code $?"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nft -f /etc/nftables.conf", "nft flush table ip handoff_nat"})
  void monitorRestoresAFlushedTableAndIdleConnectionsGoOn(String flush) throws Exception {
    Traffic flows = gateway();

    on(A, "systemctl stop handoff-nat@upkeep; " + flush + "; " + FLOWS + "monitor");

    List<String> dead = flows.dead("after " + flush, Duration.ofSeconds(5));
    assertFalse(dead.contains("idle") || dead.contains("push"), dead::toString);
  }

  @Test
  void backupRestoresAFlushedTableAndLogsThat() throws Exception {
    Traffic flows = gateway();
    String log =
        "journalctl _SYSTEMD_INVOCATION_ID="
            + machine(B).show("handoff-nat@upkeep", "InvocationID");

    on(B, "nft flush ruleset");

    machine(B).await("the repair", () -> on(B, log).contains("restored the table handoff_nat"));
    assertSurvivesAMoveTo(B, flows);
  }

  @Test
  void flowThatBeganWithoutTheTableIsTranslatedOnceItIsRestored() throws Exception {
    on(A, SETUP + PAIR);
    moveTo(A);
    on(A, "systemctl kill --signal=STOP handoff-nat@upkeep");
    on(
        A,
        "nft 'flush ruleset; table inet site { chain in { type filter hook input priority 0; ct state established accept; }; }'");
    packets(Host.CLIENTS, "udp:500", SERVER);
    machine(A).await("an entry", () -> on(A, "conntrack -L -d " + SERVER).contains("dport=500 "));

    on(A, "systemctl kill --signal=CONT handoff-nat@upkeep");

    machine(A)
        .await("its translation", () -> on(A, "conntrack -L --src-nat").contains("dport=500 "));
  }

  @Test
  void ufwIsNamedAndTheGuideOpensIt() throws Exception {
    try {
      isNamedAndOpened(
          Excerpt.NAT_BESIDE_UFW, "ufw --force enable", "chain FORWARD of table ip filter");
    } finally {
      on(B, "ufw --force disable; nft flush ruleset");
    }
  }

  /** These are the rules of Docker 20.10 that matter here. Its daemon does not run. */
  @Test
  void dockersPolicyIsNamedAndTheGuideOpensIt() throws Exception {
    try {
      isNamedAndOpened(
          Excerpt.NAT_BESIDE_DOCKER,
          "iptables -N DOCKER-USER; iptables -A FORWARD -j DOCKER-USER; iptables -P FORWARD DROP",
          "chain FORWARD of table ip filter");
    } finally {
      on(B, "nft flush ruleset");
    }
  }

  @Test
  void firewalldIsNamedAndTheGuideOpensItBeyondAReboot() throws Exception {
    try {
      Traffic flows =
          isNamedAndOpened(
              Excerpt.NAT_BESIDE_FIREWALLD,
              "systemctl enable --now --quiet firewalld; firewall-cmd --state",
              "of table inet firewalld");
      assertSurvivesAMoveTo(A, flows);

      reboot(B);

      assertEquals("running", on(B, "firewall-cmd --state"));
      assertSurvivesAMoveTo(B, flows);
    } finally {
      on(B, "systemctl disable --now --quiet firewalld");
    }
  }

  /**
   * Turns a firewall on on the second node, and opens it as the guide says. That node then serves.
   */
  private Traffic isNamedAndOpened(Excerpt guide, String enable, String chain) throws Exception {
    on(B, enable);
    on(A, SETUP + PAIR);
    assertContains("no client would get out", on(B, "! " + SETUP + PAIR));
    awaitCheck(B, chain + " drops");

    String commands = guide.text().replaceAll("(?m)^sudo ", "");
    on(B, commands.replace("ens5", "eth0").replace("10.0.2.10", "10.0.1.10"));

    awaitNoWarning();
    moveTo(A);
    Traffic flows = open(SERVER);
    assertSurvivesAMoveTo(B, flows);
    return flows;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // An update of its package restarts the unit.
        "systemctl start nftables; systemctl restart nftables; systemctl reload nftables; systemctl stop nftables",
        // This is what 'networkctl reconfigure' does to an address from DHCP.
        "ip address flush dev eth0; ip address add 10.0.1.10/24 dev eth0; ip route add default via 10.0.1.1",
        "ip link set eth0 down; ip link set eth0 up; ip route add default via 10.0.1.1",
        "systemctl restart handoff-nat conntrackd"
      })
  void connectionsSurviveUpkeepOnTheOwnerAndALaterMove(String upkeep) throws Exception {
    Traffic flows = gateway();

    on(A, upkeep);

    flows.assertAlive("after " + upkeep);
    assertSurvivesAMoveTo(B, flows);
  }

  @Test
  void ourPortsStayClosedToTheInternetWithoutTheTable() throws Exception {
    on(A, SETUP + PAIR);

    on(A, "systemctl stop handoff-nat; nft flush ruleset");

    assertOnlyOurPortsAreClosed();
  }

  @Test
  void ourPortsStayClosedIfTheTableCannotBeLoadedAtABoot() throws Exception {
    on(A, SETUP + PAIR + "; echo nonsense >>/etc/handoff-nat/rules.nft");

    reboot(A);

    assertOnlyOurPortsAreClosed();
  }

  private void assertOnlyOurPortsAreClosed() throws Exception {
    pointTo(A);
    on(A, "systemctl stop conntrackd handoff-nat@relay");
    knock("udp:7448").assertAlive("on another port");
    for (String port : List.of("udp:3780", "udp:7447")) {
      assertEquals(List.of("packets"), knock(port).dead(port, Duration.ofSeconds(1)), port);
    }
  }

  /** Sends from the internet to the Elastic IP, and returns the listener on the first node. */
  private Traffic knock(String port) throws Exception {
    packets(Host.INTERNET, port, ELASTIC_IP);
    return packets(A, port, "nobody");
  }

  @Test
  void portForwardingIsBlockedAsTheGuideSays() throws Exception {
    on(A, SETUP + PAIR);
    moveTo(A);
    on(
        A,
        "nft 'table inet site { chain ports { type nat hook prerouting priority dstnat; udp dport 500 dnat ip to 10.0.9.10; }; }'");
    packets(Host.INTERNET, "udp:500", ELASTIC_IP);
    Traffic inside = packets(Host.CLIENTS, "udp:500", "nobody");

    assertEquals(List.of("packets"), inside.dead("with our rules", Duration.ofSeconds(1)));

    on(A, "nft flush chain ip handoff_nat forward");
    inside.assertAlive("without our rules");
  }

  /** The kernel's state is lost with the node's network namespace. */
  private void reboot(Host node) throws Exception {
    machine(node).cutPower();
    machine(node).boot();
  }
}
