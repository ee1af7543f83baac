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
 * What {@code handoff enroll} does for the pools of a cluster as a whole.
 *
 * @param report gets the name of an Auto Scaling group, and a line about it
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
   * Lets later members install the beacon when they boot, and adds the hooks.
   *
   * @param runningMembers the members that stand in for the later ones
   * @return false if one of them cannot get a package that fits it. Then no pool is changed,
   *     because its launch hook would abandon every new instance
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

  /** Undoes that. It comes before the members, or one that is launched meanwhile keeps a beacon. */
  void restoreLaunches() throws InvalidInputException, IOException {
    for (PoolSpec pool : spec.pools()) {
      if (isInAppliedSpec(pool)) {
        throw new InvalidInputException(
            "the cluster still uses %s. Run 'handoff destroy' first; nothing was changed."
                .formatted(pool.autoScalingGroup()));
      }
    }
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
