package dev.handoff.commands.account;

import dev.handoff.commands.pool.PoolSetup;
import dev.handoff.commands.stack.StackSetup;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Access to one region of a cloud account, for the setup commands.
 *
 * <p>All methods are read-only, except {@link #attach}, {@link #detach} and the methods of the
 * objects that {@link #poolSetup} and {@link #stackSetup} return. If the cloud denies a call or
 * does not answer, the method throws an {@link IOException} with the cloud's message.
 */
public interface CloudAccount extends AutoCloseable {

  /** Opens an account with the user's credentials. */
  interface Opener {
    /**
     * Opens one region of the user's account.
     *
     * @param region the region to open, or null for the region of the user's profile
     * @param compartment the OCID of the Oracle Cloud compartment to read, or an empty string on
     *     AWS and if the caller lists no resources
     * @throws InvalidInputException if the region is unknown
     * @throws IOException if there are no credentials
     */
    CloudAccount open(CloudName cloud, @Nullable String region, String compartment)
        throws InvalidInputException, IOException;
  }

  /**
   * Returns the instances that are not terminated.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<CloudResource> listInstances() throws IOException;

  /**
   * Returns the instance IDs of each non-empty Auto Scaling group, keyed by the group's name.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  default Map<String, List<String>> listInstancesByPool() throws IOException {
    return Map.of();
  }

  /**
   * Returns the object that changes this account's Auto Scaling groups.
   *
   * @throws IOException if the account is not on AWS
   */
  default PoolSetup poolSetup() throws IOException {
    throw new IOException("only AWS has pools");
  }

  /**
   * Returns the object that makes the changes that a CloudFormation stack cannot make to existing
   * resources, such as tagging the addresses.
   *
   * @throws IOException if the account is not on AWS
   */
  default StackSetup stackSetup() throws IOException {
    throw new IOException("only AWS has stacks");
  }

  /**
   * Returns the primary network interface of an instance.
   *
   * @throws IOException if the instance or its interface is not found, or the cloud denies the
   *     lookup or does not answer
   */
  PrimaryInterface primaryInterface(String instanceId) throws IOException;

  /**
   * Returns the account's Elastic IPs on AWS, or its reserved public IPs on Oracle Cloud. On Oracle
   * Cloud, only the opened compartment and the compartments of the subnets that {@link
   * #primaryInterface} has read are searched, and a compartment that denies access is skipped.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<CloudResource> listPublicIps() throws IOException;

  /**
   * Proposes a secondary private IP that carries a reserved public IP from node to node on Oracle
   * Cloud. If the public IP is already assigned to a secondary private IP in the node's subnet,
   * that private IP is proposed. Otherwise, a free address of the subnet is proposed.
   *
   * @return the private IP, or empty on AWS or if the subnet is full
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  default Optional<String> proposeCarrierIp(String publicIpId, PrimaryInterface nodeInterface)
      throws IOException {
    return Optional.empty();
  }

  /**
   * Returns a warning for each node, and for the controller function, that could not reach the
   * state store on Oracle Cloud. Each warning includes the fix. On AWS, the list is empty.
   */
  default List<String> describeStoreRouteProblems(ClusterSpec spec, String functionSubnet) {
    return List.of();
  }

  /**
   * Returns a finding for each Oracle Cloud node that accepts IMDSv1, the legacy instance metadata
   * protocol. On AWS, the list is empty, because {@link #readNetwork} includes these findings. On
   * Oracle Cloud, {@link #readNetwork} omits them, because the controller function and read-only
   * users have no permission to read instances.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  default List<NetworkFinding> findImdsV1Nodes(ClusterSpec spec) throws IOException {
    return List.of();
  }

  /**
   * Returns the OCIDs of the Oracle Cloud compartments that contain the spec's VNICs, public IPs
   * and route tables. On AWS, the set is empty.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  default Set<String> networkCompartments(ClusterSpec spec) throws IOException {
    return Set.of();
  }

  /**
   * Returns the route tables of a VPC or VCN.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<CloudResource> listRouteTables(String networkId) throws IOException;

  /**
   * Returns the name of the installation that each resource belongs to, keyed by resource ID. The
   * name is the value of the tag {@code handoff}. Resources without this tag are omitted.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  Map<String, String> readInstallationTags(List<String> resourceIds) throws IOException;

  /**
   * Reads the cloud's current configuration of the network resources that the spec names. A failed
   * read does not throw, but is reported as a finding.
   */
  CloudNetwork readNetwork(ClusterSpec spec);

  /**
   * Returns the IDs of the route tables that need a DynamoDB endpoint, so that the given instances
   * can reach the state store regardless of which instance has the floating IPs.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<String> routeTablesNeedingEndpoint(ClusterSpec spec, List<String> instanceIds)
      throws IOException;

  /**
   * Attaches an instance profile (AWS) or a security group (Oracle Cloud) to a node. Terraform and
   * CloudFormation cannot do this for an instance that they do not manage. The call is idempotent.
   *
   * @param attachment on AWS, the name of the instance profile to attach if the node has no
   *     profile; on Oracle Cloud, the OCID of the peer link's security group
   * @return a description of the change for the user, or empty if nothing was changed
   * @throws IOException if the cloud denies the change or does not answer
   */
  Optional<String> attach(NodeSpec node, String attachment) throws IOException;

  /**
   * Removes the instance profile or security group that {@link #attach} adds. The node keeps any
   * other profile or security group.
   *
   * @throws IOException if the cloud denies the change or does not answer
   */
  void detach(NodeSpec node, String attachment) throws IOException;

  /** Returns the Terraform variables that identify the account, such as {@code region}. */
  Map<String, String> terraformVariables();

  @Override
  void close();
}
