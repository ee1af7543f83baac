package dev.handoff.beacon.loop.message;

import dev.handoff.events.BeaconReport;
import dev.handoff.events.GroupReport;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.SortedCopy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The node state that a beat reports.
 *
 * @param planVersion of the plan that the node holds; empty before the first
 * @param link null: the node does not use the peer link
 */
public record Status(
    String planVersion,
    BeaconReport beacon,
    List<GroupReport> groups,
    List<ResourceReport> resources,
    Map<String, String> attributes,
    List<OutsideReport> outside,
    List<MissedBeat> missed,
    @Nullable LinkReport link) {

  public Status {
    groups = List.copyOf(groups);
    resources = List.copyOf(resources);
    attributes = SortedCopy.of(attributes);
    outside = List.copyOf(outside);
    missed = List.copyOf(missed);
  }

  public Status withBeacon(BeaconReport newReport) {
    return new Status(planVersion, newReport, groups, resources, attributes, outside, missed, link);
  }
}
