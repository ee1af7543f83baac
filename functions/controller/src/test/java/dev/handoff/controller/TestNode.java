package dev.handoff.controller;

import dev.handoff.events.BeaconReport;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.KillReport;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.Notice;
import dev.handoff.events.OnFailAction;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.Reminders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.SelfFencingState;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A fake node. At each beat it applies the newest orders. Its reminders are the real ones. */
final class TestNode {

  private final TestCluster cluster;
  private final NodeSpec node;
  private final Map<String, Long> failures = new TreeMap<>();
  private final Map<String, OnFailAction> onFailActions = new TreeMap<>();
  private final Map<String, Progress> progress = new TreeMap<>();
  private final Map<String, Long> epochs = new TreeMap<>();
  private final Map<String, List<String>> stopped = new TreeMap<>();
  private final List<MissedBeat> missed = new ArrayList<>();
  private final Map<String, String> attributes = new TreeMap<>();
  private final Map<String, ResourceReport> reported = new TreeMap<>();
  private final List<ResourceReport> invented = new ArrayList<>();
  private final Map<String, String> neverPassed = new TreeMap<>();
  private final List<OutsideReport> outside = new ArrayList<>();
  private BeaconReport beacon = BeaconReport.EMPTY;
  private ClusterSpec services;
  private Reminders reminders = new Reminders();
  private long revision;
  private String boot = "boot-1";
  private String planVersion = "";
  private long bootNanos;
  private long sequence;
  private boolean alive = true;
  private boolean proving;
  private boolean startsFail;
  private boolean neverGivesUp;
  private boolean ignoresOrders;
  private boolean knowsNoPlan;
  private int beatsWithoutPlan;
  private boolean changed = true;

  TestNode(TestCluster cluster, NodeSpec node) {
    this.cluster = cluster;
    this.node = node;
    this.services = cluster.spec;
    this.bootNanos = cluster.clock.nanos();
  }

  /** Publishes a beat; true if it is urgent. */
  boolean beat() {
    if (!alive) {
      return false;
    }
    if (beatsWithoutPlan > 0 && --beatsWithoutPlan == 0) {
      knowsNoPlan = false;
    }
    obey();
    long nowNanos = cluster.clock.nanos();
    boolean urgent = changed || nowNanos >= reminders.dueNanos();
    if (changed) {
      reminders.recordChangeSent(nowNanos);
    } else if (urgent) {
      reminders.recordReminderSent(nowNanos);
    }
    publish(urgent, false);
    changed = false;
    return urgent;
  }

  private void publish(boolean urgent, boolean leaving) {
    sequence++;
    cluster.channel.beat(
        Beat.builder(cluster.spec.cluster(), node.name(), boot)
            .sequence(sequence)
            .uptime(uptime())
            .sent(cluster.time.now())
            .urgent(urgent)
            .leaving(leaving)
            .planVersion(planVersion)
            .groups(reports())
            .resources(resources())
            .beacon(beacon)
            .attributes(attributes)
            .outside(outside)
            .missed(missed)
            .build());
  }

  private Duration uptime() {
    return Duration.ofNanos(cluster.clock.nanos() - bootNanos);
  }

  private List<GroupReport> reports() {
    return progress.entrySet().stream()
        .map(p -> new GroupReport(p.getKey(), epochs.getOrDefault(p.getKey(), 0L), p.getValue()))
        .toList();
  }

  /** From now on the node reports only the services of the spec that is applied. */
  void stopDropped() {
    services = cluster.record().spec();
    changed = true;
  }

  private List<ResourceReport> resources() {
    List<ResourceReport> reports = new ArrayList<>();
    if (knowsNoPlan) {
      return reports;
    }
    for (GroupSpec group : services.groups()) {
      for (Service service : group.services()) {
        reports.add(
            new ResourceReport(
                service.name(),
                state(group, service),
                failures.getOrDefault(service.name(), 0L),
                null,
                onFailActions.get(service.name()),
                null,
                null,
                null,
                false,
                null,
                null));
      }
    }
    reports.addAll(invented);
    reports.replaceAll(report -> reported.getOrDefault(report.resource(), report));
    reports.replaceAll(r ->
        new ResourceReport(
            r.resource(),
            r.state(),
            r.failures(),
            r.detail(),
            r.onFailAction(),
            r.obstacle(),
            r.unchecked(),
            neverPassed.get(r.resource()),
            proving,
            null,
            null));
    return reports;
  }

  private State state(GroupSpec group, Service service) {
    if (service.runs() == Service.Runs.EVERYWHERE) {
      return failures.containsKey(service.name()) ? State.FAILED : State.RUNNING;
    }
    if (stopped.getOrDefault(group.name(), List.of()).contains(service.name())) {
      return State.STOPPED;
    }
    return switch (progress.getOrDefault(group.name(), Progress.BACKUP)) {
      case ACTIVE, STOP_FAILED, UNMANAGED -> State.RUNNING;
      case FAILED, RETRYING -> State.FAILED;
      case BACKUP -> State.STOPPED;
      case STARTING -> State.STARTING;
      case STOPPING -> State.STOPPING;
    };
  }

