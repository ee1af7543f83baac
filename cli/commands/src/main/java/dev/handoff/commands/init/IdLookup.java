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

  /** Marks an unknown ID. {@code handoff validate} and {@code handoff apply} look for it. */
  String PLACEHOLDER = "FILL-IN";

  /** Returns the instances to choose from, as lines to append to a question. */
  String instanceChoices();

  /** Returns the names of the Auto Scaling groups that have instances. */
  default Set<String> poolChoices() {
    return Set.of();
  }

  /**
   * Takes the current instances of one of {@link #poolChoices} as the nodes, for the other lookups.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  default void selectPool(String autoScalingGroup) throws IOException {}

  /**
   * Returns the architectures of a pool's current instances, as {@code uname -m} prints them.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  default Set<String> memberArchitectures(PoolSpec pool) throws IOException {
    return Set.of();
  }

  /**
   * Finds a node. Call this for all nodes before the other lookups.
   *
   * @param instance the name or ID of its instance; empty if it has the name of the node
   * @throws InvalidInputException if a name or ID is malformed, unknown or ambiguous
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  NodeSpec resolveNode(String name, String instance) throws InvalidInputException, IOException;

  /** Returns the primary private IP of a node that was found. */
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
   * Proposes the secondary private IP on which a reserved public IP moves.
   *
   * @return empty if the nodes share no subnet
   * @throws InvalidInputException if the lookup is offline, so that the user must name the IP
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  Optional<String> proposeCarrierIp(String publicIpId) throws InvalidInputException, IOException;

  /**
   * Returns the IDs of the tables for a route, at least one.
   *
   * @throws InvalidInputException if a name or ID is malformed, unknown or ambiguous
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<String> resolveRouteTableIds(String resource, List<String> namesOrIds)
      throws InvalidInputException, IOException;

  /**
   * Returns the prefix length for a private IP.
   *
   * @throws InvalidInputException if the IP cannot move between the nodes, or the lookup is offline
   */
  int subnetPrefixLength(String ip) throws InvalidInputException;

  /**
   * Compares the finished spec with the account.
   *
   * @return what the user should change or know before the first failover
   * @throws InvalidInputException if an address can never move between the nodes, or if a resource
   *     belongs to another installation
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<String> checkSpec(ClusterSpec spec) throws InvalidInputException, IOException;

  /**
   * Returns the route tables that need an endpoint, so that all nodes reach the store.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<String> routeTablesNeedingEndpoint(ClusterSpec spec) throws IOException;

  /**
   * Returns the values of Terraform variables that were found. Commas separate a list.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  Map<String, String> terraformVariables(ClusterSpec spec) throws IOException;
}
