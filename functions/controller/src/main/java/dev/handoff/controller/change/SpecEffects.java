package dev.handoff.controller.change;

import dev.handoff.controller.handover.Sequencing;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Kind;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds what a new spec stops, starts and moves. */
public final class SpecEffects {
  private final ClusterRecord before;
  private final ClusterRecord next;
  private final PlacementPreview placement;
  private final List<String> lines = new ArrayList<>();

  /** The groups that restart because they are ordered after another one, and that one. */
  private final Map<String, String> followers = new HashMap<>();

  private boolean interrupts;

  /**
   * Compares the current record with the next one.
   *
   * @param next the record that the command would commit
   */
  public SpecEffects(Evidence evidence, ClusterRecord next) {
    this.before = evidence.record();
    this.next = next;
    this.placement =
        PlacementPreview.of(evidence).with(ChangedDefinitions.withoutFormerFailures(next));
    for (GroupSpec group : before.spec().groups()) {
      if (next.spec().group(group.name()).isEmpty() && !before.maintenance()) {
        dropped(group, group.without(group.resources().stream().map(Resource::name).toList()));
      }
    }
    Sequencing.inStartOrder(next.spec()).stream()
        .filter(GroupSpec::isManaged)
        .forEach(this::ofGroup);
    List<String> awaited = DropBeforeAdd.awaited(before, next.spec());
    if (!awaited.isEmpty()) {
      lines.add(
          "this takes two steps, and costs one restart: %s is added once %s has stopped what is dropped"
              .formatted(
                  String.join(", ", DropBeforeAdd.added(before, next.spec())),
                  String.join(", ", awaited)));
    }
    for (String probe : next.pending().probes()) {
      lines.add(
          "rules about "
              + probe
              + " apply once the nodes have measured it, and may move a group then");
    }
    if (before.maintenance() && !lines.isEmpty()) {
      lines.addFirst("maintenance is on, so this happens only when it ends:");
    }
  }

  public List<String> lines() {
    return lines.stream().distinct().toList(); // Groups may share a service.
  }

  public boolean interrupts() {
    return interrupts && !before.maintenance();
  }

  private void ofGroup(GroupSpec group) {
    String name = group.name();
    String owner = before.group(name).owner();
    String node =
        group.resources().stream()
            .flatMap(r -> placement.nodeOfResource(name, r.name()).stream())
            .findFirst()
            .orElse(null);
    GroupSpec old = before.spec().group(name).orElse(null);
    if (old == null) {
      lines.add(
          name
              + " starts on "
              + Objects.requireNonNullElse(node, "the best node")
              + ", unless a node serves it already");
      return;
    }
    dropped(old, group);
    if (owner == null) {
      if (node != null) {
        lines.add(name + " starts on " + node);
      }
    } else if (node == null) {
      interrupt(
          "%s STOPS on %s (%s)"
              .formatted(name, owner, String.join("; ", placement.reasons(name, null))));
    } else if (!node.equals(owner) || followers.containsKey(name)) {
      interrupt(
          node.equals(owner)
              ? "%s RESTARTS on %s, because it is ordered after %s"
                  .formatted(name, owner, followers.get(name))
              : "%s MOVES from %s to %s".formatted(name, owner, node));
      Sequencing.restartedBy(next.spec(), name).forEach(then -> followers.put(then, name));
    } else {
      inPlace(old, group, owner);
    }
  }

  /** Notes what happens to the resources that a group loses. */
  private void dropped(GroupSpec old, GroupSpec group) {
    Assignment assignment = before.group(old.name());
    for (Service service : managedServices(old)) {
      boolean everywhere = service.runs() == Service.Runs.EVERYWHERE;
      boolean runs = assignment.owner() != null && !assignment.inactive().contains(service.name());
      boolean kept = group.resource(service.name()).isPresent();
      Service elsewhere =
          everywhere && !kept ? runningEverywhere(next, service.name()).orElse(null) : null;
      if (elsewhere != null) {
        // A node knows a service by its name, whichever groups have it.
        if (!elsewhere.kind().equals(service.kind())) {
          interrupt(service.name() + " RESTARTS on all nodes");
        }
      } else if (!kept && (everywhere || runs)) {
        interrupt(service.name() + " STOPS on " + (everywhere ? "all nodes" : assignment.owner()));
      }
    }
    for (Address address : old.addresses()) {
      if (next.spec()
          .addresses()
          .noneMatch(kept -> kept.displayName().equals(address.displayName()))) {
        lines.add(before.nameOf(address) + " stays where it is, and no longer fails over");
      }
    }
  }

  /** A node also restarts the services after one that it starts or restarts. */
  private void inPlace(GroupSpec old, GroupSpec group, String owner) {
    for (Address address : ChangedDefinitions.newAddresses(before, next, group)) {
      lines.add(address.displayName() + " is assigned to " + owner);
    }
    boolean afterAStart = false;
    boolean afterAStartEverywhere = false;
    for (Service service : managedServices(group)) {
      String name = service.name();

      Service former =
          old.services().stream()
              .filter(s -> s.name().equals(name))
              .findFirst()
              .or(() -> runningEverywhere(before, name))
              .orElse(null);
      boolean everywhere = service.runs() == Service.Runs.EVERYWHERE;
      boolean ran = former != null && !before.group(group.name()).inactive().contains(name);
      boolean redefined = former != null && !former.kind().equals(service.kind());
      String where = " on " + (everywhere ? "all nodes" : owner);
      if (!everywhere && placement.nodeOfResource(group.name(), name).isEmpty()) {
        if (ran) {
          interrupt(name + " STOPS" + where);
        }
      } else if (!ran || redefined || (everywhere ? afterAStartEverywhere : afterAStart)) {
        if (ran) {
          interrupt(name + " RESTARTS" + where);
        } else {
          lines.add(name + " starts" + where);
        }
        afterAStart = true;
        afterAStartEverywhere |= everywhere;
      } else if (former != null && former.runs() != service.runs()) {
        lines.add(name + (everywhere ? " starts" : " stops") + " on all nodes but " + owner);
      }
    }
  }

  /** Returns the service of this name if it runs on every node, for any group. */
  private static Optional<Service> runningEverywhere(ClusterRecord record, String name) {
    return record.spec().groupsOf(name).stream()
        .flatMap(group -> group.services().stream())
        .filter(service -> service.name().equals(name) && service.runs() == Service.Runs.EVERYWHERE)
        .findFirst();
  }

  private static List<Service> managedServices(GroupSpec group) {
    return group.services().stream()
        .filter(service ->
            !(service.kind() instanceof Kind.External) && group.options(service.name()).managed())
        .toList();
  }

  private void interrupt(String line) {
    lines.add(line);
    interrupts = true;
  }
}
