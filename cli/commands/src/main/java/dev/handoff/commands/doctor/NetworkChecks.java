package dev.handoff.commands.doctor;

import dev.handoff.aws.ec2.Listing;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.Tag;

/** Checks that a spec's addresses can move to every node. Pure: uses data already read from EC2. */
final class NetworkChecks {

  private static final String AREA = "network";
  private static final String TAG = "handoff";

  private final ClusterSpec spec;
  private final Network network;
  private final String installation;
  private final List<Check> checks = new ArrayList<>();

  private NetworkChecks(ClusterSpec spec, Network network, String installation) {
    this.spec = spec;
    this.network = network;
    this.installation = installation;
  }

  /**
   * Checks a spec.
   *
   * @param installation the tag value that movable resources must have
   */
  static List<Check> of(ClusterSpec spec, Network network, String installation) {
    NetworkChecks check = new NetworkChecks(spec, network, installation);
    check.check();
    return List.copyOf(check.checks);
  }

  private void check() {
    network
        .errors()
        .forEach(why ->
            checks.add(
                Check.warn(
                    AREA,
                    name("cannot read the spec's resources from EC2: " + why),
                    "to have it checked, ask for ec2:Describe…")));
    List<Address> addresses = spec.addresses().toList();
    if (!addresses.isEmpty()) {
      spec.nodes().forEach(this::networkInterface);
    }
    addresses.forEach(this::address);
    if (spec.fence() != Fencing.NONE) {
      spec.nodes()
          .forEach(node ->
              tagged(network.instances(), Instance::tags, node.instance(), "node " + node.name()));
    }
    if (checks.isEmpty()) {
      checks.add(
          Check.ok(
              AREA,
              name(
                  addresses.isEmpty()
                      ? "it has no cloud addresses"
                      : "its addresses can be moved to every node")));
    }
  }

  private String name(String message) {
    return spec.cluster() + ": " + message;
  }

  private void networkInterface(NodeSpec node) {
    String id = node.networkInterface();
    NetworkInterface eni =
        tagged(
            network.interfaces(), NetworkInterface::tagSet, id, "the interface of " + node.name());
    if (eni == null) {
      return;
    }
    String at = eni.attachment() == null ? null : eni.attachment().instanceId();
    if (node.instance() != null && !node.instance().equals(at)) {
      checks.add(
          Check.fail(
              AREA,
              name(
                  "%s of %s is attached to %s, not to %s"
                      .formatted(id, node.name(), at == null ? "nothing" : at, node.instance())),
              "correct 'interface' or 'instance' of " + node.name() + " in the spec"));
    }
    boolean routed = spec.addresses().anyMatch(Address.Route.class::isInstance);
    if (routed && !Boolean.FALSE.equals(eni.sourceDestCheck())) {
      checks.add(
          Check.fail(
              AREA,
              name(
                  "%s of %s drops routed traffic: its source/dest check is on"
                      .formatted(id, node.name())),
              "aws ec2 modify-network-interface-attribute --no-source-dest-check"
                  + " --network-interface-id "
                  + id));
    }
  }

  private void address(Address address) {
    switch (address) {
      case Address.ElasticIp eip -> {
        tagged(network.elasticIps(), shown -> shown.tags(), eip.allocation(), eip.name());
        spec.nodes().forEach(node -> ownPrivateIp(eip, node));
      }
      case Address.Route route ->
          route
              .tables()
              .forEach(
                  table -> tagged(network.routeTables(), RouteTable::tags, table, route.name()));
      case Address.PrivateIp ip -> oneSubnet(ip);
      case Address.PublicIp other ->
          checks.add(
              Check.fail(
                  AREA,
                  name(other.name() + " is a public-ip, which exists only on OCI"),
                  "use an elastic-ip on AWS"));
    }
  }

  /** The spec alone shows neither which private IPs a node has, nor which is its primary one. */
  private void ownPrivateIp(Address.ElasticIp eip, NodeSpec node) {
    String wanted = eip.privateIps().get(node.name());
    NetworkInterface eni = network.interfaces().get(node.networkInterface());
    if (wanted == null || eni == null) {
      return;
    }
    if (eni.privateIpAddresses().stream().noneMatch(ip -> wanted.equals(ip.privateIpAddress()))) {
      checks.add(
          Check.fail(
              AREA,
              name(
                  "%s cannot move to %s, which does not have %s"
                      .formatted(eip.name(), node.name(), wanted)),
              "aws ec2 assign-private-ip-addresses --network-interface-id %s --private-ip-addresses %s"
                  .formatted(node.networkInterface(), wanted)));
    } else if (wanted.equals(eni.privateIpAddress())) {
      spec.addresses()
          .filter(
              a -> a instanceof Address.ElasticIp other && other.privateIpOn(node.name()) == null)
          .forEach(other ->
              checks.add(
                  Check.fail(
                      AREA,
                      name(
                          "%s would displace %s on %s, whose primary private IP is %s"
                              .formatted(eip.name(), other.name(), node.name(), wanted)),
                      "name a secondary private IP in 'private-ip' of " + eip.name())));
    }
  }

  /** A private IP belongs to a subnet, and a subnet to a zone. */
  private void oneSubnet(Address.PrivateIp ip) {
    Map<String, List<String>> nodes = new TreeMap<>();
    TreeSet<String> zones = new TreeSet<>();
    for (NodeSpec node : spec.nodes()) {
      NetworkInterface eni = network.interfaces().get(node.networkInterface());
      if (eni != null) {
        nodes.computeIfAbsent(eni.subnetId(), subnet -> new ArrayList<>()).add(node.name());
        zones.add(String.valueOf(eni.availabilityZone()));
      }
    }
    if (nodes.size() > 1) {
      checks.add(
          Check.fail(
              AREA,
              name(
                  "%s cannot move between %s: a private IP cannot leave its subnet%s"
                      .formatted(
                          ip.displayName(),
                          nodes.entrySet().stream()
                              .map(e -> String.join(", ", e.getValue()) + " in " + e.getKey())
                              .collect(Collectors.joining(" and ")),
                          zones.size() > 1
                              ? " or its zone (" + String.join(", ", zones) + ")"
                              : "")),
              "use a route to an address outside of the VPC's own range, or an elastic-ip; or put"
                  + " the nodes' interfaces into one subnet"));
    }
  }

  /** Checks for the installation's tag, which the function needs to move a resource. */
  private <T> @Nullable T tagged(
      Listing<T> listing, Function<T, List<Tag>> tags, @Nullable String id, String label) {
    T item = listing.get(id);
    if (id == null || listing instanceof Listing.Unreadable) {
      return null;
    }
    if (item == null) {
      checks.add(
          Check.fail(
              AREA,
              name("EC2 shows no %s (%s)".formatted(id, label)),
              "check the account, the region and the id in the spec"));
      return null;
    }
    String tag =
        tags.apply(item).stream()
            .filter(each -> each.key().equals(TAG))
            .findFirst()
            .map(Tag::value)
            .orElse(null);
    if (!installation.equals(tag)) {
      checks.add(
          Check.fail(
              AREA,
              name(
                  "%s (%s) %s, so the function may not move it"
                      .formatted(
                          id,
                          label,
                          tag == null
                              ? "has no tag " + TAG
                              : "has the tag %s = %s, not %s".formatted(TAG, tag, installation))),
              "aws ec2 create-tags --resources %s --tags Key=%s,Value=%s"
                  .formatted(id, TAG, installation)));
    }
    return item;
  }
}
