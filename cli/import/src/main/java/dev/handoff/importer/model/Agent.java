package dev.handoff.importer.model;

import java.util.Set;

/**
 * The resource agent that runs a Pacemaker resource.
 *
 * @param standard the agent's class, such as {@code ocf}, {@code systemd}, {@code lsb}, {@code
 *     service} or {@code stonith}
 * @param provider the OCF provider, or an empty string for the other standards
 */
public record Agent(String standard, String provider, String type) {

  /**
   * The OCF agents that exist only under the provider {@code pacemaker}, and not under {@code
   * heartbeat}.
   */
  private static final Set<String> PACEMAKER_PROVIDER_AGENTS =
      Set.of(
          "ping",
          "pingd",
          "ClusterMon",
          "controld",
          "remote",
          "attribute",
          "ifspeed",
          "o2cb",
          "SysInfo",
          "HealthCPU",
          "HealthSMART",
          "HealthIOWait");

  /**
   * Parses an agent name such as {@code ocf:heartbeat:apache}, {@code systemd:httpd} or just {@code
   * apache}. As in crm, a bare name gets the provider {@code heartbeat}, unless only the provider
   * {@code pacemaker} has that agent.
   */
  public static Agent parse(String name) {
    String[] parts = name.replace("::", ":").split(":", 3);
    return switch (parts.length) {
      case 1 ->
          new Agent(
              "ocf", PACEMAKER_PROVIDER_AGENTS.contains(name) ? "pacemaker" : "heartbeat", name);
      case 2 ->
          parts[0].equals("ocf")
              ? new Agent("ocf", "heartbeat", parts[1])
              : new Agent(parts[0], "", parts[1]);
      default ->
          parts[0].equals("ocf")
              ? new Agent(parts[0], parts[1], parts[2])
              : new Agent(parts[0], "", parts[1] + ":" + parts[2]);
    };
  }

  /**
   * Returns the agent's name as Pacemaker's tools print it, such as {@code ocf:heartbeat:apache}.
   */
  @Override
  public String toString() {
    return provider.isEmpty() ? standard + ":" + type : standard + ":" + provider + ":" + type;
  }
}
