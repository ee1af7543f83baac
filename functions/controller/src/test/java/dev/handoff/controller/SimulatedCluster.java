package dev.handoff.controller;

import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets the tests of other modules look at scenes in virtual time. The nodes are fakes. */
public final class SimulatedCluster {
  private final TestCluster cluster;
  private Place place = new Place.Nowhere();

  private SimulatedCluster(TestCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns the cluster after the scene of a golden mail, such as {@code partial-start}, or in a
   * few other states.
   */
  public static SimulatedCluster after(String scene) {
    return new SimulatedCluster(
        switch (scene) {
          case "backup-check-skipped" -> withBackupCheck(null, "haproxy is not allowed");
          case "backup-check-failed" -> withBackupCheck("exit status 1", null);
          case "outside-check-passed" -> checkedFromOutside(true);
          case "outside-check-blocked" -> checkedFromOutside(false);
          case "serving" -> TestCluster.serving(Specs.twoNodes().spec());
          case "fenced" -> TestCluster.serving(Specs.twoNodes().fence(Fencing.STOP).spec());
          case "routed" -> TestCluster.serving(SourceCheckTest.ROUTED.spec());
          case "at-the-gateway" -> FallbackTest.atTheGateway();
          case "two-copies" -> withTwoCopies();
          case "backup-checked" -> withCheckedBackup();
          case "backup-has-recovered" -> withRecoveredBackup();
          case "stopped-everywhere" -> failedOnAllNodes(Service.Runs.ACTIVE);
          case "blocked-everywhere" -> failedOnAllNodes(Service.Runs.EVERYWHERE);
          default ->
              AlertScenario.valueOf(scene.toUpperCase(Locale.ROOT).replace('-', '_')).cluster();
        });
  }

  /** Returns nodes that beat, but have no spec yet. */
  public static SimulatedCluster beforeTheFirstApply(ClusterSpec spec) {
    TestCluster cluster = new TestCluster(spec);
    cluster.actors.values().forEach(TestNode::beat);
    return new SimulatedCluster(cluster);
  }

  /** Assigns all addresses to a node, as they were before Handoff was installed. */
  public void assignAddressesTo(String node) {
    cluster.spec.addresses().forEach(address -> cluster.addresses.assign(address, node));
  }

  /** Lets a node report this about a service, whatever its orders are. */
  public void report(String node, ResourceReport report) {
    cluster.node(node).reports(report);
    cluster.node(node).beat();
  }

  /** Lets every stop of the group web fail on a node. */
  public void failStops(String node) {
    cluster.node(node).cannotStop("web");
  }

  /** Lets a node publish this value of a probe. */
  public void measure(String node, String probe, String value) {
    cluster.node(node).measures(probe, value);
  }

  /** Lets a node report that a probe cannot run. */
  public void failProbe(String node, String probe, String why) {
    cluster.node(node).cannotRunProbe(probe, why);
  }

  /** Keeps a node from reading any new plan. */
  public void delayPlans(String node) {
    cluster.node(node).takesOverThePlanIn(10_000);
  }

  private static TestCluster withBackupCheck(
      @Nullable String obstacle, @Nullable String unchecked) {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster
        .node("node-b")
        .reports(
            new ResourceReport(
                "httpd",
                ResourceReport.State.STOPPED,
                0,
                null,
                null,
                obstacle,
                unchecked,
                null,
                false,
                null,
                null));
    cluster.advance(2);
    return cluster;
  }

  /** The first spec meets a service that runs on both nodes. */
  private static TestCluster withTwoCopies() {
    TestCluster cluster = new TestCluster(Specs.twoNodes().spec());
    var running = ResourceReport.basic("httpd", ResourceReport.State.RUNNING, 0, null);
    cluster.actors.values().forEach(node -> node.reports(running));
    cluster.apply(cluster.spec);
    cluster.advance(6);
    return cluster;
  }

  private static TestCluster checkedFromOutside(boolean passes) {
    TestCluster cluster = OutsideCheckTest.cluster(OutsideCheck.OnFail.ALERT);
    OutsideCheckTest.finds(cluster, passes);
    return cluster;
  }

  /** The proxy on node-b has reached its threshold, and has run again for over a minute. */
  private static TestCluster withRecoveredBackup() {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes()
                .meta(Specs.failing(1, Duration.ofMinutes(10)))
                .resources(Specs.EIP, Specs.service("httpd", Service.Runs.EVERYWHERE))
                .with(ClusterOption.KEEP_TRYING));
    cluster
        .node("node-b")
        .reports(ResourceReport.basic("httpd", ResourceReport.State.RUNNING, 1, null));
    cluster.schedule();
    cluster.schedule();
    return cluster;
  }

