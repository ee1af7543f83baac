package dev.handoff.commands.init;

import dev.handoff.config.Networks;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Generates the monitors and notes that {@code handoff init} writes for a VPN gateway's systemd
 * unit. See docs/recipes/wireguard.md.
 *
 * @param hosts the hosts to check on the far side of the tunnel, each as {@code HOST:PORT}
 * @param clientIp the IP of a client whose packets the owner must forward, or an empty string if
 *     the user named no client or no IPv4 host
 * @param movesRoute whether the group moves a route, which implies that its owner forwards packets
 */
record Tunnel(String unit, List<String> hosts, String clientIp, boolean movesRoute) {

  private static final String VPN_UNIT_PATTERN =
      "(wg-quick@.+|strongswan(-starter|-swanctl)?|ipsec|openvpn(-server|-client)?(@.+)?)(\\.service)?";

  /**
   * Matches the strongSwan units that load their configuration with swanctl. For these units, a
   * monitor can rely on swanctl being installed and able to reach the charon daemon.
   */
  private static final String UNITS_WITH_SWANCTL = "strongswan(-swanctl)?(\\.service)?";

  private static final String DAEMON_MONITOR =
      """
      # The tunnel stays up even if the daemon hangs, so check the daemon too.
      - {command: [/usr/sbin/swanctl, --stats], interval: 2s}
      """;

  private static final String KEEPALIVE_NOTE =
      "After a failover, OpenVPN's clients reconnect only when their 'keepalive' times out, which takes two minutes with the usual 'keepalive 10 120'. Set a shorter one on the server, such as 'keepalive 2 10'.";

  private static final String SYSCTL_MONITOR =
      """
      # Check that IP forwarding is on. To test the firewall too, add the arguments CLIENT-IP and "HOST-IP:PORT".
      - {command: [/usr/lib/handoff-beacon/forwards], interval: 5s}
      """;

  private static final String NO_PROBE_NOTE =
      "No monitor sends a test packet along the clients' path, so a firewall that blocks them goes unnoticed. That monitor needs --tunnel-client, and an IPv4 address in --tunnel-check. To add it later, see 'handoff manual monitors'.";

  private static final String PROBE_TOOLS_NOTE =
      "Install nft (nftables) and tc (iproute2) on all nodes. The monitor that checks forwarding needs them.";

  static boolean isVpnUnit(String unit) {
    return unit.matches(VPN_UNIT_PATTERN);
  }

  /**
   * Returns the tunnel that the command-line options describe, and prompts the user for omitted
   * settings.
   */
  static Tunnel fromOptionsOrPrompts(
      String unit, boolean movesRoute, InitOptions options, Prompter prompter)
      throws InvalidInputException, IOException {
    List<String> hosts =
        prompter.getOrAsk(
            "--tunnel-check",
            String.join(",", options.tunnelChecks),
            "Which hosts and TCP ports behind the tunnel should be checked? One of them must answer, so name two, for example 192.168.50.1:443,192.168.50.2:443. With none, a dead tunnel goes unnoticed. [none]",
            Tunnel::parseHosts);
    String client =
        findFirstIpv4Host(hosts).isEmpty()
            ? ""
            : prompter.getOrAsk(
                "--tunnel-client",
                options.tunnelClient,
                "What is the IP of a client that may use the tunnel? The owner checks that it would forward this client's packets. Do not name a node. [none]",
                Tunnel::parseClient);
    return new Tunnel(unit, hosts, client, movesRoute);
  }

  /** Returns the YAML of the VPN service's monitors and timeouts. */
  String yaml() {
    boolean monitorsDaemon = unit.matches(UNITS_WITH_SWANCTL);
    String monitors =
        buildHostsMonitorYaml()
            + buildForwardingMonitorYaml()
            + (monitorsDaemon ? DAEMON_MONITOR : "");
    return (hosts.isEmpty() && !monitorsDaemon ? "# monitor:\n" : "monitor:\n")
        + monitors.indent(2)
        + "start-timeout: 20s\nstop-timeout: 3s\n";
  }

  /**
   * Returns advice for the user about the forwarding monitor and, for an OpenVPN server, its
   * keepalive setting.
   */
  List<String> notes() {
    String forwarding = clientIp.isEmpty() ? NO_PROBE_NOTE : PROBE_TOOLS_NOTE;
    return unit.startsWith("openvpn") && !unit.startsWith("openvpn-client")
        ? List.of(forwarding, KEEPALIVE_NOTE)
        : List.of(forwarding);
  }

  private String buildForwardingMonitorYaml() {
    Optional<String> target = findFirstIpv4Host(hosts);
    if (!clientIp.isEmpty()) {
      return """
      # Check that this node would forward a connection from the client %1$s.
      - {command: [/usr/lib/handoff-beacon/forwards, %1$s, "%2$s"], interval: 5s}
      """
          .formatted(clientIp, target.orElseThrow());
    }
    return movesRoute && target.isPresent() ? SYSCTL_MONITOR : "";
  }

  private String buildHostsMonitorYaml() {
    String comment =
        "# The unit stays active if the tunnel is down, so check remote hosts. At least one must answer.\n";
    if (hosts.isEmpty()) {
      return comment + "# - {tcp: [\"HOST:PORT\", \"HOST:PORT\"], interval: 2s}\n";
    }
    // Make the interval at least one second per host. The monitor's timeout equals the interval and
    // is divided among the hosts, and a distant host needs a full second.
    return comment
        + "- {tcp: [\"%s\"], interval: %ss}\n"
            .formatted(String.join("\", \"", hosts), Math.max(2, hosts.size()));
  }

  private static Optional<String> findFirstIpv4Host(List<String> hosts) {
    return hosts.stream()
        .filter(host -> host.matches(Networks.IPV4.pattern() + ":\\d+"))
        .findFirst();
  }

  private static String parseClient(String text) throws InvalidInputException {
    return text.isEmpty() || text.equals("none")
        ? ""
        : Prompter.requireValid(
            text,
            Networks.IPV4.matcher(text).matches(),
            "an IPv4 address such as 10.0.9.10, or none");
  }

  private static List<String> parseHosts(String text) throws InvalidInputException {
    List<String> hosts = text.equals("none") ? List.of() : Prompter.splitWords(text);
    for (String host : hosts) {
      Prompter.requireValid(
          host, host.matches("([\\w.-]+|\\[[\\p{XDigit}:]+]):\\d{1,5}"), "HOST:PORT, or none");
    }
    return hosts;
  }
}
