package dev.handoff.commands.init;

import dev.handoff.commands.account.CloudResource;
import dev.handoff.commands.account.PrimaryInterface;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Checks the addresses that a user chooses, before there is a spec.
 *
 * @param nodes the interface of each node, by node name
 */
record AddressChecks(CloudName cloud, SequencedMap<String, PrimaryInterface> nodes) {

  /**
   * Checks that a private IP can move between the nodes, and returns the prefix length of its
   * subnet. Throws if the IP cannot move.
   */
  int requireMovablePrivateIp(String ip) throws InvalidInputException {
    Map<String, CloudNetwork.Nic> interfaces = new LinkedHashMap<>();
    nodes.forEach((name, node) -> interfaces.put(name, node.toNic()));
    NetworkFinding fault = Preflight.checkPrivateIpCanMove(ip, interfaces).orElse(null);
    if (fault != null) {
      throw new InvalidInputException(fault.problem() + "; " + fault.remedy());
    }
    return nodes
        .sequencedValues()
        .getFirst()
        .findPrefixLength(ip)
        .orElseThrow(
            () -> new InvalidInputException(ip + " is no IPv4 address of the nodes' subnet"));
  }

  /**
   * Returns a warning for each public IP that is assigned to a node but was not chosen as a
   * floating IP. If such an IP is on the node's primary private IP, a failover replaces it on AWS,
   * and is blocked by it on Oracle Cloud. The list is empty if {@code usesPrimaryIp} is false,
   * because the floating IP then moves on a secondary private IP.
   */
  List<String> checkConflictingPublicIps(
      List<String> chosenIds, List<CloudResource> allPublicIps, boolean usesPrimaryIp) {
    List<String> warnings = new ArrayList<>();
    for (CloudResource ip : allPublicIps) {
      if (!chosenIds.contains(ip.id()) && isAssignedToNode(ip) && usesPrimaryIp) {
        warnings.add(
            "A node also has %s. If that is on its primary private IP, %s."
                .formatted(
                    ip.describe(),
                    cloud == CloudName.aws ? "a failover replaces it" : "it blocks a failover"));
      }
    }
    return warnings;
  }

  boolean isAssignedToNode(CloudResource publicIp) {
    return nodes.values().stream().anyMatch(node -> node.id().equals(publicIp.attachedTo()));
  }
}
