package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.Fence;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.NodePoweredOff;
import dev.handoff.events.Hold;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Concurrent changes while an evaluation waits for the cloud. */
class MeanwhileTest {

  private final TestCluster testCluster = TestCluster.serving(Specs.twoNodes().spec());
  private final long began = testCluster.clock.nanos();

  @Test
  void noCallIsMadeOnceTheClusterIsOnHold() {
    int before = testCluster.addresses.calls().size();
    testCluster.node("node-a").leave();

    evaluate(new Meanwhile(() -> commit(record -> record.withHold(new Hold.AllUnreachable()))));

    assertEquals(before, testCluster.addresses.calls().size());
  }

  @Test
  void noCallIsMadeOnceTheTargetIsIneligible() {
    int before = testCluster.addresses.calls().size();
    testCluster.node("node-a").leave();

    evaluate(
        new Meanwhile(
            () -> commit(r -> r.withNodes(Map.of("node-b", r.node("node-b").withStandby(true))))));

    assertEquals(before, testCluster.addresses.calls().size());
  }

  @Test
  void noCallIsMadeOnceMaintenanceHasBegun() {
    int before = testCluster.addresses.calls().size();
    testCluster.node("node-a").leave();

    evaluate(new Meanwhile(() -> commit(record -> record.withMaintenance(true, null))));

    assertEquals(before, testCluster.addresses.calls().size());
  }

  @Test
  void slowCloudCallsDoNotCountAsNodeSilence() {
    testCluster.schedule();
    // By the wall clock the beats are old, and every locate call takes longer than a timeout.
    testCluster.clock.advance(testCluster.spec.beat().timeout().multipliedBy(2));

    Evaluation evaluation =
        new Evaluation(
            testCluster.ports.with(new SlowAddresses(testCluster.spec.beat().timeout())));
    testCluster.node("node-a").fail("web", "httpd", false);
    testCluster.node("node-a").beat();
    evaluation.run(testCluster.spec.cluster(), Trigger.SCHEDULE);

    assertEquals(List.of(), testCluster.events(ClusterEvent.NodeUnreachable.class));
  }

  @Test
  void nodeThatBeatsWhileTheEvaluationIsHeldUpIsNotPoweredOff() {
    TestCluster fencing = fencedPairWhoseOwnerIsLost();
    Killing first = Killing.atFirst(fencing.ports, "Fence.powerOff", Killing.Moment.BEFORE);
    assertThrows(
        Killing.Killed.class,
        () -> new Evaluation(first.ports()).run(fencing.spec.cluster(), Trigger.BEAT));
    Addresses slow =
        new InterferingAddresses(
            fencing,
            1,
            () -> {
              fencing.clock.advance(Duration.ofSeconds(2));
              fencing.node("node-a").resume();
              fencing.actors.values().forEach(TestNode::beat);
            });

    new Evaluation(fencing.ports.with(slow)).run(fencing.spec.cluster(), Trigger.SCHEDULE);

    assertFalse(fencing.fence.isOff("node-a"));
  }

  @Test
  void functionThatWasPausedDuringItsLastReadPowersNothingOff() {
    TestCluster fencing = fencedPairWhoseOwnerIsLost();
    Ports real = fencing.ports;
    AtomicBoolean pauses = new AtomicBoolean();
    Time paused =
        new Time() {
          @Override
          public Instant now() {
            return real.time().now();
          }

          @Override
          public long nanos() {
            long before = real.time().nanos();
            fencing.clock.advance(Duration.ofMinutes(pauses.getAndSet(false) ? 3 : 0));
            return before;
          }

          @Override
          public void pause(Duration duration) {
            real.time().pause(duration);
          }
        };
    Fence fence =
        (node, current) -> {
          pauses.set(true);
          return real.fence().powerOff(node, current);
        };

    Outcome outcome =
        new Evaluation(with(fencing, fence, paused)).run(fencing.spec.cluster(), Trigger.BEAT);

    assertFalse(fencing.fence.isOff("node-a"));
    assertTrue(
        outcome.toString().contains("the read of its heartbeat took too long"), outcome::toString);
  }

  @Test
  void powerOffWaitsWhileTheBeatCannotBeReadAgain() {
    TestCluster fencing = fencedPairWhoseOwnerIsLost();
    Killing first = Killing.atFirst(fencing.ports, "Fence.powerOff", Killing.Moment.BEFORE);
    assertThrows(
        Killing.Killed.class,
        () -> new Evaluation(first.ports()).run(fencing.spec.cluster(), Trigger.BEAT));
    Addresses failing =
        new InterferingAddresses(fencing, 1, () -> fencing.channel.throttled("node-a", true));

    new Evaluation(fencing.ports.with(failing)).run(fencing.spec.cluster(), Trigger.SCHEDULE);
    boolean offMeanwhile = fencing.fence.isOff("node-a");
    fencing.channel.throttled("node-a", false);
    fencing.advance(3);

    assertFalse(offMeanwhile);
    assertTrue(fencing.fence.isOff("node-a"));
  }

