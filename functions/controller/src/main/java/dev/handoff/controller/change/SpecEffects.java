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
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.FirstStep;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts which groups, services and addresses a new spec would stop, start or move, and describes
 * these effects for the operator.
 */
public final class SpecEffects {
  private final ClusterRecord before;
  private final ClusterRecord next;
  private final PlacementPreview placement;
  private final List<String> lines = new ArrayList<>();

  /** The lines about removed services that keep running, even after maintenance has ended. */
  private final List<String> leftRunning = new ArrayList<>();

  /**
   * The groups that must restart because of an {@code order} constraint. Each is mapped to the
   * group whose move or restart forces it to restart.
   */
  private final Map<String, String> restartCauseByGroup = new HashMap<>();

  /** The names of the services whose stop or restart has a line, on all nodes that run them. */
  private final Set<String> interruptedServices = new HashSet<>();

  private final List<String> endedProtections;
  private boolean interruptsService;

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
            .withRecord(
                ChangedDefinitions.clearFailuresOfChangedServices(
                    next.withSpec(next.spec().withEachGroup(this::keepServicesExclusive))));
    for (GroupSpec group : before.spec().groups()) {
      if (next.spec().group(group.name()).isEmpty() && !before.maintenance()) {
        addRemovedResourceEffects(
            group, group.withoutResources(group.resources().stream().map(Resource::name).toList()));
      }
    }
    Sequencing.inStartOrder(next.spec()).stream()
        .filter(GroupSpec::isManaged)
        .forEach(this::addGroupEffects);
    List<String> nodesToConfirm = DropBeforeAdd.nodesThatMustConfirm(before, next.spec());
    if (!nodesToConfirm.isEmpty()) {
      lines.add(
          "this takes two steps, and costs one restart: %s is added once %s has stopped what is dropped"
              .formatted(
                  String.join(", ", FirstStep.addedServices(before.spec(), next.spec())),
                  String.join(", ", nodesToConfirm)));
      ClusterSpec firstStepSpec = FirstStep.of(before.spec(), next.spec());
      before.spec().groups().stream()
          .map(GroupSpec::name)
          .filter(
              name -> firstStepSpec.group(name).isEmpty() && next.spec().group(name).isPresent())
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
    lines.addAll(0, leftRunning);
    endedProtections = describeEndedProtections(before.spec(), next.spec());
    lines.addAll(0, endedProtections);
  }

  private static List<String> describeEndedProtections(ClusterSpec old, ClusterSpec spec) {
    List<String> ended = new ArrayList<>();
    if (old.fence() != Fencing.NONE && spec.fence() == Fencing.NONE) {
      ended.add("fencing ENDS: a node that is cut off, or cannot stop a service, stays powered on");
    }
    if (old.selfFencing().action() != SelfFencing.Action.IGNORE
        && spec.selfFencing().action() == SelfFencing.Action.IGNORE) {
      ended.add(
          "self-fencing ENDS: a node that is cut off keeps running its services"
              + (spec.fence() == Fencing.NONE ? "" : " until the controller powers it off"));
    }
    return ended;
  }

  /**
   * Returns the group with the previous definition of each service that changes from exclusive to
   * {@code runs: everywhere}. The backups have not started such a service yet, so with the new
   * definition they would appear unable to take over. The preview would then miss a move that
   * follows seconds after the apply.
   */
  private GroupSpec keepServicesExclusive(GroupSpec group) {
    List<Service> exclusive =
        before.spec().group(group.name()).map(GroupSpec::exclusiveServices).orElse(List.of());
    UnaryOperator<Resource> keepExclusive =
        resource ->
            resource instanceof Service service
                    && service.runs() == Service.Runs.EVERYWHERE
                    && next.spec().groupsWithResource(service.name()).size() == 1
                ? exclusive.stream()
                    .filter(s -> s.name().equals(service.name()))
                    .findFirst()
                    .orElse(service)
                : resource;
    return group.withResources(group.resources().stream().map(keepExclusive).toList());
  }

  public List<String> lines() {
    // Remove duplicates, because a service that several groups share adds its line once per group.
    return lines.stream().distinct().toList();
  }

