package dev.handoff.commands.enroll;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Changes the nodes of a cluster one at a time, so that a mistake reaches at most one of them, and
 * that one is a backup if the cluster has any.
 *
 * @param reportError gets a node's name, and what went wrong there
 */
record Rollout(List<Enrollment> nodes, BiConsumer<String, String> reportError) {

  interface Step {
    void run() throws IOException;
  }

  /**
   * Inspects all nodes, and then installs until the first failure. Returns whether none failed.
   *
   * @param beforeInstall the first change, which is made once all nodes have passed the inspection
   */
  boolean install(BeaconPackages packages, Step beforeInstall) throws IOException {
    List<Enrollment.Inspection> pending = new ArrayList<>();
    for (Enrollment node : nodes) {
      tryStep(node, () -> pending.add(node.inspect(packages)));
    }
    // The node that cannot be inspected may be the only backup.
    if (pending.size() < nodes.size()) {
      reportSkippedNodes(
          pending,
          "not changed, because another node failed. To go on without it, name the nodes.");
      return false;
    }
    if (!stageAndVerifyPackages(pending)) {
      return false;
    }
    beforeInstall.run();
    // A new permission may take minutes to reach a node. So all nodes wait for it side by side.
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

  /** Finds a bucket that cannot be used, or a package with another digest, before any change. */
  private boolean stageAndVerifyPackages(List<Enrollment.Inspection> inspections) {
    for (Enrollment.Inspection each : inspections) {
      Path file = each.packageToInstall();
      if (file != null && !tryStep(each.enrollment(), () -> each.enrollment().stagePackage(file))) {
        return false;
      }
    }
    // The newest member is the most like those that a pool will launch.
    List<Enrollment> members = nodes.stream().filter(each -> each.node().isPoolMember()).toList();
    return members.isEmpty() || tryStep(members.getLast(), members.getLast()::checkDownload);
  }

  /** Returns whether every member of a pool can get a package that fits it, as a new one must. */
  boolean membersCanDownload() {
    return nodes.stream()
        .filter(each -> each.node().isPoolMember())
        .allMatch(member -> tryStep(member, member::checkDownload));
  }

  /** Tries every node, since one that serves refuses by itself. Returns whether none failed. */
  boolean remove() {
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
