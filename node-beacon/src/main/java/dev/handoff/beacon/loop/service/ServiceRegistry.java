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

  private static final Group.Desired RETIRING =
      new Group.Desired(TargetState.FORCED_DOWN, Set.of(Group.Modifier.EVERYWHERE_DOWN), List.of());

  private SequencedMap<String, ServiceMachine> machines = new LinkedHashMap<>();
  private final List<Group> groups = new ArrayList<>();

  /** Services of earlier plans that are not down yet. */
  private List<Group> retired = List.of();

  /** The services of the plan, then the retired ones. */
  private final List<ServiceMachine> all = new ArrayList<>();

  /** The services that this node must stop when it is cut off. */
  private final List<ServiceMachine> exclusive = new ArrayList<>();

  /** All failures of this boot, including those of services that left the plan. */
  private final Map<String, FailureRecord> records;

  private final Kills kills = new Kills();

  public ServiceRegistry(Map<String, FailureRecord> records) {
    this.records = new HashMap<>(records);
  }

  /** Applies a plan. */
  public void adopt(Plan plan, long nowNanos, Outbox out) {
    Map<String, ServiceMachine> spare = new LinkedHashMap<>(machines);
    retired.forEach(group -> group.members().forEach(m -> spare.put(m.spec().name(), m)));
    List<Group> former = Stream.concat(groups.stream(), retired.stream()).toList();
    machines = new LinkedHashMap<>();
    groups.clear();
    plan.groups().forEach(spec -> groups.add(group(spec, spare, nowNanos, out)));
    groups.forEach(group -> group.findSharers(groups));
    Stream.concat(machines.values().stream(), spare.values().stream())
        .forEach(machine -> machine.configure(plan, nowNanos, out));
    // A rename is taken back while the former service still stops. The new one has never run, and a
    // stop under its name would end the next start of the former.
    spare.values().retainAll(all);
    retire(
        former.stream()
            .map(group -> remainder(group, spare))
            .filter(group -> !group.members().isEmpty())
            .toList());
  }

  private void retire(List<Group> remaining) {
    retired = remaining;
    retired.forEach(group -> group.findSharers(retired));
    all.clear();
    machines.values().stream().filter(machine -> !awaitsFormerSelf(machine)).forEach(all::add);
    // A service that several groups shared is retired with each of them.
    retired.stream().flatMap(group -> group.members().stream()).distinct().forEach(all::add);
    exclusive.clear();
    Stream.concat(groups.stream(), retired.stream())
        .forEach(group -> exclusive.addAll(group.controlled()));
  }

  /**
   * Whether a new service is a retired one under another name. It is not even inspected until that
   * is down: the stop of the one would end the start of the other, and count as its failure.
   */
  private boolean awaitsFormerSelf(ServiceMachine machine) {
    return !machine.phase().isInspected()
        && retired.stream()
            .flatMap(group -> group.members().stream())
            .anyMatch(former -> former.spec().kind().isSameProgram(machine.spec().kind()));
  }

  /** Takes all steps that are possible now. */
  public void advance(Function<String, Group.Desired> desired, long nowNanos, Outbox out) {
    kills.removeExpired(nowNanos);
    advanceMachines(nowNanos, out);
    for (Group group : groups) {
      group.advance(desired.apply(group.spec().name()), nowNanos, out);
    }
    for (Group group : retired) {
      group.advance(RETIRING, nowNanos, out);
    }
    if (!retired.isEmpty()) {
      retire(retired.stream().filter(group -> !allDown(group)).toList());
    }
    // New inspections and monitors are due immediately.
    advanceMachines(nowNanos, out);
  }

  private void advanceMachines(long nowNanos, Outbox out) {
    for (ServiceMachine machine : all) {
      machine.advance(nowNanos, out);
    }
  }

  public void onPause(Pause pause) {
    for (ServiceMachine machine : all) {
      machine.onPause(pause);
    }
  }

  public void everyMachine(Consumer<ServiceMachine> action) {
    for (ServiceMachine machine : all) {
      action.accept(machine);
    }
  }

  public void forgive(AcceptedOrders orders) {
    for (Group group : groups) {
      Order order = orders.of(group.spec().name());
      if (order != null) {
        group.members().forEach(m -> m.forgive(order.forgiven().getOrDefault(name(m), 0L)));
      }
    }
  }

  /** Returns the managed exclusive services, including retired ones. */
  public List<ServiceMachine> exclusive() {
    return exclusive;
  }

  /** Returns every service, including retired ones. */
  public List<ServiceMachine> all() {
    return all;
  }

  public Kills kills() {
    return kills;
  }

  public List<Group> groups() {
    return groups;
  }

  /** Returns whether every service that must stop is down or stuck. */
  public boolean isQuiet() {
    return Stream.concat(groups.stream(), retired.stream()).allMatch(Group::isQuiet);
  }

  /** Returns whether every service was inspected since the beacon started. */
  public boolean isInspected() {
    return machines.values().stream().allMatch(machine -> machine.phase().isInspected());
  }

  /** Logs new failures, and writes them to disk. */
  public void saveFailureCounts(Outbox out) {
    boolean changed = false;
    for (ServiceMachine machine : all) {
      FailureRecord record = machine.failures().record();
      FailureRecord before = records.getOrDefault(name(machine), FailureRecord.NONE);
      if (!record.equals(before)) {
        records.put(name(machine), record);
        if (record.failures() > before.failures()) {
          out.error("%s failed: %s".formatted(name(machine), record.last()));
        }
        changed = true;
      }
    }
    if (changed) {
      out.add(new Action.SaveFailureCounts(Map.copyOf(records)));
    }
  }

  /** Returns whether a service of an earlier plan is not down yet. */
  public boolean isRetiring() {
    return !retired.isEmpty();
  }

  /** Includes the retired services: the controller starts no new service until they are down. */
  public List<ResourceReport> resourceReports() {
    List<ResourceReport> reports = new ArrayList<>(all.size());
    for (ServiceMachine machine : all) {
      reports.add(machine.report());
    }
    return reports;
  }

  /** Reports a service that no plan describes, and that the end of the saved lease will kill. */
  public ResourceReport inheritedReport(String service) {
    FailureRecord record = records.getOrDefault(service, FailureRecord.NONE);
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
  public Set<String> ready() {
    return machines.values().stream()
        .filter(ServiceRegistry::isReady)
        .map(ServiceRegistry::name)
        .collect(Collectors.toSet());
  }

  private static boolean isReady(ServiceMachine machine) {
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
      reports.add(report(group, orders.of(group.spec().name())));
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
    for (ServiceMachine machine : all) {
      wakeNanos = Math.min(wakeNanos, machine.nextWakeNanos(nowNanos));
    }
    return wakeNanos;
  }

  private static GroupReport report(Group group, @Nullable Order order) {
    return new GroupReport(
        group.spec().name(), order == null ? 0 : order.epoch(), group.progress());
  }

  private Group group(
      GroupSpec spec, Map<String, ServiceMachine> spare, long nowNanos, Outbox out) {
    List<ServiceMachine> members = new ArrayList<>();
    for (Service service : spec.services()) {
      // Several groups may name a service that runs everywhere. It has one machine for all of them.
      ServiceMachine machine = machines.getOrDefault(service.name(), spare.remove(service.name()));
      if (machine == null) {
        FailureRecord record = records.getOrDefault(service.name(), FailureRecord.NONE);
        machine = new ServiceMachine(service, record, kills, nowNanos);
      } else {
        machine.redefine(service, nowNanos, out);
      }
      machines.put(service.name(), machine);
      members.add(machine);
    }
    return new Group(spec, members);
  }

  private static Group remainder(Group group, Map<String, ServiceMachine> spare) {
    return new Group(
        group.spec(),
        group.members().stream()
            .filter(m -> spare.get(name(m)) == m && group.spec().options(name(m)).managed())
            .toList());
  }

  private static boolean allDown(Group group) {
    return group.members().stream().allMatch(ServiceMachine::isDown);
  }

  private static String name(ServiceMachine machine) {
    return machine.spec().name();
  }
}
