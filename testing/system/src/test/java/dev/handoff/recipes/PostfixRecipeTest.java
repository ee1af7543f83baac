package dev.handoff.recipes;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.Host;
import dev.handoff.testbed.OfRecipe;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testbed.Vpc;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The Postfix recipe, and the routes and rules of a node that sends from its floating address. */
@OfRecipe("postfix")
final class PostfixRecipeTest extends RecipeCase {
  private static final String FLOATING = "10.0.1.50";

  PostfixRecipeTest() {
    super(Recipe.POSTFIX);
  }

  private static boolean sendsFrom(VirtualMachine node, String source, String destination)
      throws Exception {
    return node.sh("ip route get " + destination).contains("src " + source + " ");
  }

  @Test
  void theReceiverGetsAllMailFromTheFloatingAddressAfterAMove() throws Exception {
    play(Event.MOVE);
  }

  @Test
  void mailThatTheBackupHasDeferredLeavesWithinTwoMinutesOfAMove() throws Exception {
    VirtualMachine backup = trial.bed.peerOf(trial.owner());
    backup.sh("echo Subject: test | sendmail b@example.org");
    backup.await("deferred mail", () -> backup.sh("postqueue -j").contains("\"deferred\""));

    trial.bed.handoff("move relay " + backup.name()).orFail();

    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> backup.sh("postqueue -j").isEmpty());
    trial.bed.handoff("clear relay").orFail();
    trial.awaitRest();
  }

  @Test
  void theOwnerStillSendsFromTheAddressAfterItsRoutesWereReplaced() throws Exception {
    VirtualMachine owner = trial.owner();

    owner.sh("ip route flush proto 104; ip route del default; ip route add default via 10.0.1.1");

    owner.await("the source", () -> sendsFrom(owner, FLOATING, Host.SERVERS.primary()));
    assertTrue(sendsFrom(owner, owner.host().primary(), Vpc.RESOLVER));
    assertTrue(sendsFrom(owner, owner.host().primary(), Vpc.METADATA));
  }

  @Test
  void theBeaconReachesTheStoreFromThePrimaryAddress() throws Exception {
    VirtualMachine owner = trial.owner();
    assertTrue(sendsFrom(owner, FLOATING, Vpc.ENDPOINTS));
    owner.sh("systemctl kill --signal=KILL --kill-whom=main handoff-beacon");

    // Java's sockets are those of IPv6, so ss shows each address in brackets.
    String connections = "ss -Htn state established dport = :443 | tr -d ']'";
    owner.await("a connection", () -> owner.sh(connections).contains(owner.host().primary() + ":"));

    assertFalse(owner.sh(connections).contains(FLOATING));
  }

  @Test
  void theAddressIsRoutedLikeTheOwnOneWhileOtherToolsChangeRules() throws Exception {
    VirtualMachine owner = trial.owner();
    String model = " from " + owner.host().primary() + " lookup 101";
    String copy = "ip rule show from " + FLOATING;

    owner.sh("ip rule add" + model);
    owner.await("the copy", () -> owner.sh(copy).contains("lookup 101"));
    owner.sh("ip rule del from " + FLOATING);
    owner.await("the copy again", () -> owner.sh(copy).contains("lookup 101"));
    owner.sh("ip rule del" + model);
    owner.await("the end of the copy", () -> owner.sh(copy).isEmpty());
  }
}
