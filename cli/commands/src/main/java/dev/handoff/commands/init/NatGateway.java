package dev.handoff.commands.init;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.ui.CloudName;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Generates the extra resources and setup instructions for {@code --address nat-gateway}, which
 * makes the nodes NAT instances. See docs/recipes/nat.md.
 */
final class NatGateway {

  static final String KIND = "nat-gateway";

  /**
   * The path of the program in the beacon's package that takes over NAT connections in a failover.
   * It must be on each node's allow list.
   */
  static final String HOOK = "/usr/lib/handoff-beacon/nat/flows";

  /**
   * The CIDR blocks that the NAT instances treat as internal. They cover any VPC or VCN that uses
   * private addresses, and the private networks connected to it.
   */
  private static final String INTERNAL_CIDR_BLOCKS =
      "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10";

  private NatGateway() {}

  /**
   * Returns the YAML of the resources that come after the public address in the group: the default
   * route, and the service that takes over the NAT connections.
   */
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

  /**
   * Returns instructions for the manual setup that NAT instances need: installing the tools and
   * opening ports.
   */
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
