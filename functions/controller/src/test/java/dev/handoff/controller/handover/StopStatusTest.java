package dev.handoff.controller.handover;

import static dev.handoff.controller.handover.Scene.AWAY;
import static dev.handoff.controller.handover.Scene.EIP;
import static dev.handoff.controller.handover.Scene.NOON;
import static dev.handoff.controller.handover.Scene.httpd;
import static dev.handoff.controller.handover.Scene.web;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.handover.Holders.StopStatus;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.liveness.LivenessVerdict.Unreachable.Caveat;
import dev.handoff.controller.port.Fence.Fenced;
import dev.handoff.controller.record.Holder;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.BeaconReport;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec.TargetRole;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The table of holders. node-a was ordered to start under epoch 4, and node-b owns epoch 5. */
class StopStatusTest {

  private static final ResourceReport FAILED_FOR_GOOD =
      ResourceReport.basic("httpd", State.FAILED, ResourceReport.FATAL, "no config");

  private final Scene scenario =
      new Scene()
          .selfFencing()
          .in(new Phase.Releasing(AWAY, NOON.plusSeconds(5)))
          .ownedBy("node-b")
          .heldBy("node-a", new Holder(4, "boot-1", false))
          .reported("node-a", 5, Role.BACKUP);

  @ParameterizedTest
  @CsvSource({
    "5, BACKUP, STOPPED, CLEAR",
    "5, BACKUP, FAILED, CLEAR",
    "5, BACKUP, RUNNING, STOPPING",
    "5, STOPPING, STOPPED, STOPPING",
    "5, STOP_FAILED, FAILED, UNCLEAN",
    "5, UNMANAGED, RUNNING, STOPPING",
    "4, BACKUP, STOPPED, STOPPING",
    "4, ACTIVE, RUNNING, STOPPING",
    "4, FAILED, FAILED, STOPPING"
  })
  void reachableNodeIsJudgedByItsReport(
      long epoch, Progress progress, State state, StopStatus expected) {
    scenario.prints("node-a", web(epoch, progress), httpd(state));

    assertEquals(expected, clearance());
  }

  @ParameterizedTest
  @CsvSource({
    "ACTIVE, STOP, NONE, CLEAR",
    "ACTIVE, IGNORE, NONE, CLEAR",
    "ACTIVE, IGNORE, STOP, UNCLEAN",
    "UNMANAGED, STOP, NONE, STOPPING",
    "UNMANAGED, REBOOT, NONE, STOPPING",
    "UNMANAGED, IGNORE, NONE, CLEAR"
  })
  void unreachableNodeIsJudgedBySelfFencingAndFencing(
      Progress last, SelfFencing.Action selfFencing, Fencing fence, StopStatus expected) {
    scenario.saidLast("node-a", web(4, last), httpd(State.RUNNING));
    scenario.selfFencing = new SelfFencing(Duration.ofSeconds(3), selfFencing);
    scenario.fence = fence;

    assertEquals(expected, clearance());
  }

  @ParameterizedTest
  @CsvSource({
    "BACKUP, STOPPED, CLEAR",
    "STOP_FAILED, FAILED, STOPPING",
    "UNMANAGED, UNKNOWN, STOPPING"
  })
  void nodeThatShutDownIsJudgedByItsLastBeat(Progress progress, State state, StopStatus expected) {
    scenario.fencing().saidGoodBye("node-a", web(4, progress), httpd(state));

    assertEquals(expected, clearance());
  }

  @ParameterizedTest
  @EnumSource(Role.class)
  void nodeIsNotClearWhileAnOrderOfItsEpochIsStored(Role role) {
    scenario.saidLast("node-a", web(4, Progress.ACTIVE)).reported("node-a", 4, role);

    assertEquals(StopStatus.STOPPED, clearance());
  }

  @Test
  void nodeThatHasGivenUpNeedNotAcknowledge() {
    scenario.prints("node-a", web(4, Progress.FAILED), FAILED_FOR_GOOD);

    assertEquals(StopStatus.CLEAR, clearance());
  }

  @Test
  void nodeWhoseFailuresAreForgivenMustAcknowledge() {
    scenario.prints("node-a", web(4, Progress.FAILED), FAILED_FOR_GOOD);
    scenario.forgiven("node-a", Map.of("httpd", ResourceReport.FATAL));

    assertEquals(StopStatus.STOPPING, clearance());
  }

  @Test
  void nodeThatGaveUpUnderAnEarlierEpochMustAcknowledge() {
    scenario.prints("node-a", web(3, Progress.FAILED), FAILED_FOR_GOOD);

    assertEquals(StopStatus.STOPPING, clearance());
  }

