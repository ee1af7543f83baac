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
 * A private IP has one public address. On AWS a second one displaces the first, and the controller
 * would move them in turn for ever. On OCI it is refused.
 */
record PublicAddressChecks(Problems problems, Names names) {

  private static final String PRIMARY = "the primary private IP";

  /** A public address that needs one of the private IPs of its owner. */
  private record Bound(GroupSpec group, Address address) {

    String privateIpOn(String node) {
      return address instanceof Address.ElasticIp ip
          ? Objects.requireNonNullElse(ip.privateIpOn(node), PRIMARY)
          : PRIMARY;
    }
  }

  void check(ClusterSpec spec) {
    // The name of a pool stands for each of its members.
    List<String> nodes =
        Stream.concat(
                spec.nodes().stream().map(NodeSpec::name),
                spec.pools().stream().map(PoolSpec::name))
            .toList();
    List<Bound> before = new ArrayList<>();
    for (GroupSpec group : spec.groups()) {
      for (Address address : group.addresses()) {
        boolean bound =
            switch (address) {
              case Address.ElasticIp ip ->
                  ip.privateIps().isEmpty()
                      || (isWithoutPools(ip, spec) && namesEachNode(ip, nodes));
              // A public IP that moves with its private IP uses none of the node's own.
              case Address.PublicIp ip -> ip.privateIp() == null;
              case Address.Route _, Address.PrivateIp _ -> false;
            };
        if (bound) {
          Bound next = new Bound(group, address);
          before.stream()
              .filter(first -> !areKeptApart(first.group(), group, spec))
              .flatMap(first -> conflict(first, next, nodes).stream())
              .findFirst()
              .ifPresent(conflict -> refuse(address, conflict, spec));
          before.add(next);
        }
      }
    }
  }

  private boolean isWithoutPools(Address.ElasticIp ip, ClusterSpec spec) {
    if (!spec.pools().isEmpty()) {
      problems.add(
          names.placeOfResource(ip.name()),
          "'private-ip' of " + CloudChecks.describe(ip) + " cannot name the members of a pool",
          "no 'private-ip', or one that moves with the group");
    }
    return spec.pools().isEmpty();
  }

  private boolean namesEachNode(Address.ElasticIp ip, List<String> nodes) {
    Place place = names.placeOfResource(ip.name());
    String what = "'private-ip' of " + CloudChecks.describe(ip);
    for (String named : ip.privateIps().keySet()) {
      if (!nodes.contains(named)) {
        problems.add(
            place,
            what + " names " + Problems.quoted(named) + ", which is not a node",
            Suggestion.instead(named, names.nodes()));
        return false;
      }
    }
    for (String node : nodes) {
      if (!ip.privateIps().containsKey(node)) {
        problems.add(
            place,
            what + " has no address for node " + Problems.quoted(node),
            "a private IP of each node's interface");
        return false;
      }
    }
    return true;
  }

  private static Optional<String> conflict(Bound first, Bound second, List<String> nodes) {
    if (!first.address().getClass().equals(second.address().getClass())) {
      return Optional.empty(); // They are in two clouds, which is reported.
    }
    String form =
        second.address() instanceof Address.PublicIp
            ? "%s would conflict with %s at %s%s"
            : "%s would displace %s from %s%s";
    return nodes.stream()
        .filter(node -> first.privateIpOn(node).equals(second.privateIpOn(node)))
        .findFirst()
        .map(node ->
            form.formatted(
                CloudChecks.describe(second.address()),
                Problems.quoted(first.address().name()),
                second.privateIpOn(node),
                first.group().equals(second.group()) ? "" : " when both groups run on one node"));
  }

  private void refuse(Address address, String conflict, ClusterSpec spec) {
    problems.add(names.placeOfResource(address.name()), conflict, advice(address, spec));
  }

  private static String advice(Address address, ClusterSpec spec) {
    // The members of a pool have no names under which 'private-ip' could list them.
    if (!spec.pools().isEmpty()) {
      return "a member of a pool can have only one Elastic IP: give each a group of its own, and keep"
          + " the groups apart with '{type: colocation, group: A, with: B, score: -INFINITY}'";
    }
    return address instanceof Address.PublicIp
        ? "one public IP for each private IP: give one of them a 'private-ip'"
        : "one Elastic IP for each private IP: give one of them a secondary one of each node,"
            + " as in 'private-ip: {node-a: 10.0.1.11, node-b: 10.0.2.11}'";
  }

  private boolean areKeptApart(GroupSpec a, GroupSpec b, ClusterSpec spec) {
    if (a.name().equals(b.name())) {
      return false;
    }
    Set<String> both = Set.of(a.name(), b.name());
    for (Constraint constraint : spec.constraints()) {
      if (constraint instanceof Constraint.Colocation(var group, var with, var score, _)
          && score.isMinusInfinity()) {
        String one = Objects.requireNonNullElse(names.groupOf(group), "");
        String other = Objects.requireNonNullElse(names.groupOf(with), "");
        if (!one.equals(other) && both.contains(one) && both.contains(other)) {
          return true;
        }
      }
    }
    return false;
  }
}
