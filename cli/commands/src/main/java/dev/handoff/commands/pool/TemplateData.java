package dev.handoff.commands.pool;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.core.util.SdkAutoConstructList;
import software.amazon.awssdk.services.ec2.model.LaunchTemplateInstanceNetworkInterfaceSpecificationRequest;
import software.amazon.awssdk.services.ec2.model.LaunchTemplateTagSpecificationRequest;
import software.amazon.awssdk.services.ec2.model.RequestLaunchTemplateData;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.ResponseLaunchTemplateData;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.utils.builder.Buildable;

/**
 * The content of one version of a launch template, with methods that add or remove the settings
 * that a pool member needs. If the user has to edit the template first, the methods throw an {@link
 * IOException} that explains how.
 */
record TemplateData(RequestLaunchTemplateData data) {

  /**
   * Converts template data from EC2's response type to its request type. The two types have the
   * same member names, so the fields are copied by name.
   */
  static TemplateData of(ResponseLaunchTemplateData described) {
    return new TemplateData(
        (RequestLaunchTemplateData)
            copyFieldsByName(described, RequestLaunchTemplateData.builder()));
  }

  private static Object copyFieldsByName(SdkPojo from, SdkPojo builder) {
    for (SdkField<?> target : builder.sdkFields()) {
      for (SdkField<?> source : from.sdkFields()) {
        Object value = source.getValueOrDefault(from);
        if (source.memberName().equals(target.memberName())
            && value != null
            && !(value instanceof SdkAutoConstructList)) {
          target.set(builder, convertToFieldType(value, target));
        }
      }
    }
    return ((Buildable) builder).build();
  }

  private static Object convertToFieldType(Object value, SdkField<?> target) {
    return switch (value) {
      case SdkPojo nested -> copyFieldsByName(nested, target.constructor().get());
      case List<?> list ->
          list.stream()
              .map(item ->
                  convertToFieldType(item, target.getTrait(ListTrait.class).memberFieldInfo()))
              .toList();
      default -> value;
    };
  }

  UserData userData() throws IOException {
    return UserData.decode(data.userData());
  }

  /**
   * Returns a copy with all the settings that a pool member needs. Settings that are already
   * correct stay unchanged. An outdated beacon script that Handoff added is replaced, and so is a
   * different value of the interfaces' tag {@code handoff}.
   *
   * @param defaultGroup the default security group of the VPC. It is added explicitly if the peer
   *     link's group would be the only one, because EC2 assigns the default only if the template
   *     lists no group
   */
  TemplateData withMemberSettings(MemberNeeds needs, String defaultGroup) throws IOException {
    var builder = data.toBuilder();
    UserData userData = userData().withBeaconScript(needs.userData());
    if (!userData.equals(userData())) {
      if (userData.withoutAddedScript().containsNodeSetupScript()) {
        throw new IOException(
            "its user data has an older script for the beacon. Replace that with the 'user_data' of: terraform output -json launch_template");
      }
      builder.userData(userData.encode());
    }
    String profile = instanceProfileName();
    if (profile == null) {
      builder.iamInstanceProfile(p -> p.name(needs.profiles().getFirst()));
    } else if (!needs.profiles().contains(profile)) {
      throw new IOException(
          "its instance profile %s does not have a node's permissions yet. Run 'terraform apply' first."
              .formatted(profile));
    }
    if (!interfaceTags().contains(installationTag(needs))) {
      builder.tagSpecifications(tagSpecificationsIncluding(installationTag(needs)));
    }
    String peerLinkGroup = needs.securityGroup();
    if (peerLinkGroup != null) {
      if (!data.securityGroups().isEmpty()) {
        throw new IOException(
            "it has its security groups by name. Give them by ID, so that the group of the peer link can be added.");
      }
      changeSecurityGroups(
          builder,
          groups ->
              Stream.concat(
                      (groups.isEmpty() ? List.of(defaultGroup) : groups).stream(),
                      Stream.of(peerLinkGroup))
                  .distinct()
                  .toList());
    }
    return new TemplateData(builder.build());
  }

