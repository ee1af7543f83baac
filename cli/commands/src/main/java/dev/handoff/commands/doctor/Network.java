package dev.handoff.commands.doctor;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Listing;
import dev.handoff.dispatch.address.AddressKind.Attempts;
import dev.handoff.events.spec.Address.ElasticIp;
import dev.handoff.events.spec.Address.Route;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.Address;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.RouteTable;

/** The EC2 resources that a spec refers to. */
record Network(
    Listing<NetworkInterface> interfaces,
    Listing<Address> elasticIps,
    Listing<RouteTable> routeTables,
    Listing<Instance> instances) {

  /** Queries EC2, with one call for each kind of resource that the function may change. */
  static Network read(Ec2Calls ec2, ClusterSpec spec) {
    List<String> interfaces =
        spec.addresses().findAny().isPresent() ? ids(spec, NodeSpec::networkInterface) : List.of();
    List<String> allocations =
        spec.addresses()
            .flatMap(a -> a instanceof ElasticIp eip ? Stream.of(eip.allocation()) : Stream.empty())
            .toList();
    List<String> tables =
        spec.addresses()
            .flatMap(a -> a instanceof Route route ? route.tables().stream() : Stream.empty())
            .toList();
    List<String> instances =
        spec.fence() != Fencing.NONE ? ids(spec, NodeSpec::instance) : List.of();
    return new Network(
        ec2.interfaces(interfaces, Attempts.ONE),
        ec2.elasticIps(allocations, Attempts.ONE),
        ec2.routeTables(tables, Attempts.ONE),
        ec2.instances(instances, Attempts.ONE));
  }

  private static List<String> ids(ClusterSpec spec, Function<NodeSpec, @Nullable String> id) {
    return spec.nodes().stream().flatMap(node -> Stream.ofNullable(id.apply(node))).toList();
  }

  /** Returns one error for each kind that could not be read. */
  List<String> errors() {
    return Stream.<Listing<?>>of(elasticIps, instances, interfaces, routeTables)
        .flatMap(listing ->
            listing instanceof Listing.Unreadable<?> failed
                ? Stream.of(failed.detail())
                : Stream.empty())
        .toList();
  }
}
