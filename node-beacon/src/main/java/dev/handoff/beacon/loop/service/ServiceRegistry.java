package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.orders.AcceptedOrders;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.beacon.loop.time.Pause;
import dev.handoff.events.GroupReport;
import dev.handoff.events.Order;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the groups and services of the current plan. When a new plan arrives, the services that are
 * in both plans keep their state. The managed services that the new plan removes are stopped in
 * reverse order, and then forgotten. Removed services that were unmanaged are left running.
 */
public final class ServiceRegistry {

  private static final Group.DesiredState STOP_ALL_SERVICES =
      new Group.DesiredState(
          TargetState.FORCED_DOWN, Set.of(Group.Modifier.EVERYWHERE_DOWN), List.of());

  private SequencedMap<String, ServiceMachine> machines = new LinkedHashMap<>();
  private final List<Group> groups = new ArrayList<>();

  /**
   * The services that were removed from the plan but have not stopped yet, in their previous
   * groups.
   */
  private List<Group> groupsOfRemovedServices = List.of();

  /**
   * The services of the current plan, followed by the removed services that have not stopped yet. A
   * renamed service appears under its new name only after it has stopped under its old name.
   */
  private final List<ServiceMachine> allServices = new ArrayList<>();

  /** The services that this node must stop when it is cut off. */
  private final List<ServiceMachine> selfFencedServices = new ArrayList<>();

  /** The names of the plan's groups that self-fencing leaves alone. */
  private Set<String> exemptGroups = Set.of();

  /**
   * The failure records since the machine booted, by service. They include services that were
   * removed from the plan.
   */
  private final Map<String, FailureRecord> failureRecords;

  private final Kills kills = new Kills();

  public ServiceRegistry(Map<String, FailureRecord> failureRecords) {
    this.failureRecords = new HashMap<>(failureRecords);
  }

  /**
   * Rebuilds the groups from a new plan, and marks the services that the plan no longer has for
   * stopping.
   */
  public void applyPlan(Plan plan, long nowNanos, Outbox out) {
    Map<String, ServiceMachine> unclaimedMachines = new LinkedHashMap<>(machines);
    groupsOfRemovedServices.forEach(
        group -> group.members().forEach(m -> unclaimedMachines.put(m.spec().name(), m)));
    List<Group> previousGroups =
        Stream.concat(groups.stream(), groupsOfRemovedServices.stream()).toList();
    machines = new LinkedHashMap<>();
    groups.clear();
    exemptGroups =
        plan.groups().stream()
            .filter(group -> !group.needsFencing(plan.probes()))
            .map(GroupSpec::name)
            .collect(Collectors.toSet());
    plan.groups().forEach(spec -> groups.add(buildGroup(spec, unclaimedMachines, nowNanos, out)));
    groups.forEach(group -> group.updateGroupsSharingServices(groups));
    Stream.concat(machines.values().stream(), unclaimedMachines.values().stream())
        .forEach(machine -> machine.configure(plan, nowNanos, out));
    // Do not stop a removed service that was still waiting to replace its renamed predecessor. For
    // example, A is renamed to B, and then back to A while A is still stopping. B has never run,
    // and is the same program as A, so stopping B would abort A's next start.
    unclaimedMachines.values().retainAll(allServices);
    rebuildServiceLists(
        previousGroups.stream()
            .map(group -> buildGroupOfRemovedServices(group, unclaimedMachines))
            .filter(group -> !group.members().isEmpty())
            .toList());
  }

  /**
   * Stores the groups of removed services that still have to stop, and rebuilds {@link
   * #allServices} and {@link #selfFencedServices}.
   */
  private void rebuildServiceLists(List<Group> groupsStillToStop) {
    groupsOfRemovedServices = groupsStillToStop;
    groupsOfRemovedServices.forEach(
        group -> group.updateGroupsSharingServices(groupsOfRemovedServices));
    allServices.clear();
    machines.values().stream()
        .filter(machine -> !awaitsStopUnderOldName(machine))
        .forEach(allServices::add);
    // Remove duplicates, because a service that several groups shared appears in each of those
    // groups.
    groupsOfRemovedServices.stream()
        .flatMap(group -> group.members().stream())
        .distinct()
        .forEach(allServices::add);
    selfFencedServices.clear();
    Stream.concat(
            groups.stream().filter(group -> !isExemptFromSelfFencing(group.spec().name())),
            groupsOfRemovedServices.stream())
        .forEach(group -> selfFencedServices.addAll(group.managedExclusiveServices()));
  }

