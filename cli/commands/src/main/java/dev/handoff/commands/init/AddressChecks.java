package dev.handoff.commands.init;

import dev.handoff.commands.account.CloudResource;
import dev.handoff.commands.account.PrimaryInterface;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;

/**
 * Checks whether an address can move between the nodes.
 *
 * @param nodes the interface of each node, by node name
 */
record AddressChecks(CloudName cloud, SequencedMap<String, PrimaryInterface> nodes) {

  /** Returns the prefix length of a private IP, or rejects an IP that cannot move. */
  int privateIp(String ip) throws InvalidInputException {
    PrimaryInterface first = nodes.sequencedValues().getFirst();
    for (var node : nodes.entrySet()) {
      if (!node.getValue().subnet().equals(first.subnet())) {
        throw new InvalidInputException(
            "a private IP cannot leave its subnet, but the nodes are in %s and %s; use a route"
                .formatted(first.subnet(), node.getValue().subnet()));
      }
      if (ip.equals(node.getValue().address())) {
        throw new InvalidInputException(
            "%s is the primary IP of node %s and cannot move; choose a free or secondary IP"
                .formatted(ip, node.getKey()));
      }
    }
    return first
        .prefixOf(ip)
        .orElseThrow(() ->
            new InvalidInputException(
                "%s is not in the subnet of the nodes; choose an IP in %s, or use a route"
                    .formatted(ip, String.join(" or ", first.blocks()))));
  }

  /** Warns about nodes that would not get routed traffic. */
  List<String> route() {
    String fix =
        cloud == CloudName.aws
            ? "aws ec2 modify-network-interface-attribute --no-source-dest-check --network-interface-id"
            : "oci network vnic update --skip-source-dest-check true --vnic-id";
    return nodes.entrySet().stream()
        .filter(node -> node.getValue().sourceCheck())
        .map(node ->
            "Turn off the source/destination check of node %s: %s %s"
                .formatted(node.getKey(), fix, node.getValue().id()))
        .toList();
  }

  /** Warns about public IPs that are missing, in use elsewhere, or in the way. */
  List<String> publicIps(List<String> chosen, List<CloudResource> all, boolean usesPrimaryIp) {
    List<String> warnings = new ArrayList<>();
    chosen.stream()
        .filter(id -> all.stream().noneMatch(ip -> ip.matches(id)))
        .forEach(id -> warnings.add(id + " is not in this account. Correct it in cluster.yaml."));
    for (CloudResource ip : all) {
      if (chosen.contains(ip.id()) && !ip.attachedTo().isEmpty() && !isOnANode(ip)) {
        warnings.add(
            "%s is in use by %s, which is not a node. 'handoff apply' tries to take it from there."
                .formatted(ip.describe(), ip.attachedTo()));
      } else if (!chosen.contains(ip.id()) && isOnANode(ip) && usesPrimaryIp) {
        warnings.add(
            "A node also has %s. If that is on its primary private IP, %s."
                .formatted(
                    ip.describe(),
                    cloud == CloudName.aws ? "a failover replaces it" : "it blocks a failover"));
      }
    }
    return warnings;
  }

  boolean isOnANode(CloudResource publicIp) {
    return nodes.values().stream().anyMatch(node -> node.id().equals(publicIp.attachedTo()));
  }
}
