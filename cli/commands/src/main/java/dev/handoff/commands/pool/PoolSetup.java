package dev.handoff.commands.pool;

import dev.handoff.aws.dynamodb.DynamoDbClusterStore;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.aws.ec2.Ec2Pools;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.Pools.Hook;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.autoscaling.model.LifecycleHook;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.ArchitectureValues;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * Configures the instances, launch template and lifecycle hooks of an Auto Scaling group for
 * Handoff. Terraform cannot do this, because it does not manage the group. Every change is
 * idempotent, and none replaces or restarts an instance. An {@link IOException} has a message for
 * the user.
 *
 * @param scalingClients creates a client of Auto Scaling, which is closed after each use
 * @param dynamoDbClients creates a client of DynamoDB, which is closed after each use
 */
public record PoolSetup(
    Ec2Client ec2,
    Supplier<AutoScalingClient> scalingClients,
    Supplier<DynamoDbClient> dynamoDbClients) {

  /**
   * A running instance of a pool.
   *
   * @param address the instance's primary private IP
   * @param architecture the instance's architecture, as {@code uname -m} prints it
   */
  public record Member(NodeSpec node, String address, String architecture) {}

  private interface Call<T> {
    T run() throws IOException;
  }

  /**
   * Returns the running instances of a pool, the oldest first.
   *
   * @throws IOException if EC2 denies the lookup or does not answer
   */
  public List<Member> listRunningMembers(PoolSpec pool) throws IOException {
    List<Filter> running =
        List.of(
            ec2Filter("tag:" + Ec2Pools.GROUP_TAG, pool.autoScalingGroup()),
            ec2Filter("instance-state-name", "running"));
    return callAws(() ->
        ec2.describeInstancesPaginator(r -> r.filters(running)).reservations().stream()
            .flatMap(reservation -> reservation.instances().stream())
            .sorted(Comparator.comparing(Instance::launchTime))
            .flatMap(instance -> toMember(pool, instance).stream())
            .toList());
  }

  private static Optional<Member> toMember(PoolSpec pool, Instance instance) {
    return instance.networkInterfaces().stream()
        .filter(Ec2Pools::isPrimary)
        .findFirst()
        .map(eni ->
            new Member(
                pool.createMember(
                    instance.instanceId(),
                    eni.networkInterfaceId(),
                    instance.placement().availabilityZone()),
                instance.privateIpAddress(),
                instance.architecture() == ArchitectureValues.ARM64 ? "aarch64" : "x86_64"));
  }

  /**
   * Gives a running member the tags and the security group that new members are launched with.
   *
   * @throws IOException if EC2 denies a call or does not answer
   */
  public void enrollMember(NodeSpec member, MemberNeeds needs) throws IOException {
    callAws(() -> {
      Optional.ofNullable(needs.securityGroup()).ifPresent(securityGroupsOf(member)::add);
      return ec2.createTags(
          r -> r.resources(member.name(), member.networkInterface()).tags(installationTag(needs)));
    });
  }

  /**
   * Removes the tags and the security group from a member, whether the member got them at launch or
   * later.
   *
   * @throws IOException if EC2 denies a call or does not answer
   */
  public void unenrollMember(NodeSpec member, MemberNeeds needs) throws IOException {
    callAws(() -> {
      Optional.ofNullable(needs.securityGroup()).ifPresent(securityGroupsOf(member)::remove);
      return ec2.deleteTags(
          r -> r.resources(member.name(), member.networkInterface()).tags(installationTag(needs)));
    });
  }

  private SecurityGroups securityGroupsOf(NodeSpec member) {
    return new SecurityGroups(ec2, Objects.requireNonNull(member.networkInterface()));
  }

  /**
   * Returns whether the pool is in the live spec of a cluster that is not being destroyed. If so,
   * the controller completes the pool's lifecycle hooks. Pools are compared by their Auto Scaling
   * group, because the local file may give the same group another name.
   *
   * @throws IOException if the cluster's record cannot be read
   */
  public boolean isPoolInLiveSpec(String cluster, PoolSpec pool, MemberNeeds needs)
      throws IOException {
    try (DynamoDbClient client = dynamoDbClients.get()) {
      return switch (new DynamoDbClusterStore(client, new Tables(needs.installation()))
          .read(cluster)) {
        case Reading.Found found ->
            found.record().deletion() == null
                && found.record().spec().pools().stream()
                    .anyMatch(live -> live.autoScalingGroup().equals(pool.autoScalingGroup()));
        case Reading.Absent _ -> false;
        case Reading.Unreadable unreadable ->
            throw new IOException("cannot read cluster " + cluster + ": " + unreadable.detail());
      };
    }
  }

  /**
   * Changes the launch template so that new instances become nodes, and then adds the lifecycle
   * hooks.
   *
   * @param report gets a line for the user about each step
   * @throws InvalidInputException if the user has to change the launch template first
   * @throws IOException if the Auto Scaling group does not exist, or AWS denies a call or does not
   *     answer
   */
  public void prepareLaunches(PoolSpec pool, MemberNeeds needs, Consumer<String> report)
      throws InvalidInputException, IOException {
    try (AutoScalingClient client = scalingClients.get()) {
      AutoScalingGroup group =
          findGroup(client, pool)
              .orElseThrow(() ->
                  new IOException(
                      "there is no such Auto Scaling group. Check the account, the region and cluster.yaml."));
      LaunchTemplate template =
          callAws(() -> LaunchTemplate.findForGroup(ec2, client, group))
              .orElseThrow(() ->
                  new InvalidInputException(
                      pool.autoScalingGroup()
                          + " has a launch configuration. Give it a launch template first; EC2's console can copy one to the other."));
      String defaultSecurityGroup = callAws(() -> defaultSecurityGroup(group));
      Call<TemplateData> prepared =
          () -> template.content().withMemberSettings(needs, defaultSecurityGroup);
      report.accept(editTemplate(template, prepared, true, "installs the beacon"));
      if (template
          .content()
          .userData()
          .withoutAddedScript()
          .content()
          .contains("associate-address")) {
        report.accept(
            "warning: your user data runs 'associate-address'. If that is for the shared address, remove it, or each new member takes the address before it can serve.");
      }
      for (Hook hook : Hook.values()) {
        callAws(() -> client.putLifecycleHook(Ec2Pools.buildPutHookRequest(pool, hook)));
      }
      report.accept("the hooks handoff-launch and handoff-terminate are in place");
    }
  }

  /**
   * Undoes {@link #prepareLaunches}, so that the Auto Scaling group no longer depends on the
   * Handoff installation. A group that no longer exists is skipped.
   *
   * @throws InvalidInputException if the launch template cannot be changed safely
   * @throws IOException if AWS denies a call or does not answer
   */
  public void restoreLaunches(PoolSpec pool, MemberNeeds needs, Consumer<String> report)
      throws InvalidInputException, IOException {
    try (AutoScalingClient client = scalingClients.get()) {
      String name = pool.autoScalingGroup();
      AutoScalingGroup group = findGroup(client, pool).orElse(null);
      if (group == null) {
        report.accept(
            "skipped, because this Auto Scaling group no longer exists. If you keep its launch template, return to a version that does not install the beacon.");
        return;
      }
      List<String> hooks =
          callAws(() -> client.describeLifecycleHooks(r -> r.autoScalingGroupName(name)))
              .lifecycleHooks()
              .stream()
              .map(LifecycleHook::lifecycleHookName)
              .toList();
      for (Hook hook : Hook.values()) {
        if (hooks.contains(Ec2Pools.hookName(hook))) {
          callAws(() ->
              client.deleteLifecycleHook(
                  r -> r.autoScalingGroupName(name).lifecycleHookName(Ec2Pools.hookName(hook))));
        }
      }
      LaunchTemplate template =
          callAws(() -> LaunchTemplate.findForGroup(ec2, client, group)).orElse(null);
      if (template != null) {
        Call<TemplateData> restored = () -> template.content().withoutMemberSettings(needs);
        report.accept(editTemplate(template, restored, false, "needs nothing of Handoff"));
      }
    }
  }

  /**
   * Publishes the edited template as a new version, unless the edit changes nothing.
   *
   * @param onlyAdds whether the edit removes no setting; see {@link LaunchTemplate#publishVersion}
   * @param effect what the edited template does, such as "installs the beacon"
   * @return a line for the user
   */
  private static String editTemplate(
      LaunchTemplate template, Call<TemplateData> edit, boolean onlyAdds, String effect)
      throws InvalidInputException, IOException {
    TemplateData next;
    try {
      next = edit.run();
    } catch (IOException e) {
      throw cannotChangeException(template, String.valueOf(e.getMessage()));
    }
    long version = template.currentVersion().versionNumber();
    if (!next.equals(template.content())) {
      Optional<String> objection = callAws(template::findReasonNotToPublish);
      if (objection.isPresent()) {
        throw cannotChangeException(template, objection.get());
      }
      String description =
          "Version %d, changed by 'handoff enroll': it %s.".formatted(version, effect);
      version = callAws(() -> template.publishVersion(next, description, onlyAdds));
    }
    return "new members get version %d of the launch template %s, which %s"
        .formatted(version, template.name(), effect);
  }

  private static InvalidInputException cannotChangeException(
      LaunchTemplate template, String reason) {
    return new InvalidInputException(
        "cannot change the launch template %s: %s".formatted(template.name(), reason));
  }

  private static Optional<AutoScalingGroup> findGroup(AutoScalingClient client, PoolSpec pool)
      throws IOException {
    String name = pool.autoScalingGroup();
    return callAws(() -> client.describeAutoScalingGroups(r -> r.autoScalingGroupNames(name)))
        .autoScalingGroups()
        .stream()
        .findFirst();
  }

  /** Returns the ID of the default security group of the VPC that the instances start in. */
  private String defaultSecurityGroup(AutoScalingGroup group) {
    String subnet = Objects.requireNonNullElse(group.vpcZoneIdentifier(), "").split(",", -1)[0];
    // If the Auto Scaling group lists no subnets, use the default VPC, because a group that lists
    // only zones launches its instances there.
    String vpc =
        subnet.isEmpty()
            ? ec2.describeVpcs(r -> r.filters(ec2Filter("is-default", "true")))
                .vpcs()
                .getFirst()
                .vpcId()
            : ec2.describeSubnets(r -> r.subnetIds(subnet)).subnets().getFirst().vpcId();
    return ec2.describeSecurityGroups(
            r -> r.filters(ec2Filter("vpc-id", vpc), ec2Filter("group-name", "default")))
        .securityGroups()
        .getFirst()
        .groupId();
  }

  private static Tag installationTag(MemberNeeds needs) {
    return Tag.builder().key("handoff").value(needs.installation()).build();
  }

  private static Filter ec2Filter(String name, String value) {
    return Filter.builder().name(name).values(value).build();
  }

  /** Runs calls of the SDK, and turns their unchecked exceptions into an {@link IOException}. */
  private static <T> T callAws(Call<T> call) throws IOException {
    try {
      return call.run();
    } catch (SdkException | UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
