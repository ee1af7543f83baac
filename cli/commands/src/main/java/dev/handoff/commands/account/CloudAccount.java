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
 * One region of an account. Only {@link #attach}, {@link #detach}, {@link #poolSetup} and {@link
 * #stackSetup} change it. A call throws an {@link IOException} with the cloud's message if the
 * cloud denies it or does not answer.
 */
public interface CloudAccount extends AutoCloseable {

  /** Opens an account with the user's credentials. */
  interface Opener {
    /**
     * Opens an account.
     *
     * @param region null for the region of the user's profile
     * @param compartment the OCID of the compartment to read; empty on AWS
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
   * Returns the instances of each Auto Scaling group that has any, by the name of the group.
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
   * Returns the object that completes a CloudFormation stack in this account.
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
   * Returns the Elastic IPs or the reserved public IPs.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<CloudResource> listPublicIps() throws IOException;

  /**
   * Oracle Cloud: returns the secondary private IP that has a public IP in a node's subnet, or else
   * one that is free there.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  default Optional<String> proposeCarrierIp(String publicIpId, PrimaryInterface nodeInterface)
      throws IOException {
    return Optional.empty();
  }

  /**
   * Oracle Cloud: returns a sentence for each node, and for the function, that would not reach the
   * store. Each says what to do.
   */
  default List<String> describeStoreRouteProblems(ClusterSpec spec, String functionSubnet) {
    return List.of();
  }

  /**
   * Oracle Cloud: returns the nodes that accept IMDSv1. The {@link #readNetwork} leaves them out
   * there, because the function and viewers may read no instance.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  default List<NetworkFinding> findImdsV1Nodes(ClusterSpec spec) throws IOException {
    return List.of();
  }

  /**
   * Oracle Cloud: returns the compartments of a spec's VNICs, public IPs and route tables.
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
   * Returns the installation of each of these resources that has the tag {@code handoff}, by ID.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  Map<String, String> readInstallationTags(List<String> resourceIds) throws IOException;

  /** Returns what the cloud shows of the resources that a spec names. */
  CloudNetwork readNetwork(ClusterSpec spec);

  /**
   * Returns the IDs of the route tables that need an endpoint, so that these instances reach the
   * store whichever of them has the spec's addresses.
   *
   * @throws IOException if the cloud denies the lookup or does not answer
   */
  List<String> routeTablesNeedingEndpoint(ClusterSpec spec, List<String> instanceIds)
      throws IOException;

  /**
   * Gives a node what Terraform or a stack cannot add to a machine that it does not manage. It can
   * be repeated.
   *
   * @param attachment on AWS, the name of the instance profile for a node that has none; on Oracle
   *     Cloud, the OCID of the peer link's security group
   * @return what was changed, for the user; empty if nothing was
   * @throws IOException if the cloud denies the change or does not answer
   */
  Optional<String> attach(NodeSpec node, String attachment) throws IOException;

  /**
   * Undoes {@link #attach}, and leaves everything else on the node.
   *
   * @throws IOException if the cloud denies the change or does not answer
   */
  void detach(NodeSpec node, String attachment) throws IOException;

  /** Returns the Terraform variables that identify the account, such as {@code region}. */
  Map<String, String> terraformVariables();

  @Override
  void close();
}