  public boolean interruptsService() {
    return interruptsService && !before.maintenance();
  }

  /** Returns whether the new spec turns off fencing or self-fencing. */
  public boolean endsProtection() {
    return !endedProtections.isEmpty();
  }

  private void addGroupEffects(GroupSpec group) {
    String name = group.name();
    String owner = before.group(name).owner();
    String nextOwner =
        group.resources().stream()
            .flatMap(r -> placement.nodeOfResource(name, r.name()).stream())
            .findFirst()
            .orElse(null);
    GroupSpec old = before.spec().group(name).orElse(null);
    boolean staysOnOwner =
        owner != null && owner.equals(nextOwner) && !restartCauseByGroup.containsKey(name);
    if (old == null) {
      lines.add(
          WithheldStart.describe(next.spec(), group, placement.now())
              .orElse(
                  name
                      + " starts on "
                      + Objects.requireNonNullElse(nextOwner, "the best node")
                      + ", unless a node serves it already"));
    } else if (owner == null && nextOwner != null && next.spec().stops(group)) {
      // Placement gives a stopped group a node if an unmanaged service of it runs there, or if only
      // its addresses are started.
      addRemovedResourceEffects(old, group);
      lines.add("%s is assigned to %s, but the spec still stops it".formatted(name, nextOwner));
    } else {
      addRemovedResourceEffects(old, group);
      if (!staysOnOwner) {
        addOwnerChangeEffects(name, owner, nextOwner);
      }
    }
    if (old != null && !before.spec().stops(old) && next.spec().stopsButLeavesRunning(group)) {
      addStillAnswersEffect(group);
    }
    if (!staysOnOwner) {
      group.addresses().forEach(address -> addJoiningAddressEffect(address, name));
    }
    addResourceEffects(
        old == null ? List.of() : old.services(), group, staysOnOwner ? owner : null);
    addDeferredRestarts(group, owner != null && !staysOnOwner);
  }

  /** Adds a line for a group whose stop ends none of its services, so that it keeps serving. */
  private void addStillAnswersEffect(GroupSpec group) {
    List<String> services = group.services().stream().map(Service::name).toList();
    if (!services.isEmpty()) {
      lines.add(
          "%s still answers while %s %s, and no longer fails over"
              .formatted(
                  group.name(),
                  String.join(", ", services),
                  services.size() == 1 ? "runs" : "run"));
    }
  }

  /**
   * Adds a line if a live address joins a group that has yet to start on its next owner. The nodes'
   * next reports decide which node that is, so the address may move even if the preview expects the
   * node that has it now.
   */
  private void addJoiningAddressEffect(Address address, String group) {
    findFormerOwner(address)
        .ifPresent(former ->
            addInterruptingEffect(
                "%s may MOVE from %s, because it joins %s"
                    .formatted(address.displayName(), former, group)));
  }

  /**
   * Adds a line for each restart that an earlier edit may have deferred.
   *
   * @param groupStops whether the line for the whole group already covers its exclusive services
   */
  private void addDeferredRestarts(GroupSpec group, boolean groupStops) {
    for (DeferredRestarts.Restart restart :
        new DeferredRestarts(before, next.spec(), placement.liveness()).findIn(group)) {
      Service service = restart.service();
      if (!interruptedServices.contains(service.name())
          && (!groupStops || service.runs() == Service.Runs.EVERYWHERE)) {
        addInterruptingEffect(
            "%s may RESTART on %s, if an earlier edit of %s has not taken effect yet"
                .formatted(service.name(), restart.node(), restart.edited().name()));
      }
    }
  }

  private void addOwnerChangeEffects(
      String group, @Nullable String owner, @Nullable String nextOwner) {
    if (owner == null) {
      if (nextOwner != null) {
        String adoption = before.group(group).isNew() ? ", unless a node serves it already" : "";
        lines.add(group + " starts on " + nextOwner + adoption);
      }
    } else if (nextOwner == null) {
      addInterruptingEffect(
          "%s STOPS on %s (%s)"
              .formatted(
                  group, owner, String.join("; ", placement.describeIneligibleNodes(group, null))));
    } else {
      addInterruptingEffect(
          nextOwner.equals(owner)
              ? "%s RESTARTS on %s, because it is ordered after %s"
                  .formatted(group, owner, restartCauseByGroup.get(group))
              : "%s MOVES from %s to %s".formatted(group, owner, nextOwner));
      Sequencing.groupsRestartedBy(next.spec(), group)
          .forEach(then -> restartCauseByGroup.put(then, group));
    }
  }

