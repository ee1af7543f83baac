package dev.handoff.events.spec;

import java.util.List;

/** Determines which part of a group its {@code target-role} settings start. */
public final class TargetRoles {

  private TargetRoles() {}

  /**
   * Returns the group's resources that precede the first one whose {@code target-role} is not
   * started. As in Pacemaker, a stopped resource also stops the resources after it.
   */
  public static List<Resource> startedResources(GroupSpec group) {
    return group.resources().stream()
        .takeWhile(each -> group.options(each.name()).targetRole() == GroupSpec.TargetRole.STARTED)
        .toList();
  }

  /**
   * Returns whether the group counts as stopped. That is also true if only its addresses are
   * started, but none of its services.
   */
  public static boolean isStopped(GroupSpec group) {
    List<Resource> started = startedResources(group);
    return started.isEmpty() || (hasService(group.resources()) && !hasService(started));
  }

  private static boolean hasService(List<Resource> resources) {
    return resources.stream().anyMatch(Service.class::isInstance);
  }
}
