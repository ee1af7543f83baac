package dev.handoff.config;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that no two public addresses can be mapped to the same private IP. On AWS, the second
 * address would displace the first, and the controller would keep reassigning them in turn. OCI
 * rejects the second address.
 */
record PublicAddressChecks(Problems problems, Names names) {

  private static final String PRIMARY_IP_LABEL = "the primary private IP";

  /** A public address that is mapped to one of the private IPs of its group's active node. */
  private record MappedAddress(GroupSpec group, Address address) {

    String privateIpOn(String node) {
      return address instanceof Address.ElasticIp ip
          ? Objects.requireNonNullElse(ip.privateIpOn(node), PRIMARY_IP_LABEL)
          : PRIMARY_IP_LABEL;
    }
  }

  void check(ClusterSpec spec) {
    // Treat each pool as one node, whose name represents all the pool's members.
    List<String> nodes =
        Stream.concat(
                spec.nodes().stream().map(NodeSpec::name),
                spec.pools().stream().map(PoolSpec::name))
            .toList();
    List<MappedAddress> earlierAddresses = new ArrayList<>();
    for (GroupSpec group : spec.groups()) {
      for (Address address : group.addresses()) {
        boolean usesNodePrivateIp =
            switch (address) {
              case Address.ElasticIp ip ->
                  ip.privateIps().isEmpty()
                      || (checkSpecHasNoPools(ip, spec) && checkHasPrivateIpForEachNode(ip, nodes));
              // Skip a public IP that moves together with its own private IP, because it occupies
              // none of the node's private IPs.
              case Address.PublicIp ip -> ip.privateIp() == null;
              case Address.Route _, Address.PrivateIp _ -> false;
            };
        if (usesNodePrivateIp) {
          MappedAddress next = new MappedAddress(group, address);
          earlierAddresses.stream()
              .filter(first -> !haveMandatoryAntiColocation(first.group(), group, spec))
              .flatMap(first -> findPrivateIpConflict(first, next, nodes).stream())
              .findFirst()
              .ifPresent(conflict -> reportConflict(address, conflict, spec));
          earlierAddresses.add(next);
        }
      }
    }
  }

  private boolean checkSpecHasNoPools(Address.ElasticIp ip, ClusterSpec spec) {
    if (!spec.pools().isEmpty()) {
      problems.add(
          names.placeOfResource(ip.name()),
          "'private-ip' of "
              + CloudChecks.describeAddress(ip)
              + " cannot name the members of a pool",
          "no 'private-ip', or one that moves with the group");
    }
    return spec.pools().isEmpty();
  }

  private boolean checkHasPrivateIpForEachNode(Address.ElasticIp ip, List<String> nodes) {
    Place place = names.placeOfResource(ip.name());
    String label = "'private-ip' of " + CloudChecks.describeAddress(ip);
    for (String listedNode : ip.privateIps().keySet()) {
      if (!nodes.contains(listedNode)) {
        problems.add(
            place,
            label + " names " + Problems.quote(listedNode) + ", which is not a node",
            Suggestion.describeAlternatives(listedNode, names.nodes()));
        return false;
      }
    }
    for (String node : nodes) {
      if (!ip.privateIps().containsKey(node)) {
        problems.add(
            place,
            label + " has no address for node " + Problems.quote(node),
            "a private IP of each node's interface");
        return false;
      }
    }
    return true;
  }

  private static Optional<String> findPrivateIpConflict(
      MappedAddress first, MappedAddress second, List<String> nodes) {
    if (!first.address().getClass().equals(second.address().getClass())) {
      // Skip addresses of different clouds, because CloudChecks reports that mistake.
      return Optional.empty();
    }
    String template =
        second.address() instanceof Address.PublicIp
            ? "%s would conflict with %s at %s%s"
            : "%s would displace %s from %s%s";
    return nodes.stream()
        .filter(node -> first.privateIpOn(node).equals(second.privateIpOn(node)))
        .findFirst()
        .map(node ->
            template.formatted(
                CloudChecks.describeAddress(second.address()),
                Problems.quote(first.address().name()),
                second.privateIpOn(node),
                first.group().equals(second.group()) ? "" : " when both groups run on one node"));
  }

  private void reportConflict(Address address, String conflict, ClusterSpec spec) {
    problems.add(
        names.placeOfResource(address.name()), conflict, hintForAddressConflict(address, spec));
  }

  private static String hintForAddressConflict(Address address, ClusterSpec spec) {
    // Do not suggest a 'private-ip' for each node if the spec has pools, because the spec cannot
    // name a pool's members.
    if (!spec.pools().isEmpty()) {
      return "a member of a pool can have only one Elastic IP: give each a group of its own, and keep"
          + " the groups apart with '{type: colocation, group: A, with: B, score: -INFINITY}'";
    }
    return address instanceof Address.PublicIp
        ? "one public IP for each private IP: give one of them a 'private-ip'"
        : "one Elastic IP for each private IP: give one of them a secondary one of each node,"
            + " as in 'private-ip: {node-a: 10.0.1.11, node-b: 10.0.2.11}'";
  }

  private boolean haveMandatoryAntiColocation(GroupSpec first, GroupSpec second, ClusterSpec spec) {
    if (first.name().equals(second.name())) {
      return false;
    }
    Set<String> both = Set.of(first.name(), second.name());
    for (Constraint constraint : spec.constraints()) {
      if (constraint instanceof Constraint.Colocation(var group, var with, var score, _)
          && score.isMinusInfinity()) {
        String one = spec.groupOf(group).map(GroupSpec::name).orElse("");
        String other = spec.groupOf(with).map(GroupSpec::name).orElse("");
        if (!one.equals(other) && both.contains(one) && both.contains(other)) {
          return true;
        }
      }
    }
    return false;
  }
}