  /**
   * Adds the lines that describe what happens to the services and addresses that the new spec
   * removes from a group.
   */
  private void addRemovedResourceEffects(GroupSpec oldGroup, GroupSpec newGroup) {
    Assignment assignment = before.group(oldGroup.name());
    for (Service service : managedServices(oldGroup)) {
      boolean everywhere = service.runs() == Service.Runs.EVERYWHERE;
      boolean runs = assignment.owner() != null && !assignment.inactive().contains(service.name());
      boolean kept = newGroup.resource(service.name()).isPresent();
      Service inOtherGroup =
          everywhere && !kept
              ? findServiceRunningEverywhere(next, service.name()).orElse(null)
              : null;
      if (inOtherGroup != null) {
        // Do not report a stop, because another group still runs this service on all nodes. Report
        // a restart if that group's definition of the service requires one.
        if (service.kind().effectOfChangeTo(inOtherGroup.kind()) == ServiceType.Change.RESTART) {
          addInterruptingEffect(service.name() + " RESTARTS on all nodes");
        }
      } else if (!kept && (everywhere || runs)) {
        if (before.maintenance() && !isInNextSpec(service)) {
          // In maintenance every service is unmanaged, and a beacon forgets a removed service that
          // was unmanaged without stopping it.
          leftRunning.add(
              service.name() + " is not stopped, because it is removed during maintenance");
        } else {
          addInterruptingEffect(
              service.name() + " STOPS on " + (everywhere ? "all nodes" : assignment.owner()));
        }
      }
    }
    for (Address address : oldGroup.addresses()) {
      if (next.spec()
          .addresses()
          .noneMatch(kept -> kept.displayName().equals(address.displayName()))) {
        lines.add(before.displayNameOf(address) + " stays where it is, and no longer fails over");
      }
    }
  }

  /** Returns whether any group of the next spec has the service's name or runs its program. */
  private boolean isInNextSpec(Service service) {
    return next.spec().hasResource(service.name())
        || next.spec().groups().stream()
            .flatMap(group -> group.services().stream())
            .anyMatch(other -> other.kind().isSameProgram(service.kind()));
  }

  /**
   * Adds the lines for a group's new addresses and for each of its managed services. When a node
   * starts or restarts a service, it also restarts the later services of the group.
   *
   * @param owner the node on which the group keeps running, or null if there is none. In that case
   *     the line for the whole group already covers its exclusive services
   */
  private void addResourceEffects(
      List<Service> oldServices, GroupSpec group, @Nullable String owner) {
    if (owner != null) {
      for (Address address : ChangedDefinitions.addressesToAssign(before, next, group)) {
        findFormerOwner(address)
            .filter(former -> !former.equals(owner))
            .ifPresentOrElse(
                former ->
                    addInterruptingEffect(
                        "%s MOVES from %s to %s".formatted(address.displayName(), former, owner)),
                () -> lines.add(address.displayName() + " is assigned to " + owner));
      }
    }
    boolean earlierServiceStarts = false;
    boolean earlierStartsEverywhere = false;
    for (Service service : group.services()) {
      String name = service.name();
      if (!group.options(name).managed()) {
        continue;
      }
      Service previous =
          oldServices.stream()
              .filter(s -> s.name().equals(name))
              .findFirst()
              .or(() -> findServiceRunningEverywhere(before, name))
              .orElse(null);
      boolean everywhere = service.runs() == Service.Runs.EVERYWHERE;
      ServiceTransition transition =
          computeServiceTransition(
              previous,
              service,
              group,
              owner,
              everywhere ? earlierStartsEverywhere : earlierServiceStarts);
      addServiceLines(transition, group.name(), owner);
      boolean starts = transition.startsOrRestarts();
      earlierServiceStarts |= starts;
      earlierStartsEverywhere |=
          everywhere && (starts || previous == null || previous.runs() != service.runs());
    }
  }

