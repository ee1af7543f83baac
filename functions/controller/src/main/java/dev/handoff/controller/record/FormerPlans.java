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
 * The worst case of the plans that a node may still follow, because it has not confirmed the plan
 * of the current spec. It may be cut off, refuse that plan, or just not have read it yet.
 *
 * @param beat the longest interval and the longest timeout; with a link if any plan has one
 * @param stopTime the longest time that stopping a group may take
 * @param risks what at least one of those plans makes possible, in the order of the enum
 */
public record FormerPlans(BeatSpec beat, Duration stopTime, List<Risk> risks) {

  /** Something that a former plan may make the node do. */
  public enum Risk {
    /** It keeps its groups running when it is cut off. */
    NO_SELF_FENCING,
    /**
     * It follows a plan that this record has not issued, or may run a service under a former name.
     */
    UNKNOWN_PLAN,
    /** It runs a service that a spec has dropped from a group while the node held that group. */
    DROPPED_SERVICE
  }

  /** The case of a node that is new to this record. */
  public static final FormerPlans UNKNOWN =
      new FormerPlans(
          BeatSpec.withoutLink(Duration.ZERO, Duration.ZERO),
          Duration.ZERO,
          List.of(Risk.NO_SELF_FENCING, Risk.UNKNOWN_PLAN));

  public FormerPlans {
    risks = risks.stream().distinct().sorted().toList();
  }

  /** Returns the case of a node that follows this spec. */
  public static FormerPlans of(ClusterSpec spec) {
    Duration stopTime =
        spec.groups().stream()
            .map(GroupSpec::stopTime)
            .reduce(Duration.ZERO, FormerPlans::maxDuration);
    boolean selfFences = spec.selfFencing().action() != SelfFencing.Action.IGNORE;
    return new FormerPlans(
        spec.beat(), stopTime, selfFences ? List.of() : List.of(Risk.NO_SELF_FENCING));
  }

  /** Returns the worst case of both. */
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

  /** Returns the timing that allows for these plans and for another one. */
  BeatSpec slowerBeatTiming(BeatSpec other) {
    return new BeatSpec(
        maxDuration(beat.interval(), other.interval()),
        maxDuration(beat.timeout(), other.timeout()),
        other.link() == null ? beat.link() : other.link());
  }

  /** Returns a copy for a node that is another machine from now on. */
  public FormerPlans withUnknownPlan() {
    return new FormerPlans(beat, stopTime, combineRisksWith(List.of(Risk.UNKNOWN_PLAN)));
  }

  /** Returns a copy for a node that may run a service which the spec has dropped. */
  public FormerPlans withDroppedService() {
    return new FormerPlans(beat, stopTime, combineRisksWith(List.of(Risk.DROPPED_SERVICE)));
  }

  /**
   * Returns a copy for a lost node, whose dropped service any new one may be under another name.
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
