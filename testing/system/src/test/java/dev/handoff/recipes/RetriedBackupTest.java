package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Program;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;

/** A past failure must not keep a healthy backup idle while clients are down. */
@OnDemand
final class RetriedBackupTest extends RecipeCase {

  /** An attempt is due after 50 s, and the next scheduled evaluation may be a minute later. */
  private static final Duration MAX_DOWNTIME = Duration.ofMinutes(3);

  RetriedBackupTest() {
    super(Recipe.HAPROXY, "");
  }

  @Test
  void aBackupThatOnceFailedItsProbationTakesOverFromABrokenProxy() throws Exception {
    TestBed bed = trial.bed;
    StoredCluster stored = bed.stored("web");
    VirtualMachine owner = trial.owner();
    VirtualMachine backup = bed.peerOf(owner);
    failProbationOf(backup, stored);

    Instant crashed = Instant.now();
    owner.sh("echo no-such-keyword >>/etc/haproxy/haproxy.cfg; " + recipe.crash());
    bed.await("the failure of HAProxy", stored::hasFailures);
    String statusDuringOutage = bed.handoff("status").output();

    awaitAnswerFrom(backup, crashed.plus(MAX_DOWNTIME));
    System.out.printf(
        "clients were down for %d s%n", Duration.between(crashed, Instant.now()).toSeconds());
    assertContains("the next attempt on " + backup.name() + " is due at", statusDuringOutage);
    assertContains("web is tried again on " + backup.name(), bed.handoff("history").output());
  }

  /**
   * Moves the group to the backup, and pauses that node's beacon until the move is rolled back. A
   * crash of HAProxy would not do, because its fail-count is ignored once HAProxy has recovered.
   */
  private void failProbationOf(VirtualMachine backup, StoredCluster stored) throws Exception {
    TestBed bed = trial.bed;
    VirtualMachine owner = bed.peerOf(backup);
    // The watchdog could otherwise end the pause before the heartbeat timeout has passed.
    backup.sh("systemctl service-watchdogs no");
    CompletableFuture<Program.Result> move =
        CompletableFuture.supplyAsync(() -> bed.handoff("move web " + backup.name()));
    bed.await("the move", () -> stored.servesOn("web", backup));

    backup.sh("systemctl kill --kill-who=main --signal=STOP handoff-beacon");
    bed.await("the rollback", () -> stored.servesOn("web", owner));
    backup.sh("systemctl kill --kill-who=main --signal=CONT handoff-beacon");

    Program.Result moved = move.join();
    assertEquals(1, moved.code(), moved::output);
    assertContains("rolled back", moved.output());
    bed.await("the backup's return", () -> stored.isAtRest() && isServedBy(owner));
    assertFalse(stored.hasFailures(), "a fail-count is left");
  }

  private void awaitAnswerFrom(VirtualMachine node, Instant deadline) throws Exception {
    try {
      Awaitility.await()
          .atMost(Duration.between(Instant.now(), deadline))
          .pollInterval(Duration.ofMillis(500))
          .until(() -> isServedBy(node));
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(
          "no answer from " + node.name() + " by " + deadline + "\n" + trial.bed.diagnosis(), e);
    }
  }

  private boolean isServedBy(VirtualMachine node) {
    return trial.owner().equals(node)
        && Program.of(trial.request(recipe.servers().getFirst())).run().code() == 0;
  }

  private static void assertContains(String expected, String output) {
    assertTrue(output.contains(expected), () -> "no '" + expected + "' in:\n" + output);
  }
}