  /**
   * Returns whether a new service is a renamed service that has not yet stopped under its old name.
   * The new service is not even inspected until then. Otherwise the old service's stop would abort
   * the new service's start, which would be counted as a failure.
   */
  private boolean awaitsStopUnderOldName(ServiceMachine machine) {
    return !machine.phase().isInspected()
        && groupsOfRemovedServices.stream()
            .flatMap(group -> group.members().stream())
            .anyMatch(removedService ->
                removedService.spec().kind().isSameProgram(machine.spec().kind()));
  }

  /**
   * Runs the due work of every service, and starts or stops services to bring each group towards
   * its desired state.
   */
  public void advance(
      Function<String, Group.DesiredState> desiredStateOfGroup, long nowNanos, Outbox out) {
    kills.removeExpired(nowNanos);
    advanceServiceStateMachines(nowNanos, out);
    for (Group group : groups) {
      group.advance(desiredStateOfGroup.apply(group.spec().name()), nowNanos, out);
    }
    for (Group group : groupsOfRemovedServices) {
      group.advance(STOP_ALL_SERVICES, nowNanos, out);
    }
    if (!groupsOfRemovedServices.isEmpty()) {
      rebuildServiceLists(
          groupsOfRemovedServices.stream().filter(group -> !areAllServicesDown(group)).toList());
    }
    // Advance the services a second time, because the steps above may have made new inspections and
    // monitors due immediately.
    advanceServiceStateMachines(nowNanos, out);
  }

  private void advanceServiceStateMachines(long nowNanos, Outbox out) {
    for (ServiceMachine machine : allServices) {
      machine.advance(nowNanos, out);
    }
  }

  public void onPause(Pause pause) {
    for (ServiceMachine machine : allServices) {
      machine.onPause(pause);
    }
  }

  public void forEachService(Consumer<ServiceMachine> action) {
    for (ServiceMachine machine : allServices) {
      action.accept(machine);
    }
  }

  public void forgiveFailures(AcceptedOrders orders) {
    for (Group group : groups) {
      Order order = orders.orderFor(group.spec().name());
      if (order != null) {
        group
            .members()
            .forEach(m -> m.forgiveFailures(order.forgiven().getOrDefault(serviceName(m), 0L)));
      }
    }
  }

  /**
   * Returns the services that self-fencing stops, including those that were removed from the plan
   * but have not stopped yet.
   */
  public List<ServiceMachine> selfFencedServices() {
    return selfFencedServices;
  }

  /** Returns whether a group does not {@linkplain GroupSpec#needsFencing need} self-fencing. */
  public boolean isExemptFromSelfFencing(String group) {
    return exemptGroups.contains(group);
  }

  /**
   * Returns all services, including those that were removed from the plan but have not stopped yet.
   */
  public List<ServiceMachine> allServices() {
    return allServices;
  }

  public Kills kills() {
    return kills;
  }

  public List<Group> groups() {
    return groups;
  }

  /** Returns whether every service that must stop has either stopped or failed to stop. */
  public boolean hasFinishedStopping() {
    return Stream.concat(groups.stream(), groupsOfRemovedServices.stream())
        .allMatch(Group::hasFinishedStopping);
  }

  /** Returns whether every service was inspected since the beacon started. */
  public boolean areAllServicesInspected() {
    return machines.values().stream().allMatch(machine -> machine.phase().isInspected());
  }

  /** Logs new failures, and writes them to disk. */
  public void saveFailureCounts(Outbox out) {
    boolean changed = false;
    for (ServiceMachine machine : allServices) {
      FailureRecord record = machine.recordToSave();
      FailureRecord before = failureRecords.getOrDefault(serviceName(machine), FailureRecord.NONE);
      if (!record.equals(before)) {
        failureRecords.put(serviceName(machine), record);
        if (record.failures() > before.failures()) {
          out.error("%s failed: %s".formatted(serviceName(machine), record.last()));
        }
        changed = true;
      }
    }
    if (changed) {
      out.add(new Action.SaveFailureCounts(Map.copyOf(failureRecords)));
    }
  }

  /** Returns whether any service that was removed from the plan has not stopped yet. */
  public boolean isStoppingRemovedServices() {
    return !groupsOfRemovedServices.isEmpty();
  }

  /**
   * Returns a report of each service for the next heartbeat. Services that were removed from the
   * plan are included until they have stopped, because the controller starts no new service before
   * then.
   */
  public List<ResourceReport> resourceReports() {
    List<ResourceReport> reports = new ArrayList<>(allServices.size());
    for (ServiceMachine machine : allServices) {
      reports.add(machine.report());
    }
    return reports;
  }

