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
 * The result of the decision function.
 *
 * @param next the record to commit before anything is done
 * @param liveness who is alive, by node
 * @param steps what is done about each group, by name; while the whole cluster is held, only
 *     fallbacks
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

    /** No deletion is requested, or the groups must stop or move first. */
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

    /** The cloud refuses. The schedule retries. */
    record Stuck() implements DeletionStep {}

    /** The deletion is complete. The record is removed once its outbox is delivered. */
    record Done() implements DeletionStep {}
  }

  /** Groups whose addresses this evaluation has to move, once {@link #next} is committed. */
  public List<String> groupsToMove() {
    return steps.entrySet().stream()
        .filter(step -> step.getValue() instanceof Step.Move)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the switchovers about which this evaluation has to ask the cloud. */
  public List<Snapshot.Target> dryRuns() {
    return steps.entrySet().stream()
        .flatMap(step ->
            step.getValue() instanceof Step.DryRun(_, String node)
                ? Stream.of(new Snapshot.Target(step.getKey(), node))
                : Stream.of())
        .toList();
  }

  /** Whether the dry runs are due now. A failover of another group does not wait for them. */
  public boolean awaitsOnlyDryRuns() {
    return !dryRuns().isEmpty()
        && steps.values().stream().allMatch(s -> s instanceof Step.DryRun || !s.makesProgress());
  }

  /** Groups whose routes this evaluation has to point to their NAT gateways. */
  public List<String> groupsToFallBack() {
    return steps.entrySet().stream()
        .filter(step -> step.getValue() instanceof Step.FallBack)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Nodes that this evaluation has to power off, once {@link #next} is committed. */
  public List<String> nodesToPowerOff() {
    return steps.values().stream()
        .flatMap(step -> step instanceof Step.PowerOff off ? Stream.of(off.node()) : Stream.of())
        .distinct()
        .toList();
  }

  /** Whether another round of the same evaluation can go on at once. */
  public boolean makesProgress() {
    return deletionStep instanceof DeletionStep.Release
        || steps.values().stream().anyMatch(Step::makesProgress);
  }

  /** Returns the time until all suspect nodes can be checked again; zero if there are none. */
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
   * Returns when to check again if there was no progress; empty: an event will trigger that.
   *
   * @param elapsed the time since the first read. A suspect node needs only the rest of its wait,
   *     however often groups were checked meanwhile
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
