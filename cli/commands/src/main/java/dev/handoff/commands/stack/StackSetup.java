package dev.handoff.commands.stack;

import dev.handoff.aws.dynamodb.DynamoDbClusterStore;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.commands.installation.DeployedStack;
import dev.handoff.commands.installation.NoDeploymentException;
import dev.handoff.commands.pool.SecurityGroups;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.events.spec.ClusterSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.cloudformation.CloudFormationClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.TagDescription;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.PolicyRole;
import software.amazon.awssdk.services.iam.model.Role;

/**
 * Performs the setup steps that the CloudFormation stack cannot perform, because the stack does not
 * own the instances and addresses. Every step is idempotent, and none restarts an instance. The
 * suppliers create clients, which are closed after each use.
 */
public record StackSetup(
    Region region,
    Ec2Client ec2,
    Supplier<CloudFormationClient> stacks,
    Supplier<IamClient> iam,
    Supplier<DynamoDbClient> store) {

  /**
   * The name of the stack output that holds the ID of the peer link's security group. A stack
   * without a VPC lacks this output.
   */
  public static final String LINK_GROUP_OUTPUT = "LinkSecurityGroup";

  private static final String NODE_POLICY_OUTPUT = "NodePolicyArn";

  /**
   * Matches the IDs of the resource types that a spec can name: instances, network interfaces,
   * Elastic IPs and route tables. It keeps the stack's own resources, which also have the tag
   * {@code handoff}, from being untagged.
   */
  private static final String SPEC_RESOURCE_ID_REGEX = "(i|eni|eipalloc|rtb)-.*";

  /**
   * Reads a stack from CloudFormation.
   *
   * @throws IOException if the stack is not deployed, or CloudFormation denies the lookup
   */
  public DeployedStack readStack(String name) throws IOException {
    try (CloudFormationClient client = stacks.get()) {
      return DeployedStack.read(client, region, name);
    } catch (NoDeploymentException e) {
      throw new IOException(
          e.getMessage() + "\nThis command needs a stack that 'sam deploy' has created.", e);
    }
  }

  /**
   * Adds the tag {@code handoff} to resources, which allows the controller to change them. Also
   * turns on deletion protection for the DynamoDB tables.
   *
   * @throws IOException if AWS denies a call or does not answer
   */
  public void tagResourcesAndProtectTables(DeployedStack stack, Collection<String> resourceIds)
      throws IOException {
    callAws(() -> {
      ec2.createTags(r -> r.resources(resourceIds).tags(installationTag(stack)));
      setDeletionProtection(stack, true);
    });
  }

  /**
   * Removes the installation's tag from all Elastic IPs, route tables, network interfaces and
   * instances, except those with the given IDs.
   *
   * @throws IOException if EC2 denies a call or does not answer
   */
  public void untagAllBut(DeployedStack stack, Set<String> resourceIds) throws IOException {
    callAws(() ->
        removeInstallationTag(
            stack, id -> id.matches(SPEC_RESOURCE_ID_REGEX) && !resourceIds.contains(id)));
  }

  /**
   * Returns the specs of the installation's clusters.
   *
   * @throws IOException if a cluster's record cannot be read
   */
  public List<ClusterSpec> readAppliedSpecs(DeployedStack stack) throws IOException {
    List<ClusterSpec> specs = new ArrayList<>();
    try (DynamoDbClient client = store.get()) {
      ClusterStore records = new DynamoDbClusterStore(client, new Tables(stack.installationName()));
      for (String cluster : records.clusters()) {
        switch (records.read(cluster)) {
          case Reading.Found found -> specs.add(found.record().spec());
          case Reading.Absent _ -> {}
          case Reading.Unreadable unreadable -> throw new IOException(unreadable.detail());
        }
      }
    } catch (CloudUnavailableException e) {
      throw new IOException(e.getMessage(), e);
    }
    return specs;
  }

  /**
   * Adds the peer link's security group to a network interface.
   *
   * @throws IOException if EC2 denies a call or does not answer
   */
  public void addLinkSecurityGroup(DeployedStack stack, String networkInterface)
      throws IOException {
    callAws(() ->
        new SecurityGroups(ec2, networkInterface)
            .add(stack.outputs().getOrDefault(LINK_GROUP_OUTPUT, "")));
  }

  /**
   * Attaches the nodes' IAM policy to an instance's existing role.
   *
   * @return the role's name, or an empty list if the role already had the policy or the instance
   *     has no role
   * @throws IOException if AWS denies a call or does not answer
   */
  public List<String> attachNodePolicy(DeployedStack stack, String instance) throws IOException {
    try (IamClient client = iam.get()) {
      List<String> rolesWithPolicy = listRolesWithNodePolicy(client, stack);
      List<String> rolesWithoutPolicy =
          findInstanceProfileName(instance)
              .flatMap(name ->
                  client
                      .getInstanceProfile(r -> r.instanceProfileName(name))
                      .instanceProfile()
                      .roles()
                      .stream())
              .map(Role::roleName)
              .filter(role -> !rolesWithPolicy.contains(role))
              .toList();
      rolesWithoutPolicy.forEach(role ->
          client.attachRolePolicy(
              r -> r.roleName(role).policyArn(stack.outputs().get(NODE_POLICY_OUTPUT))));
      return rolesWithoutPolicy;
    } catch (SdkException | UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private Stream<String> findInstanceProfileName(String instance) {
    return ec2.describeInstances(r -> r.instanceIds(instance)).reservations().stream()
        .flatMap(reservation -> reservation.instances().stream())
        .flatMap(found -> Stream.ofNullable(found.iamInstanceProfile()))
        .map(profile -> profile.arn().replaceFirst(".*/", ""));
  }

  /**
   * Removes the installation's tag and the peer link's security group from one node. The node's IAM
   * role keeps the nodes' policy, because other nodes may share the role.
   *
   * @param resourceIds the IDs of the node's instance and network interfaces
   * @throws IOException if EC2 denies a call or does not answer
   */
  public void releaseNode(DeployedStack stack, Set<String> resourceIds) throws IOException {
    callAws(() -> removeTagAndLinkSecurityGroup(stack, resourceIds::contains));
  }

  /**
   * Undoes all setup steps, so that CloudFormation can delete the stack. The affected resources are
   * looked up in AWS, so they include resources that only an earlier version of the spec named.
   *
   * @throws IOException if AWS denies a call or does not answer
   */
  public void releaseAll(DeployedStack stack) throws IOException {
    callAws(() -> {
      removeTagAndLinkSecurityGroup(stack, id -> id.matches(SPEC_RESOURCE_ID_REGEX));
      try (IamClient client = iam.get()) {
        listRolesWithNodePolicy(client, stack).stream()
            .filter(role -> !role.equals(stack.installationName() + "-node"))
            .forEach(role ->
                client.detachRolePolicy(
                    r -> r.roleName(role).policyArn(stack.outputs().get(NODE_POLICY_OUTPUT))));
      }
      setDeletionProtection(stack, false);
    });
  }

  private void removeInstallationTag(DeployedStack stack, Predicate<String> idFilter) {
    List<Filter> tagFilters =
        List.of(
            buildEc2Filter("key", "handoff"), buildEc2Filter("value", stack.installationName()));
    List<String> tagged =
        ec2.describeTagsPaginator(r -> r.filters(tagFilters)).tags().stream()
            .map(TagDescription::resourceId)
            .filter(idFilter)
            .toList();
    if (!tagged.isEmpty()) {
      ec2.deleteTags(r -> r.resources(tagged).tags(installationTag(stack)));
    }
  }

  private void removeTagAndLinkSecurityGroup(DeployedStack stack, Predicate<String> idFilter) {
    removeInstallationTag(stack, idFilter);
    String link = stack.outputs().get(LINK_GROUP_OUTPUT);
    if (link != null) {
      ec2
          .describeNetworkInterfacesPaginator(r -> r.filters(buildEc2Filter("group-id", link)))
          .networkInterfaces()
          .stream()
          .map(NetworkInterface::networkInterfaceId)
          .filter(idFilter)
          .toList()
          .forEach(id -> new SecurityGroups(ec2, id).remove(link));
    }
  }

  private static List<String> listRolesWithNodePolicy(IamClient client, DeployedStack stack) {
    return client
        .listEntitiesForPolicyPaginator(r -> r.policyArn(stack.outputs().get(NODE_POLICY_OUTPUT)))
        .policyRoles()
        .stream()
        .map(PolicyRole::roleName)
        .toList();
  }

  /**
   * Turns deletion protection on or off for both tables. A table that already has the requested
   * setting is skipped, because DynamoDB limits how often the setting may change.
   */
  private void setDeletionProtection(DeployedStack stack, boolean enabled) {
    Tables tables = new Tables(stack.installationName());
    try (DynamoDbClient client = store.get()) {
      for (String table : List.of(tables.nodes(), tables.clusters())) {
        Boolean currentSetting =
            client.describeTable(r -> r.tableName(table)).table().deletionProtectionEnabled();
        if (Boolean.TRUE.equals(currentSetting) != enabled) {
          client.updateTable(r -> r.tableName(table).deletionProtectionEnabled(enabled));
        }
      }
    }
  }

  private static Tag installationTag(DeployedStack stack) {
    return Tag.builder().key("handoff").value(stack.installationName()).build();
  }

  private static Filter buildEc2Filter(String name, String value) {
    return Filter.builder().name(name).values(value).build();
  }

  private static void callAws(Runnable calls) throws IOException {
    try {
      calls.run();
    } catch (SdkException | UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
