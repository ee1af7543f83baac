package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Assignment;
import dev.handoff.events.Hold;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Mandatory and symmetrical orders, which are the default. */
class StartOrderTest extends OrderedCluster {

  private static final List<String> RESTART_AFTER_FS =
      List.of("stop httpd a", "stop db a", "start db a", "start httpd a");

  /** The owners of fs that a commit has ordered to be backups. They may read that at any moment. */
  private final Set<String> ownersOnStandby = new HashSet<>();

  @Override
  void observe(Fact fact) {
    super.observe(fact);
    if (fact instanceof Fact.Committed) {
      Assignment fs = record().group("fs");
      if (fs.owner() != null && !fs.phase().ordersStart()) {
        ownersOnStandby.add(fs.owner());
      }
    }
  }

  @Test
  void groupStartsOnlyWhenTheOneBeforeItRuns() {
    start(spec(true, true, false));

    assertEquals(List.of("start fs a", "start db a", "start httpd a"), actions);
    assertEquals(Set.of("fs a", "db a"), runningAt.get("start httpd a"));
  }

  @Test
  void laterGroupsRestartAroundAMoveOfTheFirst() {
    start(spec(true, true, false));

    assertEquals(
        List.of(
            "stop httpd a", "stop db a", "stop fs a", "start fs b", "start db a", "start httpd a"),
        actionsAfter(() -> operate(TestRecords.move("fs", "b", null))));
  }

  @Test
  void firstGroupRunsOnIfItsMoveIsUndoneBeforeItHasStopped() {
    start(spec(true, true, false));
    ownersOnStandby.clear();
    operate(TestRecords.move("fs", "b", null));

    assertEquals(RESTART_AFTER_FS, actionsAfter(() -> operate(TestRecords.standby("b"))));
    assertEquals(Set.of("b"), ownersOnStandby);
  }

  @Test
  void laterGroupsWhoseMoveIsUndoneStillStopInOrder() {
    start(spec(true, true, true));
    operate(TestRecords.move("fs", "b", null));

    assertEquals(RESTART_AFTER_FS, actionsAfter(() -> operate(TestRecords.standby("b"))));
  }

  @Test
  void firstGroupRunsOnIfItsNodeWasRebootedInMaintenance() {
    start(spec(true, true, false).replace("group: fs, node: a", "group: fs, node: b"));
    maintenance(true);
    fault("b", FaultKind.NODE_REBOOT);
    begin("b", FaultKind.FOREIGN_START, 2);
    pass(Duration.ofMinutes(1));
    ownersOnStandby.clear();

    assertEquals(RESTART_AFTER_FS, actionsAfter(() -> maintenance(false)));
    assertEquals(Set.of(), ownersOnStandby);
  }

  @Test
  void laterGroupRestartsWhenTheNodeOfTheEarlierOneDies() {
    start(spec(true, true, false).replace("group: db, node: a", "group: db, node: b"));

    List<String> seen = actionsAfter(() -> begin("b", FaultKind.NODE_CRASH));

    assertEquals(
        Set.of("stop db b", "stop httpd a", "start db a", "start httpd a"), Set.copyOf(seen));
    assertTrue(runningAt.getOrDefault("start httpd a", Set.of()).contains("db a"));
  }

  @Test
  void laterGroupsRestartAfterAnEarlierServiceHasCrashed() {
    start(spec(true, true, false).replace("unit: fs", "unit: fs, monitor: {interval: 1s}"));
    ClusterSpec spec = record().spec();
    int fs = spec.groups().indexOf(spec.group("fs").orElseThrow());

    List<String> seen =
        actionsAfter(
            () -> injector("a").begin(new Fault(FaultKind.SERVICE_CRASH, 0, 0, 0, 0, 1, fs)));

    assertEquals(
        List.of("stop httpd a", "stop db a", "start db a", "start httpd a"),
        seen.stream().filter(action -> !action.contains("fs")).toList());
    assertEquals(Set.of("fs a"), runningAt.get("start db a"));
  }

  @Test
  void earlierGroupsKeepRunningWhileALaterOneCannotStop() {
    start(spec(true, true, true));
    begin("a", FaultKind.STOP_FAILS);

    assertEquals(List.of(), actionsAfter(() -> operate(TestRecords.standby("a"))));
    assertEquals(new Hold.StopFailed("a"), record().group("httpd").hold());
  }

  @Test
  void addressMovesOnlyWhenTheGroupBeforeItRuns() {
    start(
        spec(true, true, true)
                .replace(
                    "{a: {}, b: {}}",
                    "{a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}")
                .replace(
                    "groups:\n",
                    "groups:\n  ip: {resources: {ip: {type: elastic-ip, allocation: eipalloc-1}}}\n")
            + "  - {type: order, first: db, then: ip}\n");
    Address address = record().spec().addresses().findFirst().orElseThrow();
    operate(TestRecords.move("ip", "a", null));
    pass(Duration.ofMinutes(1));

    operate(TestRecords.standby("a"));
    for (int i = 0;
        i < 2_400
            && !cloud.addresses().place(record().spec(), address).equals(new Place.AtNode("b"));
        i++) {
      pass(Duration.ofMillis(100));
    }

    assertEquals(new Place.AtNode("b"), cloud.addresses().place(record().spec(), address));
    assertTrue(actions.contains("start db b"), actions::toString);
  }

  @Test
  void adoptedServiceIsRestartedAfterACrashWhileTheGroupBeforeItIsStillStarting() {
    String managed = spec(true, true, false);
    apply(boot(managed.replace("{resources:", "{managed: false, resources:")));
    pass(Duration.ofMinutes(1));
    begin("a", FaultKind.FOREIGN_START, 1);
    pass(Duration.ofMinutes(1));
    begin("a", FaultKind.START_HANGS, 2);
    apply(managed);
    pass(Duration.ofSeconds(20));
    actions.clear();

    begin("a", FaultKind.SERVICE_CRASH, 1);
    pass(Duration.ofSeconds(20));

    assertEquals(
        List.of("stop db a", "start db a"),
        actions.stream().filter(action -> action.contains("db")).toList());
    assertFalse(runningAt.getOrDefault("start db a", Set.of()).contains("fs a"));
  }

  /** Applies a first spec while fs, the first group of the chain, starts on no node. */
  private void startWithBrokenFs(String yaml) {
    ClusterSpec spec = boot(yaml);
    machines.keySet().forEach(node -> begin(node, FaultKind.START_FAILS, CHAIN.size() - 1));
    apply(spec);
    pass(Duration.ofMinutes(3));
  }

  @Test
  void anOrderThatIsNotMandatoryDoesNotWaitForAGroupThatKeepsFailingToStart() {
    startWithBrokenFs(spec(false, true, false));

    assertEquals(List.of("a"), running("db"));
  }

  @Test
  void anOrderThatIsNotMandatoryDoesNotWaitForAGroupThatWaitsForAStuckOne() {
    startWithBrokenFs(
        spec(false, true, false).replace("db, mandatory: false", "db, mandatory: true"));

    assertEquals(List.of(), running("db"));
    assertEquals(List.of("a"), running("httpd"));
  }
}
