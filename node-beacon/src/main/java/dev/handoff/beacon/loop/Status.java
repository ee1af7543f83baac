package dev.handoff.beacon.loop;

import dev.handoff.events.GroupReport;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.SortedCopy;
import java.util.List;
import java.util.Map;

/**
 * The node state that a beat reports.
 *
 * @param planVersion of the plan that the node holds; empty before the first
 */
public record Status(
    String planVersion,
    List<GroupReport> groups,
    List<ResourceReport> resources,
    Map<String, String> attributes,
    List<MissedBeat> missed) {

  public Status {
    groups = List.copyOf(groups);
    resources = List.copyOf(resources);
    attributes = SortedCopy.of(attributes);
    missed = List.copyOf(missed);
  }
}