  private void obey() {
    Optional<Orders> orders = cluster.channel.orders(cluster.spec, node);
    if (!ignoresOrders && orders.filter(Orders::isClusterDestroyed).isPresent()) {
      beacon = beacon.withIncarnation(null);
      epochs.clear();
    }
    if (ignoresOrders || orders.isEmpty() || !orders.get().boot().equals(boot)) {
      return;
    }
    String incarnation = orders.get().stamp().incarnation();
    if (!incarnation.equals(beacon.incarnation())) {
      beacon = beacon.withIncarnation(incarnation);
      epochs.clear();
      changed = true;
    }
    if (orders.get().revision() != revision) {
      revision = orders.get().revision();
      reminders.recordOrdersChanged(orders.get().busy(), cluster.clock.nanos());
    }
    if (!knowsNoPlan) {
      planVersion = orders.get().planVersion();
    }
    for (Order order : orders.get().orders()) {
      onFailActions
          .entrySet()
          .removeIf(a -> !a.getValue().isInEffect(order.forgiven().getOrDefault(a.getKey(), 0L)));
      Progress before = progress.getOrDefault(order.group(), Progress.BACKUP);
      Progress after = before;
      boolean newer = order.epoch() > epochs.getOrDefault(order.group(), 0L);
      if (order.role() == Role.BACKUP) {
        after = before == Progress.STOP_FAILED ? before : Progress.BACKUP;
      } else if (order.role() == Role.ACTIVE
          && before != Progress.ACTIVE
          && (newer || mayStart(order, before))) {
        after = startsFail ? failStart(order) : Progress.ACTIVE;
        changed |= startsFail;
      }
      stopped.put(order.group(), order.stopped());
      boolean otherEpoch =
          !Long.valueOf(order.epoch()).equals(epochs.put(order.group(), order.epoch()));
      changed |= otherEpoch || after != before;
      progress.put(order.group(), after);
    }
  }

  private Progress failStart(Order order) {
    boolean fatal = cluster.spec.startFailureIsFatal();
    failures.merge("httpd", fatal ? ResourceReport.FATAL : 1, Long::sum);
    return fatal || (count(order) >= 2 && !neverGivesUp) ? Progress.FAILED : Progress.STARTING;
  }

  private boolean isWell(Order order) {
    return order.stopped().contains("httpd") || (count(order) < 2 && onFailActions.isEmpty());
  }

  /** Whether a service of an active group runs. */
  boolean runs(String group, String service) {
    return isActive(group) && !stopped.getOrDefault(group, List.of()).contains(service);
  }

  private long count(Order order) {
    return failures.getOrDefault("httpd", 0L) - order.forgiven().getOrDefault("httpd", 0L);
  }

  /** A node that gave up starts again once enough of its failures are forgiven. */
  private boolean mayStart(Order order, Progress before) {
    return before == Progress.BACKUP
        || before == Progress.STARTING
        || (before == Progress.FAILED && isWell(order));
  }

  /** A service of the group fails, and the node restarts it or gives up at the threshold. */
  void fail(String group, String service, boolean givesUp) {
    failures.merge(service, 1L, Long::sum);
    if (givesUp) {
      progress.put(group, Progress.FAILED);
    }
    changed = true;
  }

  /** A service of the group fails, and the node does what its monitor's on-fail asks for. */
  void fail(String group, String service, OnFail onFail) {
    long count = failures.merge(service, 1L, Long::sum);
    onFailActions.put(service, new OnFailAction(onFail, count));
    if (onFail != OnFail.BLOCK) {
      progress.put(group, Progress.FAILED);
    }
    changed = true;
  }

  /** Reports this state of a service, regardless of the orders, until the node is healed. */
  void reports(ResourceReport report) {
    reported.put(report.resource(), report);
    changed = true;
  }

  /** Adds a report about something that is not in the node's plan. */
  void invents(ResourceReport report) {
    invented.add(report);
    changed = true;
  }

  /** Refuses the only plan with a group, and so obeys no order for it. */
  void refuses(String group) {
    progress.put(group, Progress.BACKUP);
    refusesPlan("it has a check that this beacon does not know");
    ignoresOrders = true;
    changed = true;
  }

  /** Stops a group without an order, and obeys none until it is healed. */
  void standsBy(String group) {
    progress.put(group, Progress.BACKUP);
    ignoresOrders = true;
    changed = true;
  }

  void cannotStop(String group) {
    progress.put(group, Progress.STOP_FAILED);
    changed = true;
  }

  /** Every start fails, and it never gives up. */
  void startsForeverFail() {
    startsFail = true;
    neverGivesUp = true;
  }

  void startsFail(boolean fail) {
    startsFail = fail;
  }

  /** Stops a group because no reply comes from the store, while its beats still arrive. */
  void fencesItself(String group) {
    standsBy(group);
    beacon = beacon.withSelfFencing(SelfFencingState.CUT_OFF);
  }

  void measures(String attribute, String value) {
    attributes.put(attribute, value);
  }

