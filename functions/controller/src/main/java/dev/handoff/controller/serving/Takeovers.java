package dev.handoff.controller.serving;

import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.DeniedCall;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.controller.serving.Takeover.Barred;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides which nodes can take a group: placement must allow it, and so must the cloud. */
record Takeovers(ClusterRecord record, PlacementPreview preview, Predicate<String> isOverdue) {

  Takeover of(GroupSpec group) {
    if (RequiredResources.of(group).size() < group.resources().size()) {
      // Placement answers for the whole group, and the spec keeps that from running anywhere.
      return new Takeover(List.of(), List.of(), null);
    }
    String owner = record.group(group.name()).owner();
    List<String> candidates = new ArrayList<>();
    List<Barred> barred = new ArrayList<>();
    for (NodeSpec node : record.spec().nodes()) {
      if (!node.name().equals(owner)) {
        bar(group, node.name()).ifPresentOrElse(barred::add, () -> candidates.add(node.name()));
      }
    }
    boolean expected =
        group.managed()
            && !record.spec().stopsAll()
            && !RequiredResources.isStoppedBySpec(group)
            && candidates.size() + barred.size() > 0;
    return new Takeover(candidates, barred, expected ? obstacle(candidates) : null);
  }

  private @Nullable String obstacle(List<String> candidates) {
    if (record.maintenance()) {
      return "maintenance is on";
    }
    if (record.hold() != null) {
      return "the cluster is on hold";
    }
    return candidates.isEmpty() ? Takeover.NO_CANDIDATE : null;
  }

  private Optional<Barred> bar(GroupSpec group, String node) {
    String name = group.name();
    if (isOverdue.test(node)) {
      return Optional.of(new Barred(node, "no recent heartbeat", List.of()));
    }
    if (!preview.couldTake(name, node)) {
      String why = String.join("; ", preview.obstacles(name, node));
      return Optional.of(new Barred(node, why, preview.remedies(name, node)));
    }
    return byCloud(group, node).map(why -> new Barred(node, why, List.of("handoff doctor")));
  }

  private Optional<String> byCloud(GroupSpec group, String node) {
    return record.deniedCalls(group, node).stream()
        .map(DeniedCall::detail)
        .map(detail -> "the cloud denies " + detail)
        .findFirst()
        .or(() ->
            record.warnings().stream()
                .map(ActiveWarning::warning)
                .filter(w ->
                    w.kind() == WarningKind.ADDRESS_UNREADABLE && group.name().equals(w.group()))
                .map(Warning::title)
                .findFirst());
  }
}
