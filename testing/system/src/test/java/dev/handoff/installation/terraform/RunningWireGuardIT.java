package dev.handoff.installation.terraform;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testbed.Vpc;
import dev.handoff.testing.OnDemand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Protects a WireGuard gateway that runs already on Oracle Cloud, by the line of its recipe and the
 * commands that this prints. The site admits any address, so it shows from which one the gateway
 * calls. WireGuard runs in user space, unless this machine's kernel has it.
 */
@OnDemand
@SuppressWarnings("NullAway.Init") // set when the test begins
final class RunningWireGuardIT extends OraclePairCase {

  private static final String BEHIND_THE_SITE = "192.168.50.0/24";
  private static final String PROCESS_AND_FILES =
      """
      systemctl show --property=InvocationID wg-quick@wg0
      pgrep wireguard || :
      find /etc/wireguard -type f | sort | xargs md5sum
      """;

  private VirtualMachine site;
  private String table;

  @Override
  String morePackages() {
    return "wireguard-tools nftables wireguard-go";
  }

  @Test
  void theTunnelGoesOnAndMovesWithItsAddress() throws Exception {
    startTheTunnel();
    assertEquals(RESERVED, addressThatTheSiteSees());
    String before = machines.get("lb2").sh(PROCESS_AND_FILES);

    install();
    // WireGuard keeps its old source address, unless it happens to retry a handshake.
    String source = addressThatTheSiteSees();
    assertTrue(Set.of(ownPublicIp("lb2"), RESERVED).contains(source), source);
    assertEquals(before, machines.get("lb2").sh(PROCESS_AND_FILES));

    shell.type("handoff move web lb1");
    assertEquals(RESERVED, addressThatTheSiteSees());

    // This shows that the key which init has written is needed.
    Path spec = shell.directory.resolve("cluster.yaml");
    Files.writeString(spec, Files.readString(spec).replace("source: true", ""));
    shell.type("handoff apply cluster.yaml --yes");
    awaitOk();
    shell.type("handoff move web lb2");
    assertEquals(ownPublicIp("lb2"), addressThatTheSiteSees());
    assertEquals(Set.of(), iam.refusals());
  }

  private void install() throws Exception {
    String tutorial = Excerpt.OCI_COMMANDS.lines().getFirst();
    String recipe = Excerpt.RUNNING_WIREGUARD.lines().getFirst();
    String printed =
        shell.type(
            tutorial.replaceFirst(
                "--node .* --port 8080",
                recipe
                    .replace("handoff init ", "")
                    .replace("elastic-ip", "public-ip")
                    .replace("--route-table private", "--route-table " + table)
                    .replace(":443", ":8080")));
    List<String> commands = ProxyPairCase.commandsIn(printed);
    assertEquals(4, commands.size(), printed);
    giveEachNodeItsOwnPublicIp(printed);
    machines.vpc().associate(RESERVED, CARRIER);
    for (String node : List.of("lb1", "lb2")) {
      machines.vpc().associate(ownPublicIp(node), Machines.address(node));
    }

    commands.forEach(shell::type);
    tenancy.confirmSubscriptions();
    awaitOk();
  }

  /** Both nodes have the same wg0.conf. lb2 runs it, and has the public IP and the route. */
  private void startTheTunnel() throws Exception {
    site = machines.launchSite();
    String own = site.sh("wg genkey");
    String far = site.sh("wg genkey");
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
            .formatted(far, site.sh("echo " + own + " | wg pubkey")));
    site.sh("systemctl start wg-quick@wg0");
    String gateway =
        """
        [Interface]
        PrivateKey = %s
        Address = 10.255.0.1/30
        ListenPort = 51820
        [Peer]
        PublicKey = %s
        AllowedIPs = %s
        Endpoint = %s:51820
        PersistentKeepalive = 25
        """
            .formatted(
                own,
                site.sh("echo " + far + " | wg pubkey"),
                BEHIND_THE_SITE,
                Host.INTERNET.primary());
    Vpc vpc = machines.vpc();
    for (String node : List.of("lb1", "lb2")) {
      machines.get(node).write("/etc/wireguard/wg0.conf", gateway);
      machines.get(node).sh("sysctl net.ipv4.ip_forward=1");
      vpc.turnOffSourceCheck(machines.get(node).host());
    }
    table =
        vcn.routeTable(
            "{\"destination\":\"%s\",\"destinationType\":\"CIDR_BLOCK\",\"networkEntityId\":\"%s\"}"
                .formatted(BEHIND_THE_SITE, vcn.primaryIp(vnic("lb2"))));
    vcn.moveTo(NETWORK);
    vpc.associate(RESERVED, Machines.address("lb2"));
    machines.get("lb2").sh("systemctl enable --now wg-quick@wg0");
  }

  /**
   * Waits until a client of the route reaches the site, and returns the tunnel's endpoint there.
   */
  private String addressThatTheSiteSees() throws Exception {
    Vpc vpc = machines.vpc();
    String ask = "curl --noproxy '*' -s -m 1 http://" + Host.SITE + ":8080/ || :";
    await()
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> {
          boolean atLb1 = vcn.rules(table).toString().contains(vcn.primaryIp(vnic("lb1")) + "\"");
          vpc.route(BEHIND_THE_SITE, machines.get(atLb1 ? "lb1" : "lb2").host());
          assertEquals("site", vpc.of(Host.CLIENTS).sh(ask), tenancy::functionLog);
        });
    return site.sh("wg show wg0 endpoints | cut -f2 | cut -d: -f1");
  }
}
