package dev.handoff.controller.record;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Isolation;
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
 * @param isolates whether every plan makes the node stop its groups when it is cut off
 * @param namesDropped whether a plan may have a service that the spec has since dropped from its
 *     group
 * @param mayRunDropped whether the node may also run such a service. No new service starts
 *     meanwhile, because it may be the same program under another name
 * @param moved the services that the node keeps running for another group than its plan may say
 */
public record FormerPlans(
    BeatSpec beat,
    Duration stopTime,
    boolean isolates,
    boolean namesDropped,
    boolean mayRunDropped,
    List<String> moved) {

  public FormerPlans {
    moved = List.copyOf(moved);
  }

  /** Plans that this record has not issued: the node is new to it, or the record was restored. */
  public static final FormerPlans UNKNOWN =
      new FormerPlans(
          new BeatSpec(Duration.ZERO, Duration.ZERO), Duration.ZERO, false, true, false, List.of());

  /** Returns the case of a node that follows this spec. */
  public static FormerPlans of(ClusterSpec spec) {
    Duration stopTime =
        spec.groups().stream().map(GroupSpec::stopTime).reduce(Duration.ZERO, FormerPlans::longer);
    boolean isolates = spec.isolation().action() != Isolation.Action.IGNORE;
    return new FormerPlans(spec.beat(), stopTime, isolates, false, false, List.of());
  }

  /** Returns the worst case of both. */
  public FormerPlans or(FormerPlans other) {
    return new FormerPlans(
        slowerOf(other.beat),
        longer(stopTime, other.stopTime),
        isolates && other.isolates,
        namesDropped || other.namesDropped,
        mayRunDropped || other.mayRunDropped,
        withMoved(other.moved).moved);
  }

  /** Returns the timing that allows for these plans and for another one. */
  BeatSpec slowerOf(BeatSpec other) {
    return new BeatSpec(
        longer(beat.interval(), other.interval()),
        longer(beat.timeout(), other.timeout()),
        other.link() == null ? beat.link() : other.link());
  }

  /** Returns a copy whose plans have a dropped service, which the node may or may not run. */
  public FormerPlans withDropped(boolean mayRun) {
    return new FormerPlans(beat, stopTime, isolates, true, mayRun, moved);
  }

  /** Returns a copy in which these services have moved too. */
  public FormerPlans withMoved(List<String> services) {
    List<String> all = Stream.concat(moved.stream(), services.stream()).distinct().toList();
    return new FormerPlans(beat, stopTime, isolates, namesDropped, mayRunDropped, all);
  }

  private static Duration longer(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }
}
