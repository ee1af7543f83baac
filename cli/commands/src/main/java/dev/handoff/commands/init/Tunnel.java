package dev.handoff.commands.init;

import dev.handoff.ui.InvalidInputException;
import java.io.IOException;

/** What {@code init} writes for the unit of a VPN gateway; see docs/recipes/wireguard.md. */
final class Tunnel {

  private static final String UNITS =
      "(wg-quick@.+|strongswan(-starter|-swanctl)?|ipsec|openvpn(-server|-client)?(@.+)?)(\\.service)?";

  private Tunnel() {}

  static boolean isUnit(String unit) {
    return unit.matches(UNITS);
  }

  /**
   * Returns the service's keys that follow its type and unit.
   *
   * @param given the value of {@code --tunnel-check}; empty if it was left out
   */
  static String yaml(String given, Prompter prompter) throws InvalidInputException, IOException {
    String host =
        prompter.get(
            "--tunnel-check",
            given,
            "Which host and TCP port behind the tunnel always answer? For example 192.168.50.1:443. With none, a dead tunnel goes unnoticed. [none]",
            text ->
                text.isEmpty() || text.equals("none")
                    ? ""
                    : Prompter.require(
                        text,
                        text.matches("([\\w.-]+|\\[[\\p{XDigit}:]+]):\\d{1,5}"),
                        "HOST:PORT, or none"));
    String monitor =
        host.isEmpty()
            ? "# monitor: {tcp: \"HOST:PORT\", interval: 2s}"
            : "monitor: {tcp: \"%s\", interval: 2s}".formatted(host);
    return """
    # The unit stays active when the tunnel is dead. Only a host behind the tunnel shows that.
    %s
    stop-timeout: 3s
    """
        .formatted(monitor);
  }
}
