package dev.handoff.controller.record;

import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import java.util.List;

/** Determines which resources must be up for a group to count as serving clients. */
public final class RequiredResources {
  private RequiredResources() {}

  /**
   * Returns the resources that must be up for a group to count as serving. These are the resources
   * that the spec starts, or all resources if the spec stops the group. A group whose services are
   * all stopped counts as stopped, even if its addresses are assigned.
   */
  public static List<Resource> of(GroupSpec group) {
    return isStoppedBySpec(group) ? group.resources() : resourcesStartedBySpec(group);
  }

  /** Returns whether the group still counts as serving while these resources are stopped. */
  public static boolean servesWithout(GroupSpec group, List<String> stopped) {
    return of(group).stream().map(Resource::name).noneMatch(stopped::contains);
  }

  /**
   * Returns whether all of these resources are stopped on purpose, by a {@code target-role} in the
   * spec.
   */
  public static boolean areStoppedBySpec(GroupSpec group, List<String> stopped) {
    return resourcesStartedBySpec(group).stream().map(Resource::name).noneMatch(stopped::contains);
  }

  /**
   * Returns the inactive resources that keep running anyway, because they are services with {@code
   * runs: everywhere}.
   */
  public static List<String> leftRunning(GroupSpec group, List<String> inactive) {
    return resourcesStartedBySpec(group).stream()
        .filter(r -> r instanceof Service service && service.runs() == Service.Runs.EVERYWHERE)
        .map(Resource::name)
        .filter(inactive::contains)
        .toList();
  }

  public static boolean isStoppedBySpec(GroupSpec group) {
    List<Resource> started = resourcesStartedBySpec(group);
    return started.isEmpty() || (hasService(group.resources()) && !hasService(started));
  }

  /**
   * Returns the group's resources that precede the first one whose {@code target-role} is not
   * started. As in Pacemaker, a stopped resource also stops the resources after it.
   */
  private static List<Resource> resourcesStartedBySpec(GroupSpec group) {
    List<Resource> all = group.resources();
    for (int i = 0; i < all.size(); i++) {
      if (group.options(all.get(i).name()).targetRole() != GroupSpec.TargetRole.STARTED) {
        return all.stream().limit(i).toList();
      }
    }
    return all;
  }

  private static boolean hasService(List<Resource> resources) {
    return resources.stream().anyMatch(Service.class::isInstance);
  }
}
