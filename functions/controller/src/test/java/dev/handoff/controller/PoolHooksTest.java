package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Pools.Hook;
import dev.handoff.controller.port.Pools.Result;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.Notice;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A launch hook keeps bad machines out of a pool, and must not cost it a good one. */
class PoolHooksTest {
  private static final Specs PROXY =
      Specs.twoMembers().resources(Specs.EIP, Specs.service("httpd", Service.Runs.EVERYWHERE));
  private static final Duration A_MINUTE = Duration.ofSeconds(61);

  private final TestCluster cluster = TestCluster.serving(PROXY.spec());

  private static ResourceReport httpd(State state, long failures) {
    return new ResourceReport(
        "httpd",
        state,
        failures,
        failures == 0 ? null : "exited with 1",
        null,
        null,
        null,
        null,
        false,
        null,
        null);
  }

  private void join(ResourceReport report) {
    cluster.launch("i-3");
    cluster.node("i-3").reports(report);
    cluster.node("i-3").beat();
    cluster.evaluate(Trigger.FIRST_BEAT);
    report(report);
  }

  private void report(ResourceReport report) {
    cluster.node("i-3").reports(report);
    cluster.advance(2);
    cluster.evaluate(Trigger.SCHEDULE);
  }

  private boolean isLaunched(String node) {
    return cluster.pools.isCompleted(node, Hook.LAUNCH);
  }

  @Test
  void aMemberWhoseFirstStartFailedIsKeptOnceItsServiceHasRunForAMinute() {
    int mails = cluster.notifier.delivered().size();
    join(httpd(State.FAILED, ResourceReport.FATAL));
    report(httpd(State.RUNNING, ResourceReport.FATAL));
    boolean early = isLaunched("i-3");

    cluster.after(A_MINUTE);

    assertFalse(early);
    assertTrue(isLaunched("i-3"));
    assertEquals(List.of(), cluster.notifier.delivered().stream().skip(mails).toList());
  }

  @Test
  void aMemberThatWasKeptAfterAFailedStartCanTakeOver() {
    join(httpd(State.FAILED, ResourceReport.FATAL));
    report(httpd(State.RUNNING, ResourceReport.FATAL));
    cluster.after(A_MINUTE);

    cluster.node("i-1").notice(Notice.LIFECYCLE);
    cluster.node("i-2").notice(Notice.LIFECYCLE);
    cluster.advance(4);

    assertEquals("i-3", cluster.owner());
  }

  @Test
  void theMinuteBeginsWhenTheServiceRunsAndNotWhenItLastFailed() {
    join(httpd(State.FAILED, ResourceReport.FATAL));
    cluster.after(Duration.ofMinutes(2));

    report(httpd(State.RUNNING, ResourceReport.FATAL));

    assertFalse(isLaunched("i-3"));
  }

  @Test
  void aServiceThatCrashesBetweenTwoEvaluationsKeepsTheHookWaiting() {
    join(httpd(State.RUNNING, 1));

    for (int crashes = 2; crashes < 10; crashes++) {
      cluster.node("i-3").reports(httpd(State.RUNNING, crashes));
      cluster.after(A_MINUTE);
    }

    assertFalse(isLaunched("i-3"));
  }

  @Test
  void aCheckThatCannotBeMadeDelaysTheHookForAMinute() {
    join(httpd(State.UNKNOWN, 0));
    boolean early = isLaunched("i-3");

    cluster.after(A_MINUTE);

    assertFalse(early);
    assertTrue(isLaunched("i-3"));
  }

  @Test
  void aMemberThatHasOnlyMissedAStartIsKeptAfterAMinute() {
    join(httpd(State.UNKNOWN, 0));
    String name = cluster.spec.cluster();
    var found = (ClusterStore.Reading.Found) cluster.store.read(name);
    var missed =
        RuntimeConstraint.withoutRequester("web", "i-3", RuntimeConstraint.Kind.START_FAILED, null);
    cluster.store.commit(name, found.version(), found.record().withConstraints(List.of(missed)));

    report(httpd(State.RUNNING, 0));
    cluster.after(A_MINUTE);

    assertTrue(isLaunched("i-3"));
    assertEquals(List.of(), cluster.record().constraints());
  }

