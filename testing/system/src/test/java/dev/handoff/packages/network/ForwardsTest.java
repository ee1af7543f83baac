package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.Namespace;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the monitor {@code forwards} on a router between a client and a site, in namespaces. */
@Requires({Tool.ROOT, Tool.IPROUTE2, Tool.NFTABLES})
final class ForwardsTest {

  private static final Path FORWARDS =
      Path.of("../../infra/release/src/main/beacon/package/forwards").toAbsolutePath();
  private static final Program.Result PASSED = new Program.Result(0, "");

  /** Arguments: the namespaces of the client and of the site. */
  private static final String NETWORK =
      """
      plug() {
        ip link add name $1 up type veth peer name eth0 netns $2
        ip address add $3.254/24 dev $1
        ip -n $2 address add $3.$4/24 dev eth0
        ip -n $2 link set eth0 up
        ip -n $2 route add default via $3.254
      }
      plug lan $0 10.0.9 10
      plug tunnel $1 192.168.50 1
      echo 1 >/proc/sys/net/ipv4/ip_forward
      echo 1 >/proc/sys/net/ipv4/conf/all/rp_filter
      ip netns exec $1 nft 'table ip site { chain in { type filter hook input priority 0; tcp dport 443 counter; }; }'
      """;

  /** The probe keeps its namespace in /run, so each script gets an empty one. */
  private static final String PREAMBLE =
      """
      exec 7</run/netns/$1
      mount -t tmpfs tmpfs /run
      on_client() { nsenter --net=/dev/fd/7 "$@"; }
      probe() { "$0" 10.0.9.10 192.168.50.1:443; }
      """;

  private final Namespace client = Namespace.create("client");
  private final Namespace gateway = Namespace.create("gateway");
  private final Namespace site = Namespace.create("site");

  @BeforeEach
  void connectNamespaces() {
    gateway.sh(NETWORK, client.name(), site.name());
  }

  @AfterEach
  void removeNamespaces() {
    List.of(client, gateway, site).forEach(Namespace::remove);
  }

  @Test
  void passesAFirewallThatAdmitsOnlyTheClients() {
    admitOnly("iifname lan oifname tunnel ip saddr 10.0.9.0/24 tcp dport 443 ct state new accept");

    assertEquals(PASSED, run("probe"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ip saddr 10.0.8.0/24 accept", "reject"})
  void namesTheChainThatBlocksTheClient(String rule) {
    admitOnly(rule);

    assertFails("chain wall of table inet own drops forwarded packets", run("probe"));
  }

  @ParameterizedTest
  @CsvSource({
    "echo 0 >/proc/sys/net/ipv4/ip_forward, forwarding is off",
    "echo 0 >/proc/sys/net/ipv4/conf/lan/forwarding, forwarding is off",
    "ip rule add iif lan blackhole, is not forwarded"
  })
  void failsOnceForwardingEnds(String change, String reason) {
    assertFails(reason, run("probe; " + change + "; probe"));
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "0, 1"})
  void checksOnlyTheSysctlWithoutArguments(int forwarding, int code) {
    admitOnly("drop");

    assertEquals(code, run("echo " + forwarding + " >/proc/sys/net/ipv4/ip_forward; $0").code());
  }

  @Test
  void sendsNothingToTheSite() {
    run("probe; nft flush ruleset; probe").orFail();

    assertEquals("0", countPacketsAtTheSite());
  }

  /** The site refuses each connection, so each one is a single packet there. */
  @Test
  void aClientWithTheSameAddressLosesNothing() {
    run("""
    probe
    for _ in {1..5}; do probe; done &
    on_client timeout 20 bash -c 'for _ in {1..50}; do sleep 0.01 && : </dev/tcp/192.168.50.1/443; done' || :
    wait $!
    """)
        .orFail();

    assertEquals("50", countPacketsAtTheSite());
  }

  /** The probe is killed in place of a step of its setup. */
  @ParameterizedTest
  @CsvSource({
    "ip, netns add, mkdir -p /run/netns; touch /run/netns/$3",
    "tc, filter add, :",
    "nft, -f -, :"
  })
  void replacesWhatAKilledProbeHasLeft(String program, String step, String partOfTheStep) {
    String script =
        """
        (
          %1$s() { if [ "$1 $2" = '%2$s' ]; then %3$s; kill -KILL $$; fi; command %1$s "$@"; }
          export -f %1$s
          ! probe
        ) 2>/dev/null
        probe
        { ip netns list; ip -o link; nft list tables; } | grep -c handoff
        """
            .formatted(program, step, partOfTheStep);

    assertEquals("3", run(script).output().strip());
  }

  @Test
  void aPassingMonitorDoesNotHideTheFailureOfAnother() {
    admitOnly("tcp dport 443 accept");

    Program.Result other =
        run("probe; while probe; do :; done &>/dev/null & $0 10.0.9.10 192.168.50.1:22");

    assertFails("TCP port 22", other);
  }

  @ParameterizedTest
  @CsvSource({
    "$0 10.0.9.254 192.168.50.1:443, is an address of this node",
    "PATH=/run probe, is not installed"
  })
  void onlyWarnsIfItCannotSendItsPacket(String script, String reason) {
    String output = run(script).orFail().output();

    assertTrue(output.startsWith("warning: ") && output.contains(reason), output);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.9.10", "10.0.9.10 site:443", "10.0.9.10 '192.168.50.1:443;id'"})
  void refusesMalformedArguments(String arguments) {
    assertEquals(2, run("$0 " + arguments).code());
  }

  private void admitOnly(String rule) {
    gateway.sh(
        "nft 'table inet own { chain wall { type filter hook forward priority 0; policy drop; %s; }; }'"
            .formatted(rule));
  }

  private String countPacketsAtTheSite() {
    return site.sh("nft list table ip site").replaceFirst("(?s).*packets (\\d+).*", "$1");
  }

  /** Runs a script on the gateway. Its {@code $0} is the monitor. */
  private Program.Result run(String script) {
    List<String> command = gateway.command("unshare", "--mount", "--pid", "--fork", "bash", "-ec");
    command.addAll(List.of(PREAMBLE + script, FORWARDS.toString(), client.name()));
    return Program.of(command).run();
  }

  private static void assertFails(String reason, Program.Result result) {
    assertEquals(1, result.code(), result::output);
    assertTrue(result.output().contains(reason), result::output);
  }
}
