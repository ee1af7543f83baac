package dev.handoff.commands.installation;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Listing;
import dev.handoff.dispatch.address.AddressKind.Attempts;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.PlainText;
import dev.handoff.ui.client.ClusterClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * Refuses the spec of another installation, such as production's spec in a pipeline for staging. On
 * AWS, the tag {@code handoff} of an interface or an address says to which one it belongs. The
 * check finds nothing if EC2 does not answer, so that an outage of EC2 does not block a change.
 */
final class TakenResources {
  private TakenResources() {}

  /**
   * Returns if no resource of the spec has the tag of another installation.
   *
   * @throws ClusterClientException if one has
   */
  static void refuse(Installation installation, ClusterSpec spec) throws ClusterClientException {
    if (!(installation instanceof AwsInstallation aws)) {
      return;
    }
    String own = aws.deployment().tables();
    for (Map.Entry<String, String> owner : owners(aws.ec2(), spec).entrySet()) {
      if (!owner.getValue().equals(own)) {
        throw new ClusterClientException(
            ("nothing was changed: %s belongs to the installation '%s', and this command is"
                    + " connected to '%s'. Name the right one with --deployment or --stack, or"
                    + " correct the tag 'handoff'")
                .formatted(owner.getKey(), PlainText.line(owner.getValue(), 100), own),
            ClusterClientException.Kind.INPUT);
      }
    }
  }

  private static Map<String, String> owners(Ec2Calls ec2, ClusterSpec spec) {
    List<String> interfaces =
        spec.nodes().stream().flatMap(node -> Stream.ofNullable(node.networkInterface())).toList();
    List<String> allocations = new ArrayList<>();
    List<String> tables = new ArrayList<>();
    for (Address address : spec.addresses().toList()) {
      if (address instanceof Address.ElasticIp ip) {
        allocations.add(ip.allocation());
      } else if (address instanceof Address.Route route) {
        tables.addAll(route.tables());
      }
    }
    Map<String, String> owners = new TreeMap<>();
    collect(ec2.interfaces(interfaces, Attempts.ONE), NetworkInterface::tagSet, owners);
    collect(ec2.elasticIps(allocations, Attempts.ONE), ip -> ip.tags(), owners);
    collect(ec2.routeTables(tables, Attempts.ONE), RouteTable::tags, owners);
    return owners;
  }

  private static <T> void collect(
      Listing<T> listing, Function<T, List<Tag>> tags, Map<String, String> owners) {
    if (listing instanceof Listing.Complete<T>(var byId)) {
      byId.forEach((id, resource) ->
          tags.apply(resource).stream()
              .filter(tag -> tag.key().equals("handoff"))
              .forEach(tag -> owners.put(id, tag.value())));
    }
  }
}
