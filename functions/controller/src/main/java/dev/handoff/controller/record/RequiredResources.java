package dev.handoff.controller.record;

import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.TargetRoles;
import java.util.List;
import java.util.Optional;

/** Determines which resources must be up for a group to count as serving clients. */
public final class RequiredResources {
  private RequiredResources() {}

  /**
   * Returns the resources that must be up for a group to count as serving. These are the resources
   * that the spec starts and that are not {@linkplain GroupSpec#isOptional optional}, or all
   * resources if the spec stops the group. A group whose services are all stopped counts as
   * stopped, even if its addresses are assigned.
   */
  public static List<Resource> of(GroupSpec group) {
    if (isStoppedBySpec(group)) {
      return group.resources();
    }
    List<Resource> started = TargetRoles.startedResources(group);
    List<Resource> needed = group.resourcesNeededByClients();
    return needed.size() < started.size() ? needed : started;
  }

  /**
   * Returns whether a {@code target-role} stops some of the group's resources, while the others are
   * meant to serve.
   */
  public static boolean isPartlyStoppedBySpec(GroupSpec group) {
    return !isStoppedBySpec(group)
        && TargetRoles.startedResources(group).size() < group.resources().size();
  }

  /** Returns whether the group still counts as serving while these resources are stopped. */
  public static boolean servesWithout(GroupSpec group, List<String> stopped) {
    return of(group).stream().map(Resource::name).noneMatch(stopped::contains);
  }

  /** Returns whether all of these resources are optional. This is also true of an empty list. */
  public static boolean areOptional(GroupSpec group, List<String> resources) {
    return resources.stream().allMatch(group::isOptional);
  }

  /**
   * Returns whether a heartbeat reports that the node has started the group. The node's optional
   * services may still be starting or failing.
   */
  public static boolean areReportedStarted(GroupSpec group, Beat beat) {
    Progress progress = beat.group(group.name()).map(GroupReport::progress).orElse(null);
    if (progress != Progress.STARTING && progress != Progress.RETRYING) {
      return progress == Progress.ACTIVE;
    }
    List<Resource> required = of(group);
    return required.size() < TargetRoles.startedResources(group).size()
        && group.withResources(required).services().stream()
            .map(service -> beat.resource(service.name()).map(ResourceReport::state))
            .allMatch(Optional.of(ResourceReport.State.RUNNING)::equals);
  }

  /**
   * Returns whether all of these resources are stopped on purpose, by a {@code target-role} in the
   * spec.
   */
  public static boolean areStoppedBySpec(GroupSpec group, List<String> stopped) {
    return TargetRoles.startedResources(group).stream()
        .map(Resource::name)
        .noneMatch(stopped::contains);
  }

  /**
   * Returns the inactive resources that keep running anyway, because they are services with {@code
   * runs: everywhere}.
   */
  public static List<String> leftRunning(GroupSpec group, List<String> inactive) {
    return TargetRoles.startedResources(group).stream()
        .filter(r -> r instanceof Service service && service.runs() == Service.Runs.EVERYWHERE)
        .map(Resource::name)
        .filter(inactive::contains)
        .toList();
  }

  public static boolean isStoppedBySpec(GroupSpec group) {
    return TargetRoles.isStopped(group);
  }
}