  /** Returns the owner of the group that gives up an address in the next spec, if there is one. */
  private Optional<String> findFormerOwner(Address address) {
    Predicate<GroupSpec> hasAddress =
        group ->
            group.addresses().stream().anyMatch(a -> a.displayName().equals(address.displayName()));
    return before.spec().groups().stream()
        .filter(hasAddress)
        .filter(group -> next.spec().group(group.name()).filter(hasAddress).isEmpty())
        .flatMap(group -> Stream.ofNullable(before.group(group.name()).owner()))
        .findFirst();
  }

  /**
   * Returns the state of one service before and after the new spec takes effect.
   *
   * @param dependencyStarts whether an earlier service of the group starts or restarts, which
   *     restarts this service too
   */
  private ServiceTransition computeServiceTransition(
      @Nullable Service previous,
      Service service,
      GroupSpec group,
      @Nullable String owner,
      boolean dependencyStarts) {
    String name = service.name();
    ServiceType.Change change =
        previous == null
            ? ServiceType.Change.NONE
            : previous.kind().effectOfChangeTo(service.kind());
    boolean everywhere = service.runs() == Service.Runs.EVERYWHERE;
    boolean wasEverywhere = previous != null && previous.runs() == Service.Runs.EVERYWHERE;
    boolean ranOnOwner = owner != null && !before.group(group.name()).inactive().contains(name);
    boolean ran =
        (wasEverywhere || (previous != null && ranOnOwner))
            && !isStoppedInPartlyManagedGroup(group, name);
    boolean runs =
        everywhere || (owner != null && placement.nodeOfResource(group.name(), name).isPresent());
    boolean restarts = dependencyStarts || change == ServiceType.Change.RESTART;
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
      case STOPS_ON_BACKUPS ->
          addInterruptingEffect(name + " STOPS on each node that does not run " + group);
      case STOPS -> addInterruptingEffect(name + " STOPS" + where);
      case TAKEN_OVER ->
          addInterruptingEffect(
              "%s is TAKEN OVER: it starts%s unless it runs already%s"
                  .formatted(name, where, everywhere ? "" : ", and stops on all other nodes"));
      case STARTS -> lines.add(name + " starts" + where);
      case RESTARTS -> addInterruptingEffect(name + " RESTARTS" + where);
    }
    if (effect == Effect.RESTARTS || effect == Effect.STOPS) {
      interruptedServices.add(name);
    }
    if ((effect == Effect.RESTARTS || effect == Effect.KEEPS_RUNNING)
        && everywhere != transition.ranEverywhere()) {
      lines.add(name + (everywhere ? " starts" : " stops") + " on all nodes but " + owner);
    }
  }

  /**
   * Returns whether a service is stopped in a changed group that had an unmanaged service in the
   * previous spec. The service is considered stopped unless a reachable node reports another state.
   *
   * <p>An unmanaged service and the services after it may be stopped even though the group has an
   * owner. Only the heartbeats show this.
   */
  private boolean isStoppedInPartlyManagedGroup(GroupSpec group, String service) {
    GroupSpec old = before.spec().group(group.name()).orElse(group);
    return !old.equals(group)
        && old.services().stream().anyMatch(each -> !old.options(each.name()).managed())
        && placement.liveness().verdicts().stream()
            .flatMap(verdict ->
                verdict.heartbeatIfReachable().flatMap(beat -> beat.resource(service)).stream())
            .allMatch(report -> report.state() == ResourceReport.State.STOPPED);
  }

  /**
   * Returns the service with this name if any group defines it with {@code runs: everywhere}, and
   * otherwise empty.
   */
  private static Optional<Service> findServiceRunningEverywhere(ClusterRecord record, String name) {
    return record.spec().groupsWithResource(name).stream()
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

  private void addInterruptingEffect(String line) {
    lines.add(line);
    interruptsService = true;
  }
}
