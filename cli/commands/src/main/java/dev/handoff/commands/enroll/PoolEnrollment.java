package dev.handoff.commands.enroll;

import dev.handoff.commands.account.CloudAccount;
import dev.handoff.commands.pool.PoolSetup;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The steps of {@code handoff enroll} that apply to whole pools (Auto Scaling groups) rather than
 * to single nodes.
 *
 * @param report receives the name of an Auto Scaling group and a progress message about that group
 */
record PoolEnrollment(
    ClusterSpec spec,
    DeploymentFile deployment,
    CloudAccount account,
    BiConsumer<String, String> report) {

  /** Returns the running instances of all pools, the oldest of each pool first. */
  List<PoolSetup.Member> listMembers() throws IOException {
    List<PoolSetup.Member> members = new ArrayList<>();
    for (PoolSpec pool : spec.pools()) {
      List<PoolSetup.Member> found = account.poolSetup().listRunningMembers(pool);
      if (found.isEmpty()) {
        report.accept(pool.autoScalingGroup(), "has no running instance");
      }
      members.addAll(found);
    }
    return members;
  }

  /**
   * Changes each pool's launch template so that new instances install the beacon when they boot,
   * and adds the lifecycle hooks.
   *
   * @param runningMembers the running members, on which the package download is tested first
   * @return false if a running member cannot download a suitable package. No pool is changed in
   *     that case, because the launch hook would abandon every new instance
   */
  boolean prepareLaunches(Rollout runningMembers) throws InvalidInputException, IOException {
    if (spec.pools().isEmpty()) {
      throw new InvalidInputException("--launch-template needs a cluster with 'pools'");
    }
    for (PoolSpec pool : spec.pools()) {
      if (!isInAppliedSpec(pool)) {
        throw new InvalidInputException(
            "no controller follows %s yet, so its launch hook would abandon every new instance. Run 'handoff apply' first; nothing was changed."
                .formatted(pool.autoScalingGroup()));
      }
    }
    if (!runningMembers.membersCanDownload()) {
      spec.pools().forEach(pool -> report.accept(pool.autoScalingGroup(), "not changed"));
      return false;
    }
    for (PoolSpec pool : spec.pools()) {
      String group = pool.autoScalingGroup();
      account
          .poolSetup()
          .prepareLaunches(pool, deployment.requireMemberNeeds(), s -> report.accept(group, s));
    }
    return true;
  }

  /**
   * Reverts the changes that {@link #prepareLaunches} made to the launch templates and lifecycle
   * hooks. Call this before removing the beacon from the members. Otherwise, an instance that is
   * launched during the removal would keep its beacon.
   */
  void restoreLaunches() throws InvalidInputException, IOException {
    for (PoolSpec pool : spec.pools()) {
      String group = pool.autoScalingGroup();
      account
          .poolSetup()
          .restoreLaunches(pool, deployment.requireMemberNeeds(), s -> report.accept(group, s));
    }
  }

  private boolean isInAppliedSpec(PoolSpec pool) throws IOException {
    return account
        .poolSetup()
        .isPoolInLiveSpec(spec.cluster(), pool, deployment.requireMemberNeeds());
  }
}
