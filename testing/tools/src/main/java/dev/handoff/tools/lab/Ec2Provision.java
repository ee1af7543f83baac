package dev.handoff.tools.lab;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import inet.ipaddr.IPAddressString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.AllocateAddressResponse;
import software.amazon.awssdk.services.ec2.model.DomainType;
import software.amazon.awssdk.services.ec2.model.Ec2Exception;

/**
 * Creates a spec's network on an AWS API server. Known ids are kept. An unknown id is a
 * placeholder: the resource is created, and the spec gets its real id.
 */
final class Ec2Provision {

  private static final String DEFAULT_BLOCK = "10.0.0.0";

  private final Ec2Client ec2;
  private final List<String> notes = new ArrayList<>();
  private @Nullable String vpc;
  private @Nullable String subnet;
  private String block = DEFAULT_BLOCK;

  Ec2Provision(Ec2Client ec2) {
    this.ec2 = ec2;
  }

  /** Lists the created resources, one per line. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  /**
   * Creates the missing EC2 resources. Leaves the topic unchanged.
   *
   * @throws UncheckedIOException if the server refuses or does not answer
   */
  ClusterSpec provide(ClusterSpec spec) {
    for (Address address : spec.addresses().toList()) {
      if (address instanceof Address.PrivateIp ip && !ip.address().contains(":")) {
        block = ip.address();
      }
    }
    try {
      List<NodeSpec> nodes = spec.nodes().stream().map(node -> node(spec, node)).toList();
      return spec.withNodesAndGroups(nodes, spec.groups().stream().map(this::group).toList());
    } catch (SdkException e) {
      throw refused("cannot create the spec's resources on EC2: " + e.getMessage());
    }
  }

  private GroupSpec group(GroupSpec group) {
    List<Resource> resources = new ArrayList<>();
    for (Resource resource : group.resources()) {
      resources.add(resource instanceof Address address ? address(address) : resource);
    }
    return group.withResources(resources);
  }

  private Address address(Address address) {
    return switch (address) {
      case Address.ElasticIp eip -> elasticIp(eip);
      case Address.Route route ->
          new Address.Route(
              route.name(),
              route.destination(),
              route.tables().stream().map(table -> table(route.name(), table)).toList(),
              false,
              route.fallback());
      case Address.PrivateIp ip -> ip;
      case Address.PublicIp other ->
          throw refused(other.name() + " is an address of Oracle's cloud, not of AWS");
    };
  }

  private Address elasticIp(Address.ElasticIp eip) {
    if (exists(() -> ec2.describeAddresses(r -> r.allocationIds(eip.allocation())).addresses())) {
      return eip;
    }
    AllocateAddressResponse created = ec2.allocateAddress(r -> r.domain(DomainType.VPC));
    String allocation = created.allocationId();
    notes.add("%s: %s (%s)".formatted(eip.name(), allocation, created.publicIp()));
    return new Address.ElasticIp(eip.name(), allocation, eip.privateIp(), eip.privateIps());
  }

  private String table(String route, String table) {
    if (exists(() -> ec2.describeRouteTables(r -> r.routeTableIds(table)).routeTables())) {
      return table;
    }
    String created = ec2.createRouteTable(r -> r.vpcId(vpc())).routeTable().routeTableId();
    notes.add(route + ": " + created + " for " + table);
    return created;
  }

  private NodeSpec node(ClusterSpec spec, NodeSpec node) {
    String instance =
        node.instance() != null
                && exists(
                    () -> ec2.describeInstances(r -> r.instanceIds(node.instance())).reservations())
            ? node.instance()
            : newInstance();
    String networkInterface =
        node.networkInterface() != null
                && exists(() ->
                    ec2.describeNetworkInterfaces(
                            r -> r.networkInterfaceIds(node.networkInterface()))
                        .networkInterfaces())
            ? node.networkInterface()
            : primaryInterface(instance);
    if (!instance.equals(node.instance()) || !networkInterface.equals(node.networkInterface())) {
      notes.add("%s: %s with %s".formatted(node.name(), instance, networkInterface));
    }
    if (spec.addresses().anyMatch(Address.Route.class::isInstance)) {
      ec2.modifyNetworkInterfaceAttribute(
          r -> r.networkInterfaceId(networkInterface).sourceDestCheck(check -> check.value(false)));
    }
    return NodeSpec.declared(node.name(), instance, networkInterface, node.attributes());
  }

  private String newInstance() {
    String image = ec2.describeImages(r -> r.owners("amazon")).images().getFirst().imageId();
    return ec2.runInstances(r -> r.imageId(image).minCount(1).maxCount(1).subnetId(subnet()))
        .instances()
        .getFirst()
        .instanceId();
  }

  private String primaryInterface(String instance) {
    var reservation = ec2.describeInstances(r -> r.instanceIds(instance)).reservations().getFirst();
    return reservation.instances().getFirst().networkInterfaces().getFirst().networkInterfaceId();
  }

  private String blockWithPrefix(int prefix) {
    return new IPAddressString(block).getAddress().toPrefixBlock(prefix).toCanonicalString();
  }

  private String vpc() {
    if (vpc == null) {
      String cidr = blockWithPrefix(16);
      vpc = ec2.createVpc(r -> r.cidrBlock(cidr)).vpc().vpcId();
      notes.add("network: " + vpc + " (" + cidr + ")");
    }
    return vpc;
  }

  private String subnet() {
    if (subnet == null) {
      String cidr = blockWithPrefix(24);
      subnet = ec2.createSubnet(r -> r.vpcId(vpc()).cidrBlock(cidr)).subnet().subnetId();
    }
    return subnet;
  }

  /** Returns whether a call for one id finds it. The server refuses an id that it does not know. */
  private static boolean exists(Supplier<List<?>> describe) {
    try {
      return !describe.get().isEmpty();
    } catch (Ec2Exception e) {
      return false;
    }
  }

  private static UncheckedIOException refused(String why) {
    return new UncheckedIOException(why, new IOException(why));
  }
}
