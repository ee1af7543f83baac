package dev.handoff.commands.pool;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.autoscaling.model.LaunchTemplateSpecification;
import software.amazon.awssdk.services.autoscaling.model.MixedInstancesPolicy;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.LaunchTemplateVersion;

/**
 * The version of a launch template that an Auto Scaling group launches. Changing the template
 * creates a new version, and does not replace any instance. The methods propagate the SDK's
 * exceptions.
 *
 * @param versionReference how the group refers to the version: by number, as {@code $Latest} or as
 *     {@code $Default}
 */
record LaunchTemplate(
    Ec2Client ec2,
    AutoScalingClient scaling,
    AutoScalingGroup group,
    String versionReference,
    LaunchTemplateVersion currentVersion) {

  private static final String DEFAULT = "$Default";
  private static final String LATEST = "$Latest";

  /**
   * Returns the template version that the Auto Scaling group launches, or empty if the group has a
   * launch configuration instead.
   */
  static Optional<LaunchTemplate> findForGroup(
      Ec2Client ec2, AutoScalingClient scaling, AutoScalingGroup group) {
    return findTemplateSpecification(group)
        .map(specification ->
            new LaunchTemplate(
                ec2,
                scaling,
                group,
                versionOrDefault(specification),
                ec2.describeLaunchTemplateVersions(r ->
                        r.launchTemplateId(specification.launchTemplateId())
                            .versions(versionOrDefault(specification)))
                    .launchTemplateVersions()
                    .getFirst()));
  }

  private static Optional<LaunchTemplateSpecification> findTemplateSpecification(
      AutoScalingGroup group) {
    return Optional.ofNullable(group.mixedInstancesPolicy())
        .map(policy -> policy.launchTemplate().launchTemplateSpecification())
        .or(() -> Optional.ofNullable(group.launchTemplate()));
  }

  private static String versionOrDefault(LaunchTemplateSpecification specification) {
    return requireNonNullElse(specification.version(), DEFAULT);
  }

  String name() {
    return currentVersion.launchTemplateName();
  }

  TemplateData content() {
    return TemplateData.of(currentVersion.launchTemplateData());
  }

  /**
   * Returns why it is unsafe to publish a new template version, or empty if it is safe. It is
   * unsafe if another Auto Scaling group would launch the version too, or if this group would not
   * use it for all instance types.
   */
  Optional<String> findReasonNotToPublish() {
    MixedInstancesPolicy mixed = group.mixedInstancesPolicy();
    if (mixed != null
        && mixed.launchTemplate().overrides().stream()
            .anyMatch(type -> type.launchTemplateSpecification() != null)) {
      return Optional.of(
          "the group has other launch templates for some instance types. Add the values of 'terraform output -json launch_template' to all of them yourself, and run this again.");
    }
    List<String> affectedReferences =
        versionReference.equals(DEFAULT) ? List.of(LATEST, DEFAULT) : List.of(LATEST);
    for (AutoScalingGroup other :
        scaling.describeAutoScalingGroupsPaginator().autoScalingGroups()) {
      if (!other.autoScalingGroupName().equals(group.autoScalingGroupName())
          && findTemplateSpecification(other)
              .filter(specification ->
                  currentVersion.launchTemplateId().equals(specification.launchTemplateId()))
              .filter(specification -> affectedReferences.contains(versionOrDefault(specification)))
              .isPresent()) {
        return Optional.of(
            "the Auto Scaling group %s would launch a new version too. Let that group name a version by its number first."
                .formatted(other.autoScalingGroupName()));
      }
    }
    return Optional.empty();
  }

  /**
   * Creates a new template version, makes the Auto Scaling group launch it, and returns its number.
   *
   * @param onlyAdds whether the content removes no setting. If so, the new version inherits from
   *     the current version, which preserves settings that this SDK does not know yet
   */
  long publishVersion(TemplateData content, String description, boolean onlyAdds) {
    String id = currentVersion.launchTemplateId();
    long number =
        ec2.createLaunchTemplateVersion(r ->
                r.launchTemplateId(id)
                    .sourceVersion(onlyAdds ? String.valueOf(currentVersion.versionNumber()) : null)
                    .versionDescription(description)
                    .launchTemplateData(content.data()))
            .launchTemplateVersion()
            .versionNumber();
    switch (versionReference) {
      case LATEST -> {}
      case DEFAULT ->
          ec2.modifyLaunchTemplate(
              r -> r.launchTemplateId(id).defaultVersion(String.valueOf(number)));
      default ->
          switchGroupToVersion(
              LaunchTemplateSpecification.builder()
                  .launchTemplateId(id)
                  .version(String.valueOf(number))
                  .build());
    }
    return number;
  }

  private void switchGroupToVersion(LaunchTemplateSpecification version) {
    MixedInstancesPolicy mixed = group.mixedInstancesPolicy();
    scaling.updateAutoScalingGroup(r -> {
      r.autoScalingGroupName(group.autoScalingGroupName());
      if (mixed == null) {
        r.launchTemplate(version);
      } else {
        r.mixedInstancesPolicy(
            mixed.toBuilder()
                .launchTemplate(
                    mixed.launchTemplate().toBuilder().launchTemplateSpecification(version).build())
                .build());
      }
    });
  }
}
