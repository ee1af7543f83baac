package dev.handoff.controller.decision;

import dev.handoff.controller.handover.Step;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ClusterRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of the controller's decision function: the record to commit, and the steps to carry
 * out afterwards.
 *
 * @param next the record to commit before any step is carried out
 * @param liveness the liveness of each node
 * @param steps the next step of each group, by group name. While the whole cluster is on hold, it
 *     contains only the steps of routes that fall back to a NAT gateway
 * @param deletionStep the next step in deleting the cluster
 */
public record Decision(
    ClusterRecord next,
    ClusterLiveness liveness,
    Map<String, Step> steps,
    DeletionStep deletionStep) {

  /** Returns a decision that takes no step towards deleting the cluster. */
  public static Decision withoutDeletion(
      ClusterRecord next, ClusterLiveness liveness, Map<String, Step> steps) {
    return new Decision(next, liveness, steps, new DeletionStep.Nothing());
  }

  /** The next step in deleting the cluster. */
  public sealed interface DeletionStep {

    /**
     * There is no deletion step to take, because no deletion is requested or because the groups
     * must stop first.
     */
    record Nothing() implements DeletionStep {}

    /** This evaluation must release the addresses now. */
    record Release(List<String> groups) implements DeletionStep {
      public Release {
        groups = List.copyOf(groups);
      }
    }

    /**
     * The deletion must wait.
     *
     * @param recheckDelay the time until the next check
     */
    record Await(Duration recheckDelay) implements DeletionStep {}

    /** The cloud has refused to release an address. The next scheduled evaluation retries. */
    record Stuck() implements DeletionStep {}

    /** The deletion is complete. The record is removed once its outbox is delivered. */
    record Done() implements DeletionStep {}
  }

  /**
   * Returns the groups whose addresses this evaluation must move after it has committed {@link
   * #next}.
   */
  public List<String> groupsToMove() {
    return steps.entrySet().stream()
        .filter(step -> step.getValue() instanceof Step.Move)
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns the group and target node of each switchover for which this evaluation must make a dry
   * run in the cloud.
   */
  public List<Snapshot.Target> dryRuns() {
    return steps.entrySet().stream()
        .flatMap(step ->
            step.getValue() instanceof Step.DryRun(_, String node)
                ? Stream.of(new Snapshot.Target(step.getKey(), node))
                : Stream.of())
        .toList();
  }

  /**
   * Returns whether dry runs are pending and no other step can make progress. Dry runs are made
   * only then, so that they cannot delay the failover of another group.
   */
  public boolean awaitsOnlyDryRuns() {
    return !dryRuns().isEmpty()
        && steps.values().stream().allMatch(s -> s instanceof Step.DryRun || !s.makesProgress());
  }

  /** Returns the groups whose routes this evaluation must point to their NAT gateways. */
  public List<String> groupsToFallBack() {
    return steps.entrySet().stream()
        .filter(step -> step.getValue() instanceof Step.FallBack)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the nodes that this evaluation must power off after it has committed {@link #next}. */
  public List<String> nodesToPowerOff() {
    return steps.values().stream()
        .flatMap(step -> step instanceof Step.PowerOff off ? Stream.of(off.node()) : Stream.of())
        .distinct()
        .toList();
  }

  /**
   * Returns whether any step makes progress, so that the evaluation can decide again without
   * waiting.
   */
  public boolean makesProgress() {
    return deletionStep instanceof DeletionStep.Release
        || steps.values().stream().anyMatch(Step::makesProgress);
  }

  /**
   * Returns how long to wait until every node with uncertain liveness can be checked again, or zero
   * if no node needs another check.
   */
  public Duration suspectRecheckTime() {
    return livenessRecheckDelays().max(Duration::compareTo).orElse(Duration.ZERO);
  }

  private Stream<Duration> livenessRecheckDelays() {
    return liveness.verdicts().stream()
        .flatMap(verdict ->
            switch (verdict) {
              case LivenessVerdict.Suspect(_, Duration recheckDelay) -> Stream.of(recheckDelay);
              case LivenessVerdict.Unreadable(_, Duration recheckDelay) -> Stream.of(recheckDelay);
              case LivenessVerdict.Alive _,
                  LivenessVerdict.Unreachable _,
                  LivenessVerdict.ShutDown _,
                  LivenessVerdict.NeverHeard _ ->
                  Stream.<Duration>of();
            })
        .filter(Duration::isPositive);
  }

  /**
   * Returns how long to wait before deciding again if no step made progress, or empty if the
   * controller can wait for the next event instead.
   *
   * @param elapsed the time since the evaluation first read the heartbeats. It is deducted from the
   *     delay of a suspect node, so that rechecking the groups does not restart that delay
   */
  public Optional<Duration> recheckDelay(Duration elapsed) {
    Stream<Duration> suspects =
        livenessRecheckDelays()
            .map(delay -> delay.compareTo(elapsed) > 0 ? delay.minus(elapsed) : delay);
    Stream<Duration> groups =
        steps.values().stream()
            .flatMap(step ->
                step instanceof Step.RequeueAfter(_, Duration wait)
                    ? Stream.of(wait)
                    : Stream.of());
    Stream<Duration> deletionWaits =
        deletionStep instanceof DeletionStep.Await(Duration recheckDelay)
            ? Stream.of(recheckDelay)
            : Stream.of();
    return Stream.of(suspects, groups, deletionWaits)
        .flatMap(each -> each)
        .min(Duration::compareTo);
  }
}
