package dev.handoff.commands.init;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.ui.CloudName;
import java.util.List;
import java.util.stream.Collectors;

/** What {@code --address nat-gateway} adds to a public address; see docs/recipes/nat.md. */
final class NatGateway {

  static final String KIND = "nat-gateway";

  /** The hook of the beacon's package, which each node must allow. */
  static final String HOOK = "/usr/lib/handoff-beacon/nat/flows";

  /** These cover any VPC or VCN with private addresses, and the networks behind it. */
  private static final String INTERNAL_CIDR_BLOCKS =
      "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10";

  private NatGateway() {}

  /** Returns the resources that follow the public address. */
  static String resourcesYaml(List<String> routeTableIds) {
    return """
    default:
      type: route
      destination: 0.0.0.0/0
      tables: [%1$s]
    # It takes the other node's connections over, and checks that this node can translate.
    flows:
      type: command
      start: [%2$s, start]
      stop: [%2$s, stop]
      monitor: {command: [%2$s, monitor], interval: 2s, timeout: 2s}
      backup-check: [%2$s, check]
      start-timeout: 20s
      migration-threshold: 1
    """
        .formatted(String.join(", ", routeTableIds), HOOK);
  }

  static boolean isUsedIn(ClusterSpec spec) {
    return spec.groups().stream()
        .flatMap(group -> group.services().stream())
        .anyMatch(service ->
            service.kind() instanceof ServiceType.Command hook && hook.start().contains(HOOK));
  }

  /** Returns what the user must do besides the usual commands. */
  static List<String> setupNotes(CloudName cloud, ClusterSpec spec, IdLookup lookup) {
    String addresses =
        spec.nodes().stream()
            .map(node -> lookup.primaryIp(node.name()))
            .collect(Collectors.joining(" "));
    return List.of(
        """
        Between 'handoff enroll' and 'handoff apply', run this on both nodes. It needs conntrack-tools 1.4.7, as in Debian 12.
            sudo apt-get install nftables conntrack conntrackd
            sudo /usr/lib/handoff-beacon/nat/setup %s %s\
        """
            .formatted(INTERNAL_CIDR_BLOCKS, addresses),
        "After that, open the nodes' %s for their clients, for UDP port 3780 between them, and from anywhere for ICMP type 3 and for TCP and UDP ports 8192-65535. Without that port range, connections may not survive a failover."
            .formatted(cloud == CloudName.aws ? "security group" : "network with stateless rules"));
  }
}
