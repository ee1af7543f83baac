package dev.handoff.commands.init;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.operator.Placeholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The lookup for {@code --offline}, which never contacts the cloud. It accepts the IDs that the
 * user gives, and returns placeholders for missing IDs.
 */
record OfflineLookup(CloudName cloud, boolean sam) implements IdLookup {

  @Override
  public String instanceChoices() {
    return "";
  }

  @Override
  public NodeSpec resolveNode(String name, String instance) throws InvalidInputException {
    return NodeSpec.declared(
        name,
        givenIdOrPlaceholder("i", "instance", name, instance),
        givenIdOrPlaceholder("eni", "vnic", name, ""),
        Map.of());
  }

  @Override
  public String primaryIp(String node) {
    return "PRIVATE-IP-OF-" + node;
  }

  @Override
  public String resolvePublicIpId(String resource, String nameOrId) throws InvalidInputException {
    return givenIdOrPlaceholder("eipalloc", "publicip", resource, nameOrId);
  }

  @Override
  public Optional<String> proposeCarrierIp(String publicIpId) throws InvalidInputException {
    throw new InvalidInputException(
        "with --offline, name the private IP on which the public IP moves, as in --private-ip 10.0.0.50/24");
  }

  @Override
  public List<String> resolveRouteTableIds(String resource, List<String> namesOrIds)
      throws InvalidInputException {
    List<String> ids = new ArrayList<>();
    for (String table : namesOrIds.isEmpty() ? List.of("") : namesOrIds) {
      ids.add(givenIdOrPlaceholder("rtb", "routetable", resource, table));
    }
    return ids;
  }

  @Override
  public int subnetPrefixLength(String ip) throws InvalidInputException {
    throw new InvalidInputException(
        "with --offline, add the prefix length of the subnet: " + ip + "/24");
  }

  @Override
  public List<String> checkSpec(ClusterSpec spec) {
    return cloud == CloudName.aws
        ? List.of(
            "If a node reaches DynamoDB only by a public IP, add the route table of its subnet to"
                + (sam
                    ? " the parameter EndpointRouteTables in samconfig.toml."
                    : " 'dynamodb_route_tables' in terraform.tfvars."))
        : List.of(
            "The nodes and the function must reach Oracle's services, whichever node has the address."
                + " In a public subnet, each node needs a public IP of its own for that.");
  }

  @Override
  public List<String> routeTablesNeedingEndpoint(ClusterSpec spec) {
    return List.of();
  }

  @Override
  public Map<String, String> terraformVariables(ClusterSpec spec) {
    return Map.of();
  }

  private String givenIdOrPlaceholder(String awsType, String ociType, String name, String givenId)
      throws InvalidInputException {
    String prefix = cloud == CloudName.aws ? awsType + "-" : "ocid1." + ociType + ".";
    return givenId.isEmpty()
        ? prefix + Placeholders.FILL_IN + "-" + name
        : Prompter.requireValid(
            givenId,
            givenId.startsWith(prefix) && givenId.matches("[\\w.-]+"),
            "an ID that starts with '" + prefix + "', because --offline cannot look up names");
  }
}
