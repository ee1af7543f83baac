package dev.handoff.commands.init;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns the names that the user knows into the IDs that a spec needs. */
interface IdLookup {

  /** Returns the instances to choose from, as lines to append to a question. */
  String instanceChoices();

  /** Returns the names of the Auto Scaling groups that have instances. */
  default Set<String> poolChoices() {
    return Set.of();
  }

  /**
   * Selects an Auto Scaling group from {@link #poolChoices}. Later lookups treat the group's
   * current instances as the cluster's nodes.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  default void selectPool(String autoScalingGroup) throws IOException {}

  /** Returns the IDs of a pool's current instances, as far as they are known. */
  default List<String> listMembers(PoolSpec pool) {
    return List.of();
  }

  /**
   * Returns the IDs of the subnets of a cluster's nodes and pool members, as far as they are known.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  default Set<String> findSubnets(ClusterSpec spec) throws IOException {
    return Set.of();
  }

  /**
   * Returns the architectures of a pool's current instances, as {@code uname -m} prints them.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  default Set<String> memberArchitectures(PoolSpec pool) throws IOException {
    return Set.of();
  }

  /**
   * Returns the spec of a node, with the IDs of its instance and primary network interface. Call
   * this for all nodes before the other lookups.
   *
   * @param instance the name or ID of the node's instance, or an empty string if the instance has
   *     the same name as the node
   * @throws InvalidInputException if a name or ID is malformed, unknown or ambiguous
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  NodeSpec resolveNode(String name, String instance) throws InvalidInputException, IOException;

  /**
   * Returns the primary private IP of a node that was already looked up with {@link #resolveNode}.
   */
  String primaryIp(String node);

  /**
   * Returns the ID of an Elastic IP or reserved public IP.
   *
   * @throws InvalidInputException if a name or ID is malformed, unknown or ambiguous
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  String resolvePublicIpId(String resource, String nameOrId)
      throws InvalidInputException, IOException;

  /**
   * Proposes the secondary private IP that carries a reserved public IP from node to node on Oracle
   * Cloud.
   *
   * @return the private IP, or empty if the nodes are not all in one subnet or the subnet is full
   * @throws InvalidInputException if the lookup is offline, so that the user must name the IP
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  Optional<String> proposeCarrierIp(String publicIpId) throws InvalidInputException, IOException;

  /**
   * Returns the IDs of the route tables that a route resource changes. The list is never empty.
   *
   * @throws InvalidInputException if a name or ID is malformed, unknown or ambiguous
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<String> resolveRouteTableIds(String resource, List<String> namesOrIds)
      throws InvalidInputException, IOException;

  /**
   * Returns the prefix length of the subnet that contains a private IP.
   *
   * @throws InvalidInputException if the IP cannot move between the nodes, or the lookup is offline
   */
  int subnetPrefixLength(String ip) throws InvalidInputException;

  /**
   * Checks the finished spec against the resources in the cloud account.
   *
   * @return the warnings that the user should read before the first failover
   * @throws InvalidInputException if an address can never move between the nodes, or if a resource
   *     belongs to another installation
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<String> checkSpec(ClusterSpec spec) throws InvalidInputException, IOException;

  /**
   * Returns the IDs of the route tables that need a DynamoDB endpoint, so that all nodes can reach
   * the state store.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<String> routeTablesNeedingEndpoint(ClusterSpec spec) throws IOException;

  /**
   * Returns the Terraform variables whose values could be looked up, keyed by name. The value of a
   * list variable is a comma-separated string.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  Map<String, String> terraformVariables(ClusterSpec spec) throws IOException;
}
