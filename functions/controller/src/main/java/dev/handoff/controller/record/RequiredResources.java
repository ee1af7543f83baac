package dev.handoff.controller.record;

import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import java.util.List;

/** Which resources must be up for a group to count as served. */
public final class RequiredResources {
  private RequiredResources() {}

  /**
   * Returns the resources that the spec starts; all of them if it stops the group. Addresses alone
   * do not serve a group that has services.
   */
  public static List<Resource> of(GroupSpec group) {
    return isStoppedBySpec(group) ? group.resources() : resourcesStartedBySpec(group);
  }

  /** Whether the group is served although these resources are stopped. */
  public static boolean servesWithout(GroupSpec group, List<String> stopped) {
    return of(group).stream().map(Resource::name).noneMatch(stopped::contains);
  }

  /** Whether {@code target-role} accounts for each of these stopped resources. */
  public static boolean areStoppedBySpec(GroupSpec group, List<String> stopped) {
    return resourcesStartedBySpec(group).stream().map(Resource::name).noneMatch(stopped::contains);
  }

  /** Returns those of the inactive resources that are not stopped, since they run on every node. */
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

  /** As in Pacemaker, a stopped resource also stops those after it. */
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
