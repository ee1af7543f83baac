package dev.handoff.importer.pacemaker;

import dev.handoff.importer.model.Agent;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The OCF agents that a spec must not run, because they need Pacemaker or Corosync, or because
 * Handoff does their job in another way.
 *
 * <p>The list comes from reading the agents of Debian 13's resource-agents 4.16.0. It has each
 * agent whose start or monitor needs a running Pacemaker for a resource that is not promotable,
 * except those of other clouds, which {@link dev.handoff.importer.draft.TargetCloud} names. It does
 * not have agents that call Pacemaker's tools only for a promotable resource, such as {@code
 * mysql}, {@code pgsql} and {@code redis}, or that work although the call fails, such as {@code
 * VirtualDomain}, {@code Xen} and {@code conntrackd}.
 */
final class UnsupportedAgents {
  private UnsupportedAgents() {}

  /** Returns why an OCF agent is left out and what to use instead, or null if it can be kept. */
  static @Nullable String findReason(Agent agent) {
    if (setsSourceAddress(agent)) {
      return "give the private-ip 'source: true' instead, and delete this resource in Pacemaker"
          + " before you switch over. Otherwise, the node loses its routes when the address leaves."
          + " Put what is colocated with this resource into the address's group."
          + " For the steps, run 'handoff manual from-pacemaker'";
    }
    if (needsCorosync(agent)) {
      return "it needs Corosync";
    }
    return switch (agent.type().toLowerCase(Locale.ROOT)) {
      case "vipcheck" -> "a guard against two owners: the controller alone names the owner";
      case "mailto", "clustermon" -> "notifications are sent to the topic in 'alerts'";
      case "portblock" -> "ports are not blocked during a move";
      case "aws-vpc-route53" -> "Handoff moves addresses, not DNS names: use an elastic-ip";
      case "remote" -> "every node of a cluster runs a beacon of its own";
      case "ethmonitor",
          "lxd-info",
          "machine-info",
          "nodeutilization",
          "ovsmonitor",
          "pingd",
          "storage-mon",
          "sysinfo" ->
          "it writes node attributes into Pacemaker: if a rule needs them, write a probe";
      case "galera",
          "mariadb",
          "mpathpersist",
          "rabbitmq-cluster",
          "rabbitmq-server-ha",
          "sg_persist" ->
          "it needs a running Pacemaker: use a systemd unit or a service of type command";
      default ->
          agent.provider().equals("pacemaker") && !agent.type().equals("Dummy")
              ? "it needs a running Pacemaker: if a rule needs its node attributes, write a probe"
              : null;
    };
  }

  /** Returns whether this is a lock manager, which needs Corosync's cluster membership. */
  static boolean needsCorosync(Agent agent) {
    return agent.type().matches("controld|o2cb|lvmlockd|clvm|clvmd");
  }

  /**
   * Returns whether this is {@code IPsrcaddr}, which replaces the node's routes with routes that
   * depend on the floating address. The import cannot just write {@code source: true} in its place,
   * because Handoff would adopt an owner that still has those routes.
   */
  static boolean setsSourceAddress(Agent agent) {
    return agent.type().equalsIgnoreCase("IPsrcaddr");
  }
}
