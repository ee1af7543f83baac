package dev.handoff.importer.model;

import java.util.Set;

/**
 * The resource agent of a primitive.
 *
 * @param standard {@code ocf}, {@code systemd}, {@code lsb}, {@code service}, {@code stonith} …
 * @param provider the OCF provider; empty for other standards
 */
public record Agent(String standard, String provider, String type) {

  /** Agents that only Pacemaker ships. */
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
   * Parses {@code ocf:heartbeat:apache}, {@code systemd:httpd}, or a bare {@code apache}. For a
   * bare name, crm searches heartbeat's agents, then Pacemaker's.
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

  /** Uses the format of Pacemaker's tools. */
  @Override
  public String toString() {
    return provider.isEmpty() ? standard + ":" + type : standard + ":" + provider + ":" + type;
  }
}
