package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.Namespace;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Both nodes of the Patroni recipe claim to be the primary, and the owner's check is then refused.
 * A refusal is the quickest way to fail, so three of them take less than the promised two seconds.
 */
@OnDemand
final class PatroniTieTest extends RecipeCase {
  private static final String IS_PRIMARY =
      "curl -sf 127.0.0.1:8008/primary | grep -q '\"state\": \"running\"'";
  private static final String REFUSE =
      "nft 'table inet tie { chain in { type filter hook input priority 0;"
          + " iif lo tcp dport 8008 reject with tcp reset; }; }'";
  private static final String ACCEPT = "nft delete table inet tie";

  PatroniTieTest() {
    super(Recipe.PATRONI);
  }

  /** A paused Patroni that has lost etcd answers by the role of its own PostgreSQL. */
  @BeforeAll
  void promoteTheReplicaToo() throws Exception {
    VirtualMachine replica = trial.bed.peerOf(trial.owner());
    replica.sh("patronictl -c /etc/patroni/config.yml pause --wait");
    for (VirtualMachine node : trial.bed.nodes()) {
      node.sh("systemctl stop etcd");
    }
    replica.sh(
        "PGPASSWORD=password-of-the-bed psql -h 127.0.0.1 -U postgres -c 'select pg_promote()'");
    awaitLastingTie();
  }

  private void awaitLastingTie() throws Exception {
    for (VirtualMachine node : trial.bed.nodes()) {
      node.await("a claim to be the primary", () -> node.run(IS_PRIMARY).code() == 0);
    }
    // The controller honours a tie once it has seen it for longer than one run of the check.
    for (int run = 0; run < 2; run++) {
      Thread.sleep(Duration.ofSeconds(4));
      trial.bed.lambda().runSchedule();
    }
  }

  @Test
  void refusalsForASecondAndAHalfMoveNothing() throws Exception {
    Instant lastMove = trial.bed.api().lastChange();

    for (int round = 0; round < 5; round++) {
      networkOfOwner().sh(REFUSE + "; sleep 1.5; " + ACCEPT);
      Thread.sleep(Duration.ofSeconds(2));
    }

    assertEquals(lastMove, trial.bed.api().lastChange());
  }

  @Test
  void lastingRefusalsMoveTheAddressAfterTwoSeconds() throws Exception {
    VirtualMachine owner = trial.owner();
    Namespace network = networkOfOwner();
    Instant began = Instant.now();

    network.sh(REFUSE);
    trial.bed.await("the move", () -> !trial.owner().equals(owner));

    Duration untilCall = Duration.between(began, trial.bed.api().lastChange());
    System.out.println("From the first refusal to the moving call: " + untilCall);
    network.sh(ACCEPT);
    awaitLastingTie();
    assertTrue(untilCall.compareTo(Duration.ofSeconds(2)) >= 0, untilCall::toString);
  }

  private Namespace networkOfOwner() {
    return trial.bed.vpc().of(trial.owner().host());
  }
}
