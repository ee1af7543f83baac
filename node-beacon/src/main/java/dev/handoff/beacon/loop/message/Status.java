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
 * The state of a node, as a heartbeat reports it.
 *
 * @param planVersion the version of the node's current plan, or an empty string if it has no plan
 *     yet
 * @param link the state of the peer link, or null if the node does not use the link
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