  @Test
  void nodeWithAPartialOrderMustAcknowledge() {
    scenario.prints("node-a", web(4, Progress.FAILED), FAILED_FOR_GOOD);
    scenario.heldBy("node-a", new Holder(4, "boot-1", true));

    assertEquals(StopStatus.STOPPING, clearance());
  }

  @Test
  void nodeWithAnUnknownOrderMustAcknowledge() {
    scenario.prints("node-a", web(4, Progress.FAILED), FAILED_FOR_GOOD).heldBy("node-a", 4);

    assertEquals(StopStatus.STOPPING, clearance());
  }

  @Test
  void rebootedNodeNeedNotAcknowledge() {
    scenario.prints("node-a", web(0, Progress.BACKUP), httpd(State.STOPPED));
    scenario.heldBy("node-a", new Holder(4, "boot-0", false));

    assertEquals(StopStatus.CLEAR, clearance());
  }

  @Test
  void nodeThatMissesTheDeadlineIsUnclean() {
    scenario.in(new Phase.Releasing(AWAY, NOON));

    assertEquals(StopStatus.UNCLEAN, clearance());
  }

  @Test
  void nodeThatMissesTheDeadlineIsClearWhereRunningTwiceIsAllowed() {
    scenario.in(new Phase.Releasing(AWAY, NOON)).selfFencing = SelfFencing.IGNORE;

    assertEquals(StopStatus.CLEAR, clearance());
  }

  @Test
  void nodeThatIsPoweredOffIsClear() {
    scenario.fences.put("node-a", new Fenced.Off());

    assertEquals(StopStatus.CLEAR, clearance());
  }

  @Test
  void nodeThatIsRemovedFromTheSpecIsClear() {
    scenario.outOfTheSpec.add("node-a");

    assertEquals(StopStatus.CLEAR, clearance());
  }

  @Test
  void unreadableNodeIsWaitedFor() {
    scenario.verdicts.put("node-a", LivenessVerdict.Unreadable.withoutRecheck("throttled"));

    assertEquals(StopStatus.STOPPING, clearance());
  }

  @Test
  void groupWithoutExclusiveServicesHasNothingToStop() {
    scenario.prints("node-a", web(4, Progress.ACTIVE)).resources = List.of(EIP);

    assertEquals(StopStatus.CLEAR, clearance());
  }

  @Test
  void serviceThatTheSpecHasDroppedStillCounts() {
    scenario.saidGoodBye("node-a", web(4, Progress.STOP_FAILED), httpd(State.FAILED));
    scenario.resources = List.of(EIP);

    assertEquals(StopStatus.STOPPING, clearance());
  }

  @Test
  void unmanagedServiceIsNotWaitedFor() {
    scenario.prints("node-a", web(5, Progress.STOPPING), httpd(State.RUNNING));
    scenario.own =
        Map.of("httpd", new ResourceOptions(Meta.PACEMAKER, TargetRole.STARTED, false, true));

    assertEquals(StopStatus.CLEAR, clearance());
  }

  @Test
  void unreadableNodeWithoutAKnownOrderIsNotFenced() {
    scenario.fencing().in(new Phase.Releasing(AWAY, NOON)).heldBy("node-a", 4);
    scenario.verdicts.put("node-a", LivenessVerdict.Unreadable.withoutRecheck("throttled"));

    assertEquals(StopStatus.STOPPING, clearance());
  }

  @Test
  void nodeThatRefusesItsFirstPlanIsClearOnceItHasTheBackupOrder() {
    scenario.prints("node-a", web(5, Progress.BACKUP));

    assertEquals(StopStatus.CLEAR, clearance());
  }

  @Test
  void refusalFromBeforeTheBackupOrderProvesNothing() {
    Beat beat =
        Beat.builder("c", "node-a", "boot-1")
            .beacon(BeaconReport.EMPTY.withPlanRefusal("no"))
            .build();
    scenario.verdicts.put("node-a", LivenessVerdict.Alive.viaStore(beat));

    assertEquals(StopStatus.STOPPING, clearance());
  }

  @Test
  void unreachableNodeIsClearOfAGroupThatWasRenamedSince() {
    scenario.saidLast("node-a", new GroupReport("old", 4, Progress.ACTIVE), httpd(State.RUNNING));

    assertEquals(StopStatus.CLEAR, clearance());
  }

  @Test
  void lostNodeIsNotClearBeforeAPeerHasReleasedIt() {
    Beat last = Scene.word("node-a", web(4, Progress.ACTIVE), httpd(State.RUNNING));
    scenario.verdicts.put(
        "node-a",
        new LivenessVerdict.Unreachable(
            last, "", Duration.ofSeconds(2), Set.of(Caveat.LEASE_MAY_LAST)));

    assertEquals(StopStatus.STOPPED, clearance());
  }

  private StopStatus clearance() {
    return Holders.stopStatusOf(scenario.context(), scenario.assignment, "node-a");
  }
}
