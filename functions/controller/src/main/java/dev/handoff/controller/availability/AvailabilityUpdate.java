package dev.handoff.controller.availability;

import dev.handoff.controller.decision.Snapshot;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Availability;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.serving.Serving;
import dev.handoff.controller.warning.Pages;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.OutageEnded;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded;
import dev.handoff.events.spec.GroupSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Brings the {@link Availability} of all groups up to date, and journals the periods that have
 * ended. {@link GroupPeriods} has the rules for one group.
 */
public final class AvailabilityUpdate {

  private AvailabilityUpdate() {}

  /**
   * Returns the decided record with each group's current period.
   *
   * @param decided the record after the decision, whose warnings are up to date
   */
  public static ClusterRecord update(
      Snapshot snapshot, ClusterRecord decided, ClusterLiveness liveness) {
    Instant now = snapshot.now();
    var serving = new Serving(decided, snapshot.evidence().readings(), snapshot.places(), now);
    Map<String, Availability> current = new TreeMap<>();
    List<ClusterEvent> ended = new ArrayList<>();
    for (GroupSpec group : decided.spec().groups()) {
      var facts = new GroupFacts(snapshot.evidence(), decided, group, liveness, serving);
      Availability before = decided.availabilityOf(group.name()).orElse(null);
      if (before != null) {
        var periods = new GroupPeriods(facts, before);
        current.put(group.name(), periods.advance());
        ended.addAll(periods.ended());
      } else if (facts.isKnownToBeServed()) {
        // The wait for a first start is no outage, because Handoff has served nobody yet.
        current.put(group.name(), Availability.beginningAt(now));
      }
    }
    return journal(decided, current, mergeUnknownTimes(ended, current.size()), now);
  }

  /**
   * Returns the record with an outage of each group that a terminated node still counts as serving.
   * The node's removal discards its last heartbeat, so no later evaluation could date that outage.
   */
  public static ClusterRecord beginOutagesOfTerminated(
      ClusterRecord record, String node, LastBeat last, Instant now) {
    var cause = new Cause.NodeTerminated(node);
    var down = new Availability.Down(cause, cause.describe(), false, false, null);
    Map<String, Availability> periods = new TreeMap<>(record.alerting().availability());
    for (GroupSpec group : record.spec().groups()) {
      Assignment assignment = record.group(group.name());
      if (node.equals(assignment.owner())
          && assignment.isSettled(group)
          && assignment.fallback() == null) {
        periods.computeIfPresent(
            group.name(),
            (_, period) ->
                period.isServed()
                    ? period.withOutage(now, down).withStartNoLaterThan(OwnerFault.timeOf(last))
                    : period);
      }
    }
    return record.withAlerting(record.alerting().withAvailability(periods));
  }

  /** Returns the record with all periods ended, because no later evaluation could end them. */
  public static ClusterRecord endAll(ClusterRecord record, Instant now) {
    return journal(record, Map.of(), List.of(), now);
  }

  /** Returns the record with the events, and with the last period of each group that has gone. */
  private static ClusterRecord journal(
      ClusterRecord record,
      Map<String, Availability> current,
      List<ClusterEvent> ended,
      Instant now) {
    List<ClusterEvent> events = new ArrayList<>(ended);
    record
        .alerting()
        .availability()
        .forEach((group, last) -> {
          if (!current.containsKey(group)) {
            last.toEvent(group, now).ifPresent(events::add);
          }
        });
    ClusterRecord next = record.withAlerting(record.alerting().withAvailability(current));
    for (ClusterEvent event : events) {
      next = next.withEvent(now, event);
      if (event instanceof OutageEnded outage) {
        next = Pages.countOutage(next, outage);
      }
    }
    return next;
  }

  /** Returns the events, with one for the cluster in place of an unknown time of every group. */
  private static List<ClusterEvent> mergeUnknownTimes(List<ClusterEvent> events, int groups) {
    List<ClusterEvent> general = events.stream().map(AvailabilityUpdate::withoutGroup).toList();
    return events.stream()
        .map(event ->
            groups > 1 && Collections.frequency(general, withoutGroup(event)) == groups
                ? withoutGroup(event)
                : event)
        .distinct()
        .toList();
  }

  private static ClusterEvent withoutGroup(ClusterEvent event) {
    return event instanceof UnknownTimeEnded time
        ? new UnknownTimeEnded(null, time.since(), time.until(), time.why())
        : event;
  }
}