  @Test
  void nothingIsPoweredOffOnceMaintenanceHasBegun() {
    TestCluster fencing = fencedPairWhoseOwnerIsLost();

    evaluateWithPausedPowerOff(
        fencing, () -> commit(fencing, it -> it.withMaintenance(true, null)));

    assertFalse(fencing.fence.isOff("node-a"));
  }

  @Test
  void nothingIsPoweredOffForARecordThatWasReplaced() {
    TestCluster fencing = fencedPairWhoseOwnerIsLost();
    ClusterRecord another = TestCluster.serving(fencing.spec).record();

    evaluateWithPausedPowerOff(fencing, () -> commit(fencing, _ -> another));

    assertFalse(fencing.fence.isOff("node-a"));
  }

  @Test
  void aPowerOffGetsItsEntryAlthoughItsCallerDiesAndTheNodeReboots() {
    TestCluster fencing = fencedPairWhoseOwnerIsLost();
    fencing.fence.slow("node-a", 1);
    Killing caller = Killing.atFirst(fencing.ports, "Fence.powerOff", Killing.Moment.AFTER);
    assertThrows(
        Killing.Killed.class,
        () -> new Evaluation(caller.ports()).run(fencing.spec.cluster(), Trigger.BEAT));

    fencing.node("node-a").reboot();
    fencing.advance(5);

    assertEquals(
        List.of("Handoff decided to power node-a off"),
        fencing.events(NodePoweredOff.class).stream().map(NodePoweredOff::describeAction).toList());
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void aRefusalLeavesAnEntryOnlyIfAnEarlierCallMayHaveBeenAccepted(boolean hasCalled, int entries) {
    TestCluster fencing = fencedPairWhoseOwnerIsLost();
    if (hasCalled) {
      fencing.fence.slow("node-a", 1);
      Killing caller = Killing.atFirst(fencing.ports, "Fence.powerOff", Killing.Moment.AFTER);
      assertThrows(
          Killing.Killed.class,
          () -> new Evaluation(caller.ports()).run(fencing.spec.cluster(), Trigger.BEAT));
    }
    fencing.fence.refuse("node-a", "scripted: not permitted");
    fencing.evaluate();
    fencing.schedule();

    fencing.node("node-a").reboot();
    fencing.advance(5);

    assertEquals("node-b", fencing.owner());
    assertEquals(entries, fencing.events(NodePoweredOff.class).size());
  }

  @Test
  void aLateAnswerAddsNoSecondEntryToAPowerOffThatWasUnconfirmedForLong() {
    TestCluster fencing = fencedPairWhoseOwnerIsLost();
    fencing.fence.slow("node-a", Integer.MAX_VALUE);
    for (int minute = 0; minute < 6; minute++) {
      fencing.schedule();
    }

    Fence late =
        (_, _) -> {
          fencing.node("node-a").reboot();
          fencing.advance(5);
          return new Fence.Fenced.NotYet("scripted: no answer");
        };
    new Evaluation(with(fencing, late, fencing.time)).run(fencing.spec.cluster(), Trigger.BEAT);

    assertEquals(1, fencing.events(NodePoweredOff.class).size(), fencing.events()::toString);
  }

  @Test
  void aPowerOffThatIsWithdrawnBeforeItsFirstCallGetsNoEntry() {
    TestCluster fencing = fencedPairWhoseOwnerIsLost();

    evaluateWithPausedPowerOff(
        fencing,
        () -> {
          fencing.node("node-a").reboot();
          fencing.node("node-a").beat();
        });
    fencing.advance(5);

    assertEquals("node-b", fencing.record().group("web").owner());
    assertEquals(List.of(), fencing.events(NodePoweredOff.class));
  }

  @Test
  void anEarlierPowerOffDoesNotReleaseANodeThatWasStartedAgain() {
    TestCluster fencing = fencedPairWhoseOwnerIsLost();
    List<String> calls = new ArrayList<>();
    Fence fence =
        (node, current) -> {
          calls.add(node.name());
          return fencing.fence.powerOff(node, current);
        };
    int movesBefore = fencing.addresses.calls().size();
    Runnable afterTheFailover =
        () -> {
          if (fencing.addresses.calls().size() == movesBefore + 1) {
            fencing.node("node-a").reboot();
            fencing.advance(3);
            fencing.operate(TestRecords.move("web", "node-a", null));
            fencing.advance(4);
            assertEquals("node-a", fencing.owner());
            loseOwner(fencing);
          }
        };
    Ports ports = with(fencing, fence, fencing.ports.time());

    new Evaluation(ports.with(new InterferingAddresses(fencing, 10, afterTheFailover)))
        .run(fencing.spec.cluster(), Trigger.SCHEDULE);

    assertEquals(List.of("node-a", "node-a"), calls, () -> fencing.events().toString());
  }

  @Test
  void nodeWithABeatBetweenTwoEmptyReadsIsNotUnreachable() {
    NodeSpec node = testCluster.spec.node("node-b").orElseThrow();
    testCluster.channel.forget(testCluster.spec, node);
    Runnable heard =
        () ->
            commit(record ->
                record.withNodes(
                    Map.of(
                        "node-b",
                        record
                            .node("node-b")
                            .withLastBeat(
                                LastBeat.of("another boot", 1, testCluster.clock.now())))));

    new Evaluation(with(testCluster, testCluster.fence, new Once(heard)))
        .run(testCluster.spec.cluster(), Trigger.BEAT);

    List<ClusterEvent.NodeUnreachable> silences =
        testCluster.events(ClusterEvent.NodeUnreachable.class);
    assertTrue(
        testCluster.clock.nanos() - began >= 2 * testCluster.spec.beat().timeout().toNanos()
            || silences.isEmpty(),
        "a whole timeout has to pass since then: " + silences);
  }

  private static TestCluster fencedPairWhoseOwnerIsLost() {
    TestCluster fencing = TestCluster.serving(Specs.twoNodes().fence(Fencing.STOP).spec());
    loseOwner(fencing);
    return fencing;
  }

  private static void loseOwner(TestCluster fencing) {
    fencing.node("node-a").die();
    fencing.advance(5);
    fencing.node("node-b").reportMissed(fencing.node("node-a"), Duration.ofSeconds(5));
    fencing.node("node-b").beat();
  }

  /** Runs an evaluation, and an action between its decision to fence and its first call. */
  private static void evaluateWithPausedPowerOff(TestCluster cluster, Runnable meanwhile) {
    Ports real = cluster.ports;
    AtomicBoolean isFirst = new AtomicBoolean(true);
    Fence fence =
        (node, current) -> {
          if (!isFirst.getAndSet(false)) {
            return new Fence.Fenced.NotYet("scripted: only the first call is tested");
          }
          meanwhile.run();
          return real.fence().powerOff(node, current);
        };
    new Evaluation(with(cluster, fence, real.time())).run(cluster.spec.cluster(), Trigger.BEAT);
    assertFalse(isFirst.get(), "no power-off was due");
  }

  private static Ports with(TestCluster cluster, Fence fence, Time time) {
    Ports ports = cluster.ports;
    return Ports.withoutPools(
        ports.store(),
        ports.channel(),
        ports.addresses(),
        ports.journal(),
        ports.notifier(),
        fence,
        time);
  }

  private void evaluate(Addresses addresses) {
    Outcome outcome =
        new Evaluation(testCluster.ports.with(addresses))
            .run(testCluster.spec.cluster(), Trigger.BEAT);
    assertTrue(outcome instanceof Outcome.Evaluated, outcome::toString);
  }

  private void commit(UnaryOperator<ClusterRecord> change) {
    commit(testCluster, change);
  }

  private static void commit(TestCluster testCluster, UnaryOperator<ClusterRecord> change) {
    String cluster = testCluster.spec.cluster();
    Reading.Found found = (Reading.Found) testCluster.store.read(cluster);
    testCluster.store.commit(cluster, found.version(), change.apply(found.record()));
  }

  /** Runs an action during the first pause. */
  private final class Once implements Time {

    private @Nullable Runnable what;

    Once(Runnable what) {
      this.what = what;
    }

    @Override
    public Instant now() {
      return testCluster.clock.now();
    }

    @Override
    public long nanos() {
      return testCluster.clock.nanos();
    }

    @Override
    public void pause(Duration duration) {
      testCluster.clock.pause(duration);
      Runnable first = what;
      what = null;
      if (first != null) {
        first.run();
      }
    }
  }

  /** A cloud that answers slowly. */
  private final class SlowAddresses extends Passing {

    private final Duration each;

    SlowAddresses(Duration each) {
      this.each = each;
    }

    @Override
    public List<Located> locate(ClusterSpec spec, List<Address> addresses) {
      testCluster.clock.advance(each);
      return super.locate(spec, addresses);
    }
  }

  /** Runs an action just before the calls are made. */
  private final class Meanwhile extends Passing {

    private final Runnable what;

    Meanwhile(Runnable what) {
      this.what = what;
    }

    @Override
    public List<Moved> move(ClusterSpec spec, List<Move> moves, BooleanSupplier current) {
      what.run();
      return super.move(spec, moves, current);
    }
  }

  private class Passing implements Addresses {
    @Override
    public List<Located> locate(ClusterSpec spec, List<Address> addresses) {
      return testCluster.addresses.locate(spec, addresses);
    }

    @Override
    public List<Moved> move(ClusterSpec spec, List<Move> moves, BooleanSupplier current) {
      return testCluster.addresses.move(spec, moves, current);
    }

    @Override
    public List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier current) {
      return testCluster.addresses.release(spec, addresses, current);
    }

    @Override
    public List<Moved> fallBack(
        ClusterSpec spec, List<Address.Route> routes, BooleanSupplier current) {
      throw new UnsupportedOperationException("the spec has no fallback");
    }

    @Override
    public Duration lateBound() {
      return testCluster.addresses.lateBound();
    }
  }
}
