package dev.handoff.commands.enroll;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Installs or removes the beacon on a cluster's nodes, one node at a time. An installation starts
 * with the backups and stops at the first failure, so that a mistake affects at most one node.
 *
 * @param reportError receives a node's name and an error message about that node
 */
record Rollout(List<Enrollment> nodes, BiConsumer<String, String> reportError) {

  private static final String NOT_CHANGED =
      "not changed, because another node failed. To go on without it, name the nodes.";

  interface Step {
    void run() throws IOException;
  }

  /**
   * Inspects all nodes, and then installs the beacon on one node after another, stopping at the
   * first failure. Returns whether all nodes succeeded.
   *
   * @param beforeInstall a step to run after all nodes have passed the inspection, and before the
   *     first installation
   */
  boolean install(BeaconPackages packages, Step beforeInstall) throws IOException {
    List<Enrollment.Inspection> pending = new ArrayList<>();
    for (Enrollment node : nodes) {
      tryStep(node, () -> pending.add(node.inspect(packages)));
    }
    // Change no node unless all nodes passed the inspection, because the node that failed may be
    // the only backup.
    if (pending.size() < nodes.size()) {
      reportSkippedNodes(pending, NOT_CHANGED);
      return false;
    }
    if (!stageAndVerifyPackages(pending)) {
      return false;
    }
    beforeInstall.run();
    // Grant the permissions to all nodes before the first installation. A new permission can take
    // minutes to take effect, and this way the nodes' waits overlap.
    if (!nodes.stream().allMatch(node -> tryStep(node, node::attachCloudResources))) {
      return false;
    }
    pending.sort(Comparator.comparingInt(Enrollment.Inspection::activeGroups));
    while (!pending.isEmpty()) {
      Enrollment.Inspection next = pending.removeFirst();
      if (!tryStep(next.enrollment(), () -> next.enrollment().install(next.packageToInstall()))) {
        reportSkippedNodes(
            pending, "not changed, because another node failed. Fix that, and run this again.");
        return false;
      }
    }
    return true;
  }

  /**
   * Stages the packages, tests the download on a pool member, and returns whether both steps
   * succeeded. This detects an unusable bucket or a wrong package digest before any beacon is
   * changed.
   */
  private boolean stageAndVerifyPackages(List<Enrollment.Inspection> inspections) {
    for (Enrollment.Inspection each : inspections) {
      Path file = each.packageToInstall();
      if (file != null && !tryStep(each.enrollment(), () -> each.enrollment().stagePackage(file))) {
        return false;
      }
    }
    // Test the download on the last member. Unless the user has named the nodes, this is the newest
    // member of its pool, and so the most similar to the instances that the pool will launch.
    List<Enrollment> members = nodes.stream().filter(each -> each.node().isPoolMember()).toList();
    return members.isEmpty() || tryStep(members.getLast(), members.getLast()::checkDownload);
  }

  /**
   * Returns whether every pool member can download a suitable beacon package, as new members must
   * do when they boot.
   */
  boolean membersCanDownload() {
    return nodes.stream()
        .filter(each -> each.node().isPoolMember())
        .allMatch(member -> tryStep(member, member::checkDownload));
  }

  /**
   * Checks all nodes, and then removes the beacon from each. Returns whether all removals
   * succeeded.
   */
  boolean remove() {
    List<Enrollment> removable =
        nodes.stream().filter(node -> tryStep(node, node::checkRemovable)).toList();
    if (removable.size() < nodes.size()) {
      removable.forEach(node -> reportError.accept(node.node().name(), NOT_CHANGED));
      return false;
    }
    boolean allRemoved = true;
    for (Enrollment node : nodes) {
      allRemoved &= tryStep(node, node::remove);
    }
    return allRemoved;
  }

  private boolean tryStep(Enrollment node, Step step) {
    try {
      step.run();
      return true;
    } catch (IOException e) {
      reportError.accept(node.node().name(), "failed: " + e.getMessage());
      return false;
    }
  }

  private void reportSkippedNodes(List<Enrollment.Inspection> skippedNodes, String reason) {
    skippedNodes.forEach(each -> reportError.accept(each.enrollment().node().name(), reason));
  }
}
