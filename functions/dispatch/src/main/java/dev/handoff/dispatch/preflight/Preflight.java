package dev.handoff.dispatch.preflight;

import dev.handoff.config.Networks;
import dev.handoff.config.Suggestion;
import dev.handoff.controller.record.SourceCheck;
import dev.handoff.dispatch.preflight.CloudNetwork.DefaultRoute;
import dev.handoff.dispatch.preflight.CloudNetwork.Nic;
import dev.handoff.dispatch.preflight.NetworkFinding.Check;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.text.PlainText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a spec against a snapshot of the cloud network: whether the IDs exist, and whether each
 * address can move to each node. {@code init}, {@code apply}, {@code doctor} and the scheduled runs
 * all use this check. It has no side effects and uses no SDK.
 *
 * @param installation the value that the tag {@code handoff} must have, or null to skip the tag
 *     check, for example because the tags are not set yet
 * @param knownIds existing IDs, from which a correction for a mistyped ID is suggested
 */
public record Preflight(
    CloudNetwork network, @Nullable String installation, Collection<String> knownIds) {

  /** The destination of the default route of IPv4. */
  public static final String DEFAULT_ROUTE = "0.0.0.0/0";

  /** The destination of the default route of IPv6. */
  public static final String IPV6_DEFAULT_ROUTE = "::/0";

  /** Returns the default routes of IPv4 and IPv6 that a spec moves. */
  public static List<DefaultRoute> defaultRoutes(ClusterSpec spec) {
    return spec.addresses()
        .flatMap(address ->
            address instanceof Address.Route route
                    && List.of(DEFAULT_ROUTE, IPV6_DEFAULT_ROUTE).contains(route.destination())
                ? route.tables().stream().map(table -> new DefaultRoute(table, route.destination()))
                : Stream.empty())
        .toList();
  }

  /** Returns whether a spec moves the default route of IPv4 in a route table. */
  public static boolean movesIpv4DefaultRoute(ClusterSpec spec, String table) {
    return defaultRoutes(spec).contains(new DefaultRoute(table, DEFAULT_ROUTE));
  }

  /** Returns whether a spec has a floating IPv6 address. */
  public static boolean movesIpv6Address(ClusterSpec spec) {
    return privateIps(spec).stream().anyMatch(ip -> ip.contains(":"));
  }

  /**
   * Returns the cloud resource IDs that a spec names, in the spec's order. Each maps to a label for
   * messages, such as "node a".
   */
  public static Map<String, String> labelsById(ClusterSpec spec) {
    Map<String, String> ids = new LinkedHashMap<>();
    for (NodeSpec node : spec.nodes()) {
      Optional.ofNullable(node.instance()).ifPresent(id -> ids.put(id, "node " + node.name()));
      Optional.ofNullable(node.networkInterface())
          .ifPresent(id -> ids.put(id, "the interface of " + node.name()));
    }
    spec.addresses().forEach(address -> idsOf(address).forEach(id -> ids.put(id, address.name())));
    return ids;
  }

  /** Describes what the function does with the resource that has this ID. */
  private static String describeUse(ClusterSpec spec, String id) {
    if (spec.nodes().stream().anyMatch(node -> id.equals(node.instance()))) {
      return "power it off";
    }
    if (nodeWithId(spec, id) != null) {
      return "move an address to it";
    }
    boolean isTable =
        spec.addresses().anyMatch(it -> it instanceof Address.Route r && r.tables().contains(id));
    return isTable ? "change its routes" : "move it";
  }

  /** Returns the IDs of the cloud resources that an address names. */
  static List<String> idsOf(Address address) {
    return switch (address) {
      case Address.ElasticIp ip -> List.of(ip.allocation());
      case Address.PublicIp ip -> List.of(ip.id());
      case Address.Route route -> route.tables();
      case Address.PrivateIp _ -> List.of();
    };
  }

  /** Returns the node whose instance or interface has this ID, or null if there is none. */
  private static @Nullable String nodeWithId(ClusterSpec spec, String id) {
    return spec.nodes().stream()
        .filter(node -> id.equals(node.instance()) || id.equals(node.networkInterface()))
        .map(NodeSpec::name)
        .findFirst()
        .orElse(null);
  }

  /** Returns the private IPs that move with the groups of a spec. */
  public static List<String> privateIps(ClusterSpec spec) {
    return spec.addresses()
        .flatMap(address ->
            switch (address) {
              case Address.PrivateIp ip -> Stream.of(ip.address());
              case Address.PublicIp ip -> Stream.ofNullable(ip.privateIp());
              case Address.ElasticIp _, Address.Route _ -> Stream.<String>empty();
            })
        .toList();
  }

  /**
   * Returns the problems with a spec's IDs and addresses. Problems with the nodes' connection to
   * the store are not included.
   */
  public List<NetworkFinding> findings(ClusterSpec spec) {
    List<NetworkFinding> found = new ArrayList<>();
    labelsById(spec)
        .forEach((id, label) ->
            checkResourceId(spec, id, label)
                .ifPresent(fault -> found.add(fault.withNode(nodeWithId(spec, id)))));
    Map<String, Nic> nodes = new LinkedHashMap<>();
    for (NodeSpec node : spec.nodes()) {
      Optional.ofNullable(node.networkInterface())
          .map(network.interfaces()::get)
          .ifPresent(nic -> {
            nodes.put(node.name(), nic);
            checkNodeInterface(spec, node, nic, found);
          });
    }
    for (String ip : privateIps(spec)) {
      checkPrivateIpCanMove(ip, nodes).or(() -> checkIsNotPrimaryIp(ip)).ifPresent(found::add);
    }
    found.addAll(findUnusableAddresses(spec));
    found.addAll(network.cloudSpecificFindings());
    return found;
  }

  /**
   * Returns the subset of the {@link #findings} that can only be fixed by choosing another public
   * IP or route table.
   */
  public List<NetworkFinding> findUnusableAddresses(ClusterSpec spec) {
    List<NetworkFinding> found = new ArrayList<>();
    labelsById(spec)
        .forEach((id, label) -> {
          String holder = network.heldByServices().get(id);
          if (holder != null) {
            found.add(
                NetworkFinding.specError(
                    Check.RESOURCES,
                    id,
                    "%s (%s) cannot move: it belongs to %s, which the cloud manages"
                        .formatted(id, label, holder),
                    "choose a free public IP, because a managed NAT gateway or load balancer keeps its address"));
          }
        });
    for (DefaultRoute route : defaultRoutes(spec)) {
      String node = network.publicRoutes().get(route);
      if (node != null) {
        found.add(
            NetworkFinding.specError(
                Check.INTERNET_ROUTE,
                route.table(),
                "moving %s in %s would cut node %s off the internet: a public IP on it needs that route to the internet gateway"
                    .formatted(route.destination(), route.table(), node),
                "name only the route tables of the clients' private subnets"));
      }
    }
    return found;
  }

  /**
   * Returns the definite errors that another spec, such as the one already applied, has in this
   * network snapshot. Cloud-specific findings were computed only for the new spec, so they are
   * included only if the other spec names the same faulty ID or address.
   */
  public List<NetworkFinding> preexistingErrors(ClusterSpec otherSpec) {
    List<String> named =
        Stream.concat(labelsById(otherSpec).keySet().stream(), privateIps(otherSpec).stream())
            .toList();
    return findings(otherSpec).stream()
        .filter(fault -> fault.culprit() != null)
        .filter(fault ->
            !network.cloudSpecificFindings().contains(fault) || named.contains(fault.culprit()))
        .toList();
  }

  private Optional<NetworkFinding> checkResourceId(ClusterSpec spec, String id, String label) {
    if (network.missingIds().contains(id)) {
      return Optional.of(
          NetworkFinding.specError(
              Check.ID,
              id,
              "the cloud shows no %s (%s)".formatted(id, label),
              findSimilarId(id)
                  .map(other -> "did you mean " + other + "?")
                  .orElse(
                      "check the account, the region and the id in the spec; if it was replaced, write the new id there")));
    }
    String tag = network.installationTags().get(id);
    if (installation == null || tag == null || tag.equals(installation)) {
      return Optional.empty();
    }
    String retagCommand =
        "aws ec2 create-tags --resources %s --tags Key=handoff,Value=%s"
            .formatted(id, installation);
    if (tag.isEmpty()) {
      return Optional.of(
          NetworkFinding.fail(
              Check.ID,
              id,
              "%s (%s) has no tag handoff, so the function may not %s"
                  .formatted(id, label, describeUse(spec, id)),
              "run 'handoff enroll' again, or 'terraform apply' if you have installed with Terraform; by hand: "
                  + retagCommand));
    }
    // The resource's tag names another Handoff installation. Report that as an error in the spec,
    // because the spec may be meant for that installation. For example, a staging pipeline may have
    // been given the production spec.
    return Optional.of(
        NetworkFinding.specError(
            Check.ID,
            id,
            "%s belongs to the installation '%s', and this command is connected to '%s'"
                .formatted(id, PlainText.line(tag, 100), installation),
            "name the right one with --deployment or --stack, or correct the tag: "
                + retagCommand));
  }

  /**
   * Returns a known ID that closely resembles a mistyped ID, or empty if there is none. Only the
   * last 60 characters are compared, because Oracle Cloud's IDs of one type share a long prefix.
   */
  private Optional<String> findSimilarId(String id) {
    Function<String, String> tail = text -> text.substring(Math.max(0, text.length() - 60));
    Map<String, String> byTail = new LinkedHashMap<>();
    knownIds.stream()
        .filter(other -> !network.missingIds().contains(other))
        .forEach(other -> byTail.putIfAbsent(tail.apply(other), other));
    return Suggestion.findNearest(tail.apply(id), byTail.keySet()).map(byTail::get);
  }

  private void checkNodeInterface(
      ClusterSpec spec, NodeSpec node, Nic nic, List<NetworkFinding> findings) {
    String name = node.name();
    String attachedInstance = nic.instance();
    String instance = node.instance();
    if (attachedInstance != null
        && instance != null
        && !instance.equals(attachedInstance)
        && !network.missingIds().contains(instance)) {
      findings.add(
          NetworkFinding.specError(
                  Check.RESOURCES,
                  nic.id(),
                  "%s of %s is attached to %s, not to %s"
                      .formatted(
                          nic.id(),
                          name,
                          attachedInstance.isEmpty() ? "nothing" : attachedInstance,
                          instance),
                  "attach it to %s, or correct 'interface' or 'instance' of %s in the spec"
                      .formatted(instance, name))
              .withNode(name));
    }
    if (nic.sourceCheck() && spec.addresses().anyMatch(Address.Route.class::isInstance)) {
      var check = new SourceCheck(name, nic.id());
      findings.add(
          NetworkFinding.fail(Check.SOURCE_CHECK, nic.id(), check.problem(), check.remedy())
              .withNode(name));
    }
    for (Address address : spec.addresses().toList()) {
      if (address instanceof Address.ElasticIp ip) {
        checkElasticIpMapping(spec, ip, name, nic)
            .ifPresent(fault -> findings.add(fault.withNode(name)));
      }
    }
  }

  /**
   * Returns a finding if an Elastic IP cannot use the private IP that the spec names for this node.
   * Either the node does not have that private IP, or it is the node's primary IP and another
   * Elastic IP already uses it. The spec alone shows neither problem.
   */
  private static Optional<NetworkFinding> checkElasticIpMapping(
      ClusterSpec spec, Address.ElasticIp ip, String node, Nic nic) {
    String privateIp = ip.privateIps().get(node);
    if (privateIp == null) {
      return Optional.empty();
    }
    if (!nic.addresses().contains(privateIp)) {
      return Optional.of(
          NetworkFinding.specError(
              Check.RESOURCES,
              privateIp,
              "%s cannot move to %s, which does not have %s".formatted(ip.name(), node, privateIp),
              "aws ec2 assign-private-ip-addresses --network-interface-id %s --private-ip-addresses %s"
                  .formatted(nic.id(), privateIp)));
    }
    return spec.addresses()
        .filter(other -> other instanceof Address.ElasticIp e && e.privateIpOn(node) == null)
        .filter(_ -> nic.hasPrimaryIp(privateIp))
        .findFirst()
        .map(other ->
            NetworkFinding.specError(
                Check.RESOURCES,
                privateIp,
                "%s would displace %s on %s, whose primary private IP is %s"
                    .formatted(ip.name(), other.name(), node, privateIp),
                "name a secondary private IP in 'private-ip' of " + ip.name()));
  }

  /**
   * Returns why a private IP cannot move between the nodes, or empty if their interfaces allow the
   * move.
   *
   * @param interfacesByNode the nodes' interfaces, by node name
   */
  public static Optional<NetworkFinding> checkPrivateIpCanMove(
      String ip, Map<String, Nic> interfacesByNode) {
    Map<String, List<String>> bySubnet = new TreeMap<>();
    interfacesByNode.forEach(
        (name, nic) -> bySubnet.computeIfAbsent(nic.subnet(), _ -> new ArrayList<>()).add(name));
    if (bySubnet.size() > 1) {
      String where =
          bySubnet.entrySet().stream()
              .map(subnet -> String.join(", ", subnet.getValue()) + " in " + subnet.getKey())
              .collect(Collectors.joining(" and "));
      return Optional.of(
          NetworkFinding.specError(
              Check.RESOURCES,
              ip,
              "%s cannot move between %s: a private IP cannot leave its subnet"
                  .formatted(ip, where),
              "use a route, or a public address without a private IP; or put the nodes' interfaces into one subnet"));
    }
    for (Map.Entry<String, Nic> node : interfacesByNode.entrySet()) {
      List<String> blocks = node.getValue().cidrBlocks();
      if (node.getValue().hasPrimaryIp(ip)) {
        return Optional.of(primaryIpCannotMoveError(ip, "node " + node.getKey()));
      }
      if (!ip.contains(":")
          && !blocks.isEmpty()
          && blocks.stream().noneMatch(block -> Networks.contains(block, ip))) {
        return Optional.of(
            NetworkFinding.specError(
                Check.SUBNET,
                ip,
                ip + " is not in the subnet of the nodes",
                "choose an IP in %s, or use a route".formatted(String.join(" or ", blocks))));
      }
    }
    return Optional.empty();
  }

  private Optional<NetworkFinding> checkIsNotPrimaryIp(String ip) {
    return Optional.ofNullable(network.primaryIps().get(ip))
        .map(nic -> primaryIpCannotMoveError(ip, nic));
  }

  private static NetworkFinding primaryIpCannotMoveError(String ip, String holder) {
    return NetworkFinding.specError(
        Check.RESOURCES,
        ip,
        "%s is the primary IP of %s and cannot move".formatted(ip, holder),
        "choose a free or secondary IP");
  }
}