  private static TestCluster withCheckedBackup() {
    TestCluster cluster = BackupReachTest.pair();
    BackupReachTest.ownerFinds(cluster, true);
    return cluster;
  }

  /** The owner reports this about the present boot of its backup, node-b. */
  public void ownerFinds(boolean passes) {
    BackupReachTest.ownerFinds(cluster, passes);
  }

  /** Ends a node without a goodbye. */
  public void crash(String node) {
    cluster.node(node).die();
  }

  /** Lets a node refuse each further plan. */
  public void refusePlans(String node, String why) {
    cluster.node(node).keepsItsPlan(why);
  }

  /** Lets each further start on a node fail. */
  public void failStarts(String node) {
    cluster.node(node).startsFail(true);
  }

  public void reboot(String node) {
    cluster.node(node).reboot();
  }

  /** Lets one beat interval pass. */
  public void passABeat() {
    cluster.advance(1);
  }

  static TestCluster failedOnAllNodes(Service.Runs runs) {
    TestCluster cluster =
        TestCluster.serving(
            Specs.twoNodes().resources(Specs.EIP, Specs.service("httpd", runs)).spec());
    for (String node : List.of("node-a", "node-b")) {
      cluster.node(node).fail("web", "httpd", false);
      cluster.node(node).fail("web", "httpd", runs == Service.Runs.ACTIVE);
      cluster.advance(4);
    }
    if (runs == Service.Runs.EVERYWHERE) { // The cause is gone, and the failures still count.
      var running = ResourceReport.basic("httpd", ResourceReport.State.RUNNING, 2, null);
      cluster.actors.values().forEach(node -> node.reports(running));
      cluster.advance(2);
    }
    return cluster;
  }

  /** Lets the nodes beat for a minute, without the schedule. */
  public void passAMinute() {
    cluster.advance((int) Duration.ofMinutes(1).dividedBy(cluster.spec.beat().interval()));
  }

  /** Returns the subjects of all mails, oldest first. */
  public List<String> subjects() {
    return cluster.notifier.delivered().stream().map(mail -> mail.alert().subject()).toList();
  }

  /** Names every row of faults-by-phase.md. */
  public static Stream<String> faults() {
    return Stream.of(Moment.values())
        .flatMap(moment -> Stream.of(Mishap.values()).map(mishap -> moment + " " + mishap));
  }

  /** Plays one row for four minutes, and runs the observer every second. */
  public static void advance(String row, Function<SimulatedCluster, Runnable> observer) {
    String[] names = row.split(" ", -1);
    TestCluster cluster = Moment.valueOf(names[0]).set();
    Runnable look = observer.apply(new SimulatedCluster(cluster));
    look.run();
    cluster.clock.everySecond(look);
    Mishap.valueOf(names[1]).happen(cluster);
    for (int minute = 0; minute < 4; minute++) {
      cluster.schedule();
      cluster.addresses.land();
    }
  }

  public Ports ports() {
    return cluster.ports;
  }

  public ClusterSpec spec() {
    return cluster.spec;
  }

  /** Whether a client of the address gets an answer. It does not need the cloud's API for that. */
  public boolean answers() {
    Place shown = cluster.addresses.locate(cluster.spec, List.of(Specs.EIP)).getFirst().place();
    place = shown instanceof Place.Unreadable ? place : shown;
    return place instanceof Place.AtNode at && cluster.node(at.node()).answers("web", "httpd");
  }

  /** The nodes stop the services that the applied spec has dropped, and report that. */
  public void confirmDrops() {
    cluster.actors.values().forEach(TestNode::stopDropped);
    cluster.advance(2);
  }
}