  void cannotRunProbe(String probe, String why) {
    beacon = beacon.withProbeErrors(Map.of(probe, why));
  }

  /** Withdraws the errors of the probes, as a repair or a restart of the beacon does. */
  void forgetsProbeErrors() {
    beacon = beacon.withProbeErrors(Map.of());
  }

  void isNoPrimary(String group, String why) {
    beacon = beacon.withNotPrimary(Map.of(group, why));
  }

  void wavers(String... groups) {
    beacon = beacon.withWavering(List.of(groups));
    changed = true;
  }

  void reportsKillOf(String... names) {
    String reason = "it did not stop within its stop-timeout of 20s";
    beacon =
        beacon.withKills(
            Stream.of(names)
                .map(name -> new KillReport(name, Duration.ofHours(1), reason))
                .toList());
    changed = true;
  }

  void refusesPlan(String why) {
    beacon = beacon.withPlanRefusal(why);
  }

  /** Keeps its plan from now on, and says so in an urgent beat. */
  void keepsItsPlan(String why) {
    refusesPlan(why);
    ignoresOrders(true);
    changed = true;
  }

  void awaitsNewMonitor() {
    proving = true;
  }

  void neverPassed(String service, String error) {
    neverPassed.put(service, error);
  }

  /** Reports this result of an outside check, in place of an earlier one about the same address. */
  void findsOutside(OutsideReport report) {
    outside.removeIf(
        old -> old.group().equals(report.group()) && Objects.equals(old.peer(), report.peer()));
    outside.add(report);
    changed = true;
  }

  String bootId() {
    return OutsideReport.shortBootId(boot);
  }

  void forgets(String attribute) {
    attributes.remove(attribute);
  }

  /** Sets whether the node has no plan yet. Without one it reports no service. */
  void knowsNoPlan(boolean none) {
    knowsNoPlan = none;
    changed = true;
  }

  /** Reports no service for so many beats, and then all services in a beat that is not urgent. */
  void takesOverThePlanIn(int beats) {
    knowsNoPlan = true;
    beatsWithoutPlan = beats;
  }

  void ignoresOrders(boolean ignore) {
    ignoresOrders = ignore;
  }

  /** The node stops beating without notice. */
  void die() {
    alive = false;
  }

  /** The node resumes, as after a pause. */
  void resume() {
    alive = true;
    changed = true;
  }

  /** A new beacon starts within the same boot, and finds the services as they were. */
  void restartBeacon() {
    sequence = uptime().toMillis();
    resume();
  }

  /** The node reaches the store again, after so many heartbeats have failed. */
  void resumeAfterFailedBeats(long count) {
    beacon = beacon.withFirstFailedBeat(sequence + 1);
    sequence += count;
    resume();
  }

  /** Removes all faults of the node, without a reboot. */
  void heal() {
    reported.clear();
    startsFail = false;
    ignoresOrders = false;
    progress.replaceAll((group, p) -> p == Progress.STOP_FAILED ? Progress.BACKUP : p);
    missed.clear();
    resume();
  }

  void reboot() {
    boot = boot + "'";
    bootNanos = cluster.clock.nanos();
    sequence = 0;
    beacon = beacon.withIncarnation(null);
    reminders = new Reminders();
    failures.clear();
    onFailActions.clear();
    progress.clear();
    epochs.clear();
    resume();
  }

  /** Shuts down with its services still up: an older plan did not name them, for example. */
  void leaveEverythingRunning() {
    publish(true, true);
    alive = false;
  }

  void leave() {
    progress.replaceAll((group, p) -> Progress.BACKUP);
    publish(true, true);
    alive = false;
  }

  /** Reports that a peer's newest beat has not changed for so long. */
  void reportMissed(TestNode peer, Duration unreachableFor) {
    missed.clear();
    missed.add(new MissedBeat(peer.node.name(), peer.boot, peer.sequence, unreachableFor));
    changed = true;
  }

  /** Whether a client would reach the service. {@link #cannotStop} counts from the next beat. */
  boolean answers(String group, String service) {
    return runs(group, service)
        || (alive && !changed && progress.get(group) == Progress.STOP_FAILED);
  }

  boolean isAlive() {
    return alive;
  }

  boolean isActive(String group) {
    return alive && progress.get(group) == Progress.ACTIVE;
  }

  /** Returns all state that the next steps depend on, except the beat count. */
  @Override
  public String toString() {
    return String.join(
        " ",
        List.of(
            node.name(),
            boot,
            alive ? "alive" : "dead",
            startsFail + "/" + neverGivesUp + "/" + ignoresOrders + "/" + changed,
            failures.toString(),
            onFailActions.toString(),
            progress.toString(),
            epochs.toString().replaceAll("=(\\d+)", ":epoch=$1"),
            stopped.toString(),
            missed.stream().map(MissedBeat::node).toList().toString()));
  }

  /** Reports a notice of the cloud in an urgent beat. */
  void notice(Notice notice) {
    beacon = beacon.withNotice(notice);
    changed = true;
  }
}
