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
 * The plan's groups and services. A new plan keeps the services that it shares with the old one.
 * The rest are stopped in reverse order and dropped.
 */
public final class ServiceRegistry {

  private static final Group.DesiredState RETIRING =
      new Group.DesiredState(
          TargetState.FORCED_DOWN, Set.of(Group.Modifier.EVERYWHERE_DOWN), List.of());

  private SequencedMap<String, ServiceMachine> machines = new LinkedHashMap<>();
  private final List<Group> groups = new ArrayList<>();

  /** Services of earlier plans that are not down yet. */
  private List<Group> retiredGroups = List.of();

  /** The services of the plan, then the retired ones. */
  private final List<ServiceMachine> allServices = new ArrayList<>();

  /** The services that this node must stop when it is cut off. */
  private final List<ServiceMachine> exclusiveServices = new ArrayList<>();

  /** All failures of this boot, including those of services that left the plan. */
  private final Map<String, FailureRecord> failureRecords;

  private final Kills kills = new Kills();

  public ServiceRegistry(Map<String, FailureRecord> failureRecords) {
    this.failureRecords = new HashMap<>(failureRecords);
  }

  /** Applies a plan. */
  public void applyPlan(Plan plan, long nowNanos, Outbox out) {
    Map<String, ServiceMachine> unclaimedMachines = new LinkedHashMap<>(machines);
    retiredGroups.forEach(
        group -> group.members().forEach(m -> unclaimedMachines.put(m.spec().name(), m)));
    List<Group> previousGroups = Stream.concat(groups.stream(), retiredGroups.stream()).toList();
    machines = new LinkedHashMap<>();
    groups.clear();
    plan.groups().forEach(spec -> groups.add(buildGroup(spec, unclaimedMachines, nowNanos, out)));
    groups.forEach(group -> group.updateGroupsSharingServices(groups));
    Stream.concat(machines.values().stream(), unclaimedMachines.values().stream())
        .forEach(machine -> machine.configure(plan, nowNanos, out));
    // A rename is taken back while the former service still stops. The new one has never run, and a
    // stop under its name would end the next start of the former.
    unclaimedMachines.values().retainAll(allServices);
    setRetiredGroups(
        previousGroups.stream()
            .map(group -> buildGroupOfRemovedServices(group, unclaimedMachines))
            .filter(group -> !group.members().isEmpty())
            .toList());
  }

  private void setRetiredGroups(List<Group> remaining) {
    retiredGroups = remaining;
    retiredGroups.forEach(group -> group.updateGroupsSharingServices(retiredGroups));
    allServices.clear();
    machines.values().stream()
        .filter(machine -> !awaitsStopUnderOldName(machine))
        .forEach(allServices::add);
    // A service that several groups shared is retired with each of them.
    retiredGroups.stream()
        .flatMap(group -> group.members().stream())
        .distinct()
        .forEach(allServices::add);
    exclusiveServices.clear();
    Stream.concat(groups.stream(), retiredGroups.stream())
        .forEach(group -> exclusiveServices.addAll(group.managedExclusiveServices()));
  }

  /**
   * Whether a new service is a retired one under another name. It is not even inspected until that
   * is down: the stop of the one would end the start of the other, and count as its failure.
   */
  private boolean awaitsStopUnderOldName(ServiceMachine machine) {
    return !machine.phase().isInspected()
        && retiredGroups.stream()
            .flatMap(group -> group.members().stream())
            .anyMatch(retiredService ->
                retiredService.spec().kind().isSameProgram(machine.spec().kind()));
  }

  /** Takes all steps that are possible now. */
  public void advance(
      Function<String, Group.DesiredState> desiredStateOfGroup, long nowNanos, Outbox out) {
    kills.removeExpired(nowNanos);
    advanceServiceStateMachines(nowNanos, out);
    for (Group group : groups) {
      group.advance(desiredStateOfGroup.apply(group.spec().name()), nowNanos, out);
    }
    for (Group group : retiredGroups) {
      group.advance(RETIRING, nowNanos, out);
    }
    if (!retiredGroups.isEmpty()) {
      setRetiredGroups(retiredGroups.stream().filter(group -> !areAllServicesDown(group)).toList());
    }
    // New inspections and monitors are due immediately.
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

  /** Returns the managed exclusive services, including retired ones. */
  public List<ServiceMachine> exclusiveServices() {
    return exclusiveServices;
  }

  /** Returns every service, including retired ones. */
  public List<ServiceMachine> allServices() {
    return allServices;
  }

  public Kills kills() {
    return kills;
  }

  public List<Group> groups() {
    return groups;
  }

  /** Returns whether every service that must stop is down or stuck. */
  public boolean hasFinishedStopping() {
    return Stream.concat(groups.stream(), retiredGroups.stream())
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
      FailureRecord record = machine.failures().record();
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

  /** Returns whether a service of an earlier plan is not down yet. */
  public boolean isStoppingRemovedServices() {
    return !retiredGroups.isEmpty();
  }

  /** Includes the retired services: the controller starts no new service until they are down. */
  public List<ResourceReport> resourceReports() {
    List<ResourceReport> reports = new ArrayList<>(allServices.size());
    for (ServiceMachine machine : allServices) {
      reports.add(machine.report());
    }
    return reports;
  }

  /** Reports a service that no plan describes, and that the end of the saved lease will kill. */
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

  /** Returns the services that run everywhere and are up, and the others once they could start. */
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
   * Acknowledges the orders.
   *
   * @param refusesPlan whether the node refuses the plan that they name. It may get a good one at
   *     any time, and then obeys them. So a handover has to know which orders it has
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
      // Several groups may name a service that runs everywhere. It has one machine for all of them.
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