  /** Returns a copy without the settings that belong to the Handoff installation. */
  TemplateData withoutMemberSettings(MemberNeeds needs) throws IOException {
    var builder = data.toBuilder();
    UserData userPart = userData().withoutAddedScript();
    if (userPart.containsNodeSetupScript()) {
      throw new IOException(
          "its user data has the beacon's script, which this command did not add. Take out what you added for Handoff, and run this again.");
    }
    if (!userPart.equals(userData())) {
      builder.userData(userPart.encode());
    }
    if (needs.profiles().getFirst().equals(instanceProfileName())) {
      builder.iamInstanceProfile(RequestLaunchTemplateData.builder().build().iamInstanceProfile());
    }
    if (interfaceTags().contains(installationTag(needs))) {
      builder.tagSpecifications(
          buildTagSpecifications(
              interfaceTags().stream().filter(t -> !t.equals(installationTag(needs))).toList()));
    }
    changeSecurityGroups(
        builder,
        groups -> groups.stream().filter(id -> !id.equals(needs.securityGroup())).toList());
    return new TemplateData(builder.build());
  }

  private @Nullable String instanceProfileName() {
    var profile = data.iamInstanceProfile();
    return profile == null
        ? null
        : Stream.of(profile.name(), profile.arn())
            .filter(text -> text != null && !text.isEmpty())
            .map(text -> text.substring(text.lastIndexOf('/') + 1))
            .findFirst()
            .orElse(null);
  }

  private static Tag installationTag(MemberNeeds needs) {
    return Tag.builder().key("handoff").value(needs.installation()).build();
  }

  private List<Tag> interfaceTags() {
    return data.tagSpecifications().stream()
        .filter(tags -> tags.resourceType() == ResourceType.NETWORK_INTERFACE)
        .flatMap(tags -> tags.tags().stream())
        .toList();
  }

  private List<LaunchTemplateTagSpecificationRequest> tagSpecificationsIncluding(Tag interfaceTag) {
    return buildTagSpecifications(
        Stream.concat(
                interfaceTags().stream().filter(other -> !other.key().equals(interfaceTag.key())),
                Stream.of(interfaceTag))
            .toList());
  }

  private List<LaunchTemplateTagSpecificationRequest> buildTagSpecifications(
      List<Tag> interfaceTags) {
    var all = new ArrayList<>(data.tagSpecifications());
    all.removeIf(tags -> tags.resourceType() == ResourceType.NETWORK_INTERFACE);
    if (!interfaceTags.isEmpty()) {
      all.add(
          LaunchTemplateTagSpecificationRequest.builder()
              .resourceType(ResourceType.NETWORK_INTERFACE)
              .tags(interfaceTags)
              .build());
    }
    return all.isEmpty() ? RequestLaunchTemplateData.builder().build().tagSpecifications() : all;
  }

  /**
   * Applies a change to the template's security groups. If the template lists network interfaces,
   * the primary interface's groups are changed, because EC2 then refuses security groups at the
   * instance level.
   */
  private void changeSecurityGroups(
      RequestLaunchTemplateData.Builder builder, UnaryOperator<List<String>> change) {
    if (data.networkInterfaces().isEmpty()) {
      List<String> groups = change.apply(data.securityGroupIds());
      if (!groups.equals(data.securityGroupIds())) {
        builder.securityGroupIds(groups);
      }
      return;
    }
    builder.networkInterfaces(
        data.networkInterfaces().stream()
            .map(eni ->
                isPrimary(eni) && !change.apply(eni.groups()).equals(eni.groups())
                    ? eni.toBuilder().groups(change.apply(eni.groups())).build()
                    : eni)
            .toList());
  }

  private static boolean isPrimary(LaunchTemplateInstanceNetworkInterfaceSpecificationRequest eni) {
    return Objects.requireNonNullElse(eni.deviceIndex(), 0) == 0;
  }
}
