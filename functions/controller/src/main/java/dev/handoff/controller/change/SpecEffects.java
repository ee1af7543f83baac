package dev.handoff.controller.change;

import dev.handoff.controller.change.ServiceTransition.Effect;
import dev.handoff.controller.handover.Sequencing;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.FirstStep;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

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
        PlacementPreview.of(evidence)
            .with(
                ChangedDefinitions.withoutFormerFailures(
                    next.withSpec(next.spec().withEachGroup(this::asItRunsNow))));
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
                  String.join(", ", FirstStep.added(before.spec(), next.spec())),
                  String.join(", ", awaited)));
      ClusterSpec between = FirstStep.of(before.spec(), next.spec());
      before.spec().groups().stream()
          .map(GroupSpec::name)
          .filter(name -> between.group(name).isEmpty() && next.spec().group(name).isPresent())
          .forEach(name -> lines.add(name + " starts anew then, and may get another node"));
    }
    for (Probe probe : next.spec().probes()) {
      if (next.pending().probes().contains(probe.name())) {
        lines.add(
            probe instanceof Probe.Primary primary
                ? primary.group()
                    + " follows its primary once the nodes have run the check, and may move then"
                : "rules about %s apply once the nodes have measured it, and may move a group then"
                    .formatted(probe.name()));
      }
    }
    if (before.maintenance() && !lines.isEmpty()) {
      lines.addFirst("maintenance is on, so this happens only when it ends:");
    }
  }

  /**
   * Returns the group with each service that is exclusive so far still exclusive. For example, a
   * service is to run everywhere from now on. The backups have yet to start it, so they would look
   * unfit, and the preview would miss a move that follows seconds later.
   */
  private GroupSpec asItRunsNow(GroupSpec group) {
    List<Service> exclusive =
        before.spec().group(group.name()).map(GroupSpec::exclusiveServices).orElse(List.of());
    UnaryOperator<Resource> present =
        resource ->
            resource instanceof Service service
                    && service.runs() == Service.Runs.EVERYWHERE
                    && next.spec().groupsOf(service.name()).size() == 1
                ? exclusive.stream()
                    .filter(s -> s.name().equals(service.name()))
                    .findFirst()
                    .orElse(service)
                : resource;
    return group.with(group.resources().stream().map(present).toList());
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
    boolean stays = owner != null && owner.equals(node) && !followers.containsKey(name);
    if (old == null) {
      lines.add(
          name
              + " starts on "
              + Objects.requireNonNullElse(node, "the best node")
              + ", unless a node serves it already");
    } else {
      dropped(old, group);
      if (!stays) {
        ofOwner(name, owner, node);
      }
    }
    ofServices(old == null ? List.of() : old.services(), group, stays ? owner : null);
  }

  private void ofOwner(String group, @Nullable String owner, @Nullable String node) {
    if (owner == null) {
      if (node != null) {
        String adoption = before.group(group).isNew() ? ", unless a node serves it already" : "";
        lines.add(group + " starts on " + node + adoption);
      }
    } else if (node == null) {
      interrupt(
          "%s STOPS on %s (%s)"
              .formatted(group, owner, String.join("; ", placement.reasons(group, null))));
    } else {
      interrupt(
          node.equals(owner)
              ? "%s RESTARTS on %s, because it is ordered after %s"
                  .formatted(group, owner, followers.get(group))
              : "%s MOVES from %s to %s".formatted(group, owner, node));
      Sequencing.restartedBy(next.spec(), group).forEach(then -> followers.put(then, group));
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
        if (service.kind().changeTo(elsewhere.kind()) == ServiceType.Change.RESTART) {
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

  /**
   * Notes what happens to single services. A node also restarts those after one that it starts or
   * restarts.
   *
   * @param owner null: the group does not stay on an owner. Its own line then covers the services
   *     that run only there
   */
  private void ofServices(List<Service> old, GroupSpec group, @Nullable String owner) {
    if (owner != null) {
      for (Address address : ChangedDefinitions.newAddresses(before, next, group)) {
        lines.add(address.displayName() + " is assigned to " + owner);
      }
    }
    boolean afterAStart = false;
    boolean afterAStartEverywhere = false;
    for (Service service : group.services()) {
      String name = service.name();
      if (!group.options(name).managed()) {
        continue;
      }
      Service former =
          old.stream()
              .filter(s -> s.name().equals(name))
              .findFirst()
              .or(() -> runningEverywhere(before, name))
              .orElse(null);
      boolean everywhere = service.runs() == Service.Runs.EVERYWHERE;
      ServiceTransition transition =
          transitionOf(
              former, service, group, owner, everywhere ? afterAStartEverywhere : afterAStart);
      addServiceLines(transition, group.name(), owner);
      boolean starts = transition.startsOrRestarts();
      afterAStart |= starts;
      afterAStartEverywhere |=
          everywhere && (starts || former == null || former.runs() != service.runs());
    }
  }

  /**
   * Returns the state of one service before and after the new spec takes effect.
   *
   * @param follows whether a service that it depends on is started
   */
  private ServiceTransition transitionOf(
      @Nullable Service former,
      Service service,
      GroupSpec group,
      @Nullable String owner,
      boolean follows) {
    String name = service.name();
    ServiceType.Change change =
        former == null ? ServiceType.Change.NONE : former.kind().changeTo(service.kind());
    boolean everywhere = service.runs() == Service.Runs.EVERYWHERE;
    boolean wasEverywhere = former != null && former.runs() == Service.Runs.EVERYWHERE;
    boolean ranOnOwner = owner != null && !before.group(group.name()).inactive().contains(name);
    boolean ran = (wasEverywhere || (former != null && ranOnOwner)) && !wasLeftStopped(group, name);
    boolean runs =
        everywhere || (owner != null && placement.nodeOfResource(group.name(), name).isPresent());
    boolean restarts = follows || change == ServiceType.Change.RESTART;
    return new ServiceTransition(service, change, wasEverywhere, ran, runs, restarts);
  }

  /** Adds the lines that describe what the new spec does to one service. */
  private void addServiceLines(ServiceTransition transition, String group, @Nullable String owner) {
    String name = transition.service().name();
    boolean everywhere = transition.service().runs() == Service.Runs.EVERYWHERE;
    String where = " on " + (everywhere ? "all nodes" : owner);
    Effect effect = transition.effect();
    switch (effect) {
      case NONE, KEEPS_RUNNING -> {}
      case BECOMES_EXTERNAL ->
          lines.add(name + " keeps running, and Handoff no longer starts or stops it");
      case STOPS_ON_BACKUPS -> interrupt(name + " STOPS on each node that does not run " + group);
      case STOPS -> interrupt(name + " STOPS" + where);
      case TAKEN_OVER ->
          interrupt(
              "%s is TAKEN OVER: it starts%s unless it runs already%s"
                  .formatted(name, where, everywhere ? "" : ", and stops on all other nodes"));
      case STARTS -> lines.add(name + " starts" + where);
      case RESTARTS -> interrupt(name + " RESTARTS" + where);
    }
    if ((effect == Effect.RESTARTS || effect == Effect.KEEPS_RUNNING)
        && everywhere != transition.ranEverywhere()) {
      lines.add(name + (everywhere ? " starts" : " stops") + " on all nodes but " + owner);
    }
  }

  /**
   * Returns whether a service is stopped on all nodes because the former spec did not manage its
   * group in full. A service that was unmanaged, or came after such a one, need not run. Only the
   * beats show it.
   */
  private boolean wasLeftStopped(GroupSpec group, String service) {
    GroupSpec old = before.spec().group(group.name()).orElse(group);
    return !old.equals(group)
        && old.services().stream().anyMatch(each -> !old.options(each.name()).managed())
        && placement.liveness().verdicts().stream()
            .flatMap(verdict -> verdict.heard().flatMap(beat -> beat.resource(service)).stream())
            .allMatch(report -> report.state() == ResourceReport.State.STOPPED);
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
            !(service.kind() instanceof ServiceType.External)
                && group.options(service.name()).managed())
        .toList();
  }

  private void interrupt(String line) {
    lines.add(line);
    interrupts = true;
  }
}
