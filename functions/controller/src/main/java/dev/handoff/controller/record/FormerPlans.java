package dev.handoff.controller.record;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The worst-case timeouts and risks of the previous plans that a node may still follow, because it
 * has not confirmed the current plan. The node may be cut off, may have refused the current plan,
 * or may not have read it yet.
 *
 * @param beat the longest heartbeat interval and timeout of those plans. It includes a peer link if
 *     any plan has one
 * @param stopTime the longest time that stopping a group may take
 * @param risks the risks that apply under at least one of those plans, in the order of the enum
 */
public record FormerPlans(BeatSpec beat, Duration stopTime, List<Risk> risks) {

  /** An unsafe behaviour that a node may show while it follows a previous plan. */
  public enum Risk {
    /** The node may keep its groups running when it is cut off. */
    NO_SELF_FENCING,
    /**
     * The node may follow a plan that this record has not issued, or run a service under a previous
     * name.
     */
    UNKNOWN_PLAN,
    /**
     * The node may still run a service that a spec dropped from a group while the node held that
     * group.
     */
    DROPPED_SERVICE
  }

  /**
   * The worst-case assumptions for a node that is new to this record: its plan is unknown, and it
   * may not fence itself.
   */
  public static final FormerPlans UNKNOWN =
      new FormerPlans(
          BeatSpec.withoutLink(Duration.ZERO, Duration.ZERO),
          Duration.ZERO,
          List.of(Risk.NO_SELF_FENCING, Risk.UNKNOWN_PLAN));

  public FormerPlans {
    risks = risks.stream().distinct().sorted().toList();
  }

  /** Returns the timeouts and risks of a node that follows this spec. */
  public static FormerPlans of(ClusterSpec spec) {
    Duration stopTime =
        spec.groups().stream()
            .map(GroupSpec::stopTime)
            .reduce(Duration.ZERO, FormerPlans::maxDuration);
    boolean selfFences = spec.selfFencing().action() != SelfFencing.Action.IGNORE;
    return new FormerPlans(
        spec.beat(), stopTime, selfFences ? List.of() : List.of(Risk.NO_SELF_FENCING));
  }

  /**
   * Returns the worst case of these plans and the other plans: the longer of each timeout, and the
   * risks of both.
   */
  public FormerPlans withWorstCaseOf(FormerPlans other) {
    return new FormerPlans(
        slowerBeatTiming(other.beat),
        maxDuration(stopTime, other.stopTime),
        combineRisksWith(other.risks));
  }

  /** Returns whether every plan makes the node stop its groups when it is cut off. */
  public boolean selfFences() {
    return !risks.contains(Risk.NO_SELF_FENCING);
  }

  /** Returns whether the node may follow a plan that this record has not issued. */
  public boolean unknown() {
    return risks.contains(Risk.UNKNOWN_PLAN);
  }

  /** Returns whether the node may run a service that a spec has dropped. */
  public boolean mayRunDroppedService() {
    return risks.contains(Risk.DROPPED_SERVICE);
  }

  /**
   * Returns heartbeat settings with the longer interval and the longer timeout of these plans and
   * the given settings.
   */
  BeatSpec slowerBeatTiming(BeatSpec other) {
    return new BeatSpec(
        maxDuration(beat.interval(), other.interval()),
        maxDuration(beat.timeout(), other.timeout()),
        other.link() == null ? beat.link() : other.link());
  }

  /**
   * Returns a copy that adds the risk of an unknown plan. It is used when a spec assigns the node's
   * name to a different machine.
   */
  public FormerPlans withUnknownPlan() {
    return new FormerPlans(beat, stopTime, combineRisksWith(List.of(Risk.UNKNOWN_PLAN)));
  }

  /** Returns a copy for a node that may keep its groups running when it is cut off. */
  public FormerPlans withoutSelfFencing() {
    return new FormerPlans(beat, stopTime, combineRisksWith(List.of(Risk.NO_SELF_FENCING)));
  }

  /** Returns a copy for a node that may run a service which the spec has dropped. */
  public FormerPlans withDroppedService() {
    return new FormerPlans(beat, stopTime, combineRisksWith(List.of(Risk.DROPPED_SERVICE)));
  }

  /**
   * Returns a copy in which the risk of a dropped service is replaced by the risk of an unknown
   * plan. It is used for an unreachable node, because any newly added service may be the node's
   * dropped service under a new name.
   */
  public FormerPlans withDroppedAsUnknown() {
    List<Risk> next =
        risks.stream()
            .map(risk -> risk == Risk.DROPPED_SERVICE ? Risk.UNKNOWN_PLAN : risk)
            .toList();
    return new FormerPlans(beat, stopTime, next);
  }

  private List<Risk> combineRisksWith(List<Risk> additionalRisks) {
    return Stream.concat(risks.stream(), additionalRisks.stream()).toList();
  }

  private static Duration maxDuration(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }
}
