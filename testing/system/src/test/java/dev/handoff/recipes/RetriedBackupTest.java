package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ClusterEvent.RetryBegun;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Program;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A past failure must not keep a healthy backup idle while clients are down. */
@OnDemand
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RetriedBackupTest extends RecipeCase {

  /** An attempt is due after 50 s, and the next scheduled evaluation may be a minute later. */
  private static final Duration MAX_DOWNTIME = Duration.ofMinutes(3);

  private static final String CONFIGURATION = "/etc/nginx/nginx.conf";
  private static final String TYPO = "no-such-directive;";

  /** The nginx recipe runs its server only on the owner, so a backup cannot prove its recovery. */
  RetriedBackupTest() {
    super(Recipe.NGINX, "");
  }

  /** Runs first, because attempts back off if another outage has just ended. */
  @Test
  @Order(1)
  void aBackupWhoseServerCrashedOnProbationIsTriedAgain() throws Exception {
    TestBed bed = trial.bed;
    VirtualMachine owner = trial.owner();
    VirtualMachine backup = bed.peerOf(owner);
    failProbationOf(backup, recipe.crash(), "true");

    Instant crashed = breakServerOn(owner);

    String announcement = "the next attempt on " + backup.name() + " is due at";
    bed.await(announcement, () -> bed.handoff("status").output().contains(announcement));
    awaitAnswerFrom(backup, crashed);
    assertContains("web is tried again on " + backup.name(), bed.handoff("history").output());
  }

  @Test
  void aBackupThatWasOnlyUnreachableOnProbationTakesOverWithoutWaitingForAnAttempt()
      throws Exception {
    VirtualMachine owner = trial.owner();
    VirtualMachine backup = trial.bed.peerOf(owner);
    // The watchdog could otherwise end the pause before the heartbeat timeout has passed.
    backup.sh("systemctl service-watchdogs no");
    String signalBeacon = "systemctl kill --kill-who=main --signal=%s handoff-beacon";
    failProbationOf(backup, signalBeacon.formatted("STOP"), signalBeacon.formatted("CONT"));
    StoredCluster stored = trial.bed.stored("nginx");
    long firstEntry = stored.nextEntry();

    Instant crashed = breakServerOn(owner);

    awaitAnswerFrom(backup, crashed);
    assertEquals(
        List.of(),
        stored.eventsFrom(firstEntry).stream().filter(RetryBegun.class::isInstance).toList());
  }

  @AfterEach
  void repairBothNodes() throws Exception {
    TestBed bed = trial.bed;
    for (VirtualMachine node : bed.nodes()) {
      node.sh("sed -i '/%s/d' %s".formatted(TYPO, CONFIGURATION));
    }
    bed.handoff("cleanup web");
    String ready = bed.peerOf(trial.owner()).name() + " can take over";
    bed.await(ready, () -> bed.handoff("status").output().contains(ready));
  }

  /**
   * Moves the group to the backup, and makes that node fail until the move is rolled back.
   *
   * @param fault a script for the backup that begins the fault
   * @param repair a script for the backup that ends it
   */
  private void failProbationOf(VirtualMachine backup, String fault, String repair)
      throws Exception {
    TestBed bed = trial.bed;
    StoredCluster stored = bed.stored("nginx");
    VirtualMachine owner = bed.peerOf(backup);
    CompletableFuture<Program.Result> move =
        CompletableFuture.supplyAsync(() -> bed.handoff("move web " + backup.name()));
    bed.await("the move", () -> stored.servesOn("web", backup));

    backup.sh(fault);
    bed.await("the rollback", () -> stored.servesOn("web", owner));
    backup.sh(repair);

    Program.Result moved = move.join();
    assertEquals(1, moved.code(), moved::output);
    assertContains("rolled back", moved.output());
    bed.await("the backup's return", () -> stored.isAtRest() && isServedBy(owner));
  }

  /** Kills the server after spoiling its configuration, and returns when that happened. */
  private Instant breakServerOn(VirtualMachine node) throws Exception {
    Instant crashed = Instant.now();
    node.sh("echo '%s' >>%s; %s".formatted(TYPO, CONFIGURATION, recipe.crash()));
    return crashed;
  }

  private void awaitAnswerFrom(VirtualMachine node, Instant crashed) throws Exception {
    Instant deadline = crashed.plus(MAX_DOWNTIME);
    try {
      Awaitility.await()
          .atMost(Duration.between(Instant.now(), deadline))
          .pollInterval(Duration.ofMillis(500))
          .until(() -> isServedBy(node));
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(
          "no answer from " + node.name() + " by " + deadline + "\n" + trial.bed.diagnosis(), e);
    }
    System.out.printf(
        "clients were down for %d s%n", Duration.between(crashed, Instant.now()).toSeconds());
  }

  private boolean isServedBy(VirtualMachine node) {
    return trial.owner().equals(node)
        && Program.of(trial.request(recipe.servers().getFirst())).run().code() == 0;
  }

  private static void assertContains(String expected, String output) {
    assertTrue(output.contains(expected), () -> "no '" + expected + "' in:\n" + output);
  }
}