  /**
   * Returns a new map with the time since each running service came up, for the services for which
   * that is less than their start timeout.
   */
  public Map<String, Duration> recentlyStartedServices(long nowNanos) {
    Map<String, Duration> started = new HashMap<>();
    machines.forEach((name, machine) ->
        machine.findTimeSinceRecentStart(nowNanos).ifPresent(time -> started.put(name, time)));
    return started;
  }

  /**
   * Returns the report for a service that a previous beacon process left running, while this beacon
   * has no plan. The service is reported as stopping, because it will be killed when the saved
   * lease expires.
   */
  public ResourceReport reportForInheritedService(String service) {
    FailureRecord record = failureRecords.getOrDefault(service, FailureRecord.NONE);
    return new ResourceReport(
        service,
        ResourceReport.State.STOPPING,
        record.failures(),
        null,
        record.onFailAction(0),
        null,
        null,
        null,
        false,
        null,
        null);
  }

  /**
   * Returns the names of the services that are ready for this node to take over. A service with
   * {@code runs: everywhere} must be running. Any other service must have been inspected and be
   * able to start.
   */
  public Set<String> readyServices() {
    return machines.values().stream()
        .filter(ServiceRegistry::isReadyForTakeover)
        .map(ServiceRegistry::serviceName)
        .collect(Collectors.toSet());
  }

  private static boolean isReadyForTakeover(ServiceMachine machine) {
    ResourceReport report = machine.report();
    return machine.spec().runs() == Service.Runs.EVERYWHERE
        ? report.state() == ResourceReport.State.RUNNING
        : machine.phase().isInspected() && report.obstacle() == null;
  }

  /**
   * Returns each group's progress and the epoch of its order, by which a heartbeat acknowledges the
   * orders.
   *
   * @param refusesPlan whether the node has refused the plan that the orders name. If so, ordered
   *     groups that are missing from its current plan are reported too. A handover must know which
   *     orders the node has, because the node will follow them as soon as it gets a valid plan
   */
  public List<GroupReport> groupReports(AcceptedOrders orders, boolean refusesPlan) {
    List<GroupReport> reports = new ArrayList<>(groups.size());
    for (Group group : groups) {
      reports.add(buildGroupReport(group, orders.orderFor(group.spec().name())));
    }
    if (refusesPlan) {
      orders
          .all()
          .filter(order -> groups.stream().noneMatch(g -> g.spec().name().equals(order.group())))
          .map(order -> new GroupReport(order.group(), order.epoch(), GroupReport.Progress.BACKUP))
          .forEach(reports::add);
    }
    return reports;
  }

  public long nextWakeNanos(long nowNanos) {
    long wakeNanos = Nanos.NEVER;
    for (ServiceMachine machine : allServices) {
      wakeNanos = Math.min(wakeNanos, machine.nextWakeNanos(nowNanos));
    }
    return wakeNanos;
  }

  private static GroupReport buildGroupReport(Group group, @Nullable Order order) {
    return new GroupReport(
        group.spec().name(), order == null ? 0 : order.epoch(), group.progress());
  }

  private Group buildGroup(
      GroupSpec spec, Map<String, ServiceMachine> unclaimedMachines, long nowNanos, Outbox out) {
    List<ServiceMachine> members = new ArrayList<>();
    for (Service service : spec.services()) {
      // Reuse the service's state machine if it already has one, because several groups may share a
      // service that runs everywhere.
      ServiceMachine machine =
          machines.getOrDefault(service.name(), unclaimedMachines.remove(service.name()));
      if (machine == null) {
        FailureRecord record = failureRecords.getOrDefault(service.name(), FailureRecord.NONE);
        machine = new ServiceMachine(service, record, kills, nowNanos);
      } else {
        machine.redefine(service, nowNanos, out);
      }
      machines.put(service.name(), machine);
      members.add(machine);
    }
    return new Group(spec, members);
  }

  private static Group buildGroupOfRemovedServices(
      Group group, Map<String, ServiceMachine> unclaimedMachines) {
    return new Group(
        group.spec(),
        group.members().stream()
            .filter(m ->
                unclaimedMachines.get(serviceName(m)) == m
                    && group.spec().options(serviceName(m)).managed())
            .toList());
  }

  private static boolean areAllServicesDown(Group group) {
    return group.members().stream().allMatch(ServiceMachine::isDown);
  }

  private static String serviceName(ServiceMachine machine) {
    return machine.spec().name();
  }
}
