package dev.handoff.commands.init;

import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.util.List;

/** What {@code init} writes for the unit of a VPN gateway; see docs/recipes/wireguard.md. */
final class Tunnel {

  private static final String UNITS =
      "(wg-quick@.+|strongswan(-starter|-swanctl)?|ipsec|openvpn(-server|-client)?(@.+)?)(\\.service)?";

  /** These units load their configuration with swanctl, so it is installed and reaches charon. */
  private static final String UNITS_WITH_SWANCTL = "strongswan(-swanctl)?(\\.service)?";

  private static final String DAEMON_MONITOR =
      """
      # The tunnel stays up even if the daemon hangs, so check the daemon too.
      - {command: [/usr/sbin/swanctl, --stats], interval: 2s}
      """;

  private static final String KEEPALIVE =
      "After a failover, OpenVPN's clients reconnect only when their 'keepalive' times out, which takes two minutes with the usual 'keepalive 10 120'. Set a shorter one on the server, such as 'keepalive 2 10'.";

  private Tunnel() {}

  static boolean isUnit(String unit) {
    return unit.matches(UNITS);
  }

  /**
   * Returns the service's keys that follow its type and unit.
   *
   * @param given the values of {@code --tunnel-check}, separated by commas; empty if it was left
   *     out
   */
  static String yaml(String unit, String given, Prompter prompter)
      throws InvalidInputException, IOException {
    List<String> hosts =
        prompter.get(
            "--tunnel-check",
            given,
            "Which hosts and TCP ports behind the tunnel should be checked? One of them must answer, so name two, for example 192.168.50.1:443,192.168.50.2:443. With none, a dead tunnel goes unnoticed. [none]",
            Tunnel::hosts);
    boolean asksDaemon = unit.matches(UNITS_WITH_SWANCTL);
    String monitors = hostsMonitor(hosts) + (asksDaemon ? DAEMON_MONITOR : "");
    return (hosts.isEmpty() && !asksDaemon ? "# monitor:\n" : "monitor:\n")
        + monitors.indent(2)
        + "stop-timeout: 3s\n";
  }

  /** Returns what the user should change in the VPN's own configuration. */
  static List<String> notes(String unit) {
    return unit.startsWith("openvpn") && !unit.startsWith("openvpn-client")
        ? List.of(KEEPALIVE)
        : List.of();
  }

  private static String hostsMonitor(List<String> hosts) {
    String comment =
        "# The unit stays active if the tunnel is down, so check remote hosts. At least one must answer.\n";
    if (hosts.isEmpty()) {
      return comment + "# - {tcp: [\"HOST:PORT\", \"HOST:PORT\"], interval: 2s}\n";
    }
    // The hosts share the timeout, which is the interval. A distant one needs its full second.
    return comment
        + "- {tcp: [\"%s\"], interval: %ss}\n"
            .formatted(String.join("\", \"", hosts), Math.max(2, hosts.size()));
  }

  private static List<String> hosts(String text) throws InvalidInputException {
    List<String> hosts = text.equals("none") ? List.of() : Prompter.words(text);
    for (String host : hosts) {
      Prompter.require(
          host, host.matches("([\\w.-]+|\\[[\\p{XDigit}:]+]):\\d{1,5}"), "HOST:PORT, or none");
    }
    return hosts;
  }
}