  @Test
  void aMemberThatServesIsKeptAtOnce() {
    cluster.terminate("i-1");
    cluster.terminate("i-2");
    cluster.schedule();

    join(httpd(State.RUNNING, 1));
    report(httpd(State.RUNNING, 1));

    assertTrue(cluster.node("i-3").isActive("web"));
    assertTrue(isLaunched("i-3"));
  }

  @Test
  void aCompletionThatCameBeforeTheLaunchHookWaitedIsRepeated() {
    cluster.pools.hooksAnswer(new Result.NoHookWaiting());
    join(httpd(State.RUNNING, 0));
    cluster.pools.hooksAnswer(null);

    cluster.schedule();
    int calls = cluster.pools.hookCalls();
    cluster.schedule();

    assertTrue(isLaunched("i-3"));
    assertEquals(calls, cluster.pools.hookCalls(), "a confirmed completion is not repeated");
  }

  @Test
  void aCompletionThatCameBeforeTheTerminateHookWaitedIsRepeated() {
    cluster.pools.hooksAnswer(new Result.NoHookWaiting());
    cluster.node("i-2").notice(Notice.LIFECYCLE);
    cluster.advance(2);
    cluster.pools.hooksAnswer(null);

    cluster.schedule();

    assertTrue(cluster.pools.isCompleted("i-2", Hook.TERMINATE));
  }

  @Test
  void aPoolWithoutHooksIsAskedOnlyForAsLongAsAHookWouldWait() {
    cluster.pools.hooksAnswer(new Result.NoHookWaiting());
    join(httpd(State.RUNNING, 0));
    cluster.after(Hook.LAUNCH.timeout());
    int calls = cluster.pools.hookCalls();

    cluster.schedule();

    assertEquals(calls, cluster.pools.hookCalls());
  }

  @Test
  void aScheduledEventMovesTheGroupAndCompletesNoHook() {
    cluster.node("i-1").notice(Notice.SCHEDULED_EVENT);

    cluster.advance(4);

    assertEquals("i-2", cluster.owner());
    assertFalse(cluster.pools.isCompleted("i-1", Hook.TERMINATE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"REBALANCE", "LIFECYCLE"})
  void onlyANodeThatWillSurelyGoIsDrainedToABackupThatIsNotReached(Notice notice) {
    OutsideCheck check = BackupReachTest.CHECK;
    TestCluster pair =
        TestCluster.serving(
            PROXY
                .spec()
                .withEachGroup(group -> group.withOutside(check))
                .withLink(LinkSpec.DEFAULT));
    var passes =
        new OutsideReport(
            "web", "i-2", 1, OutsideReport.idOf(check), pair.node("i-2").bootId(), null);
    pair.node("i-1").findsOutside(passes);
    pair.schedule();
    pair.node("i-1")
        .findsOutside(
            new OutsideReport(
                "web",
                "i-2",
                1,
                OutsideReport.idOf(check),
                passes.boot(),
                new OutsideReport.Failure(1, "no answer")));
    pair.schedule();
    pair.schedule();
    assertTrue(pair.record().node("i-2").readiness("web").outsideCheckFinding().isPresent());

    pair.node("i-1").notice(notice);
    pair.advance(5);

    assertEquals(notice == Notice.LIFECYCLE ? "i-2" : "i-1", pair.owner());
  }

  @Test
  void destroyLetsAWaitingInstanceGoOnAndRemovesTheHooks() {
    join(httpd(State.STARTING, 0));

    cluster.operate(new OperatorCommand.Destroy(null));

    assertTrue(isLaunched("i-3"));
    assertTrue(cluster.pools.hasLostItsHooks(Specs.POOL));
  }

  @Test
  void aSpecThatKeepsThePoolKeepsItsHooks() {
    cluster.apply(
        cluster
            .spec
            .withoutMembers()
            .withLimits(new Limits(5, Duration.ofHours(1), Duration.ZERO)));

    assertFalse(cluster.pools.hasLostItsHooks(Specs.POOL));
  }

  @Test
  void destroySaysHowToRemoveAHookThatItCouldNot() {
    cluster.pools.hooksAnswer(new Result.Failed("not authorized"));

    var reply =
        assertInstanceOf(
            Operator.Reply.Done.class, cluster.operate(new OperatorCommand.Destroy(null)));

    assertTrue(reply.message().contains("aws autoscaling delete-lifecycle-hook"), reply::message);
  }
}
