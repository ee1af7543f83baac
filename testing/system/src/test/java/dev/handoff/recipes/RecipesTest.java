package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.recipes.LongConnection.Fate;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Delays;
import dev.handoff.testbed.LambdaService.Start;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * A sample of the recipes' table. It checks what happens, and leaves the seconds to {@link
 * RecipeTable}. In each event, the clients must be served again, and status and mails must agree.
 */
@Requires({
  Tool.ROOT,
  Tool.DEBOOTSTRAP,
  Tool.IPROUTE2,
  Tool.NFTABLES,
  Tool.MOTO,
  Tool.NGINX,
  Tool.DNSMASQ,
  Tool.CURL,
  Tool.SOCAT,
  Tool.DIG
})
final class RecipesTest {

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  @SuppressWarnings("NullAway.Init") // set before the first test
  abstract static class OnItsBed {

    private final Recipe recipe;
    Trial trial;

    OnItsBed(Recipe recipe) {
      this.recipe = recipe;
    }

    @BeforeAll
    void boots() throws Exception {
      trial = Trial.withHandoff(recipe, Build.OWN, Start.COLD);
    }

    @AfterAll
    void leavesNothingBehind() throws Exception {
      if (trial != null) {
        trial.close();
      }
    }

    Outcome play(Event event) throws Exception {
      Outcome outcome = trial.play(event);
      assertTrue(outcome.isServed(), outcome::toString);
      assertEquals(List.of(), outcome.disagreements());
      return outcome;
    }

    /** A busy machine may fail a few requests, but not as many as a wait for the cloud does. */
    static void assertClientsDidNotWaitForTheCloud(Outcome outcome) {
      Duration move = Delays.USUAL.answer().plus(Delays.USUAL.packets());
      assertTrue(outcome.gap().compareTo(move) < 0, outcome::toString);
    }
  }

  @Nested
  final class Haproxy extends OnItsBed {

    Haproxy() {
      super(Recipe.HAPROXY);
    }

    @Test
    void aFrozenProxyLosesTheAddress() throws Exception {
      VirtualMachine frozen = trial.owner();

      play(Event.HANG);

      assertNotEquals(frozen, trial.owner());
    }

    @Test
    void theProxyServesThroughARebootUntilItsAddressHasLeft() throws Exception {
      assertClientsDidNotWaitForTheCloud(play(Event.REBOOT));
    }
  }

  @Nested
  final class HaproxyActiveActive extends OnItsBed {

    HaproxyActiveActive() {
      super(Recipe.HAPROXY_ACTIVE_ACTIVE);
    }

    @Test
    void oneNodeServesBothAddressesAfterAPowerLoss() throws Exception {
      play(Event.POWER_LOSS);
    }
  }

  @Nested
  final class Nginx extends OnItsBed {

    Nginx() {
      super(Recipe.NGINX);
    }

    @Test
    void aPlannedMoveTellsTheClientsThatTheirConnectionsHaveEnded() throws Exception {
      Outcome outcome = play(Event.MOVE);

      assertEquals(Fate.CLOSED, outcome.download());
      assertEquals(Fate.CLOSED, outcome.idle());
    }

    @Test
    void aPlannedMoveStopsNothingWhileEc2IsDown() throws Exception {
      assertEquals(Fate.KEPT, play(Event.MOVE_WHILE_EC2_IS_DOWN).download());
    }
  }

  @Nested
  final class Unbound extends OnItsBed {

    Unbound() {
      super(Recipe.UNBOUND);
    }

    @Test
    void theOtherNodeAnswersFromTheFloatingAddressAfterAStandby() throws Exception {
      play(Event.STANDBY);
    }
  }

  abstract static class Tunnel extends OnItsBed {

    Tunnel(Recipe recipe) {
      super(recipe);
    }

    @Test
    void connectionsSurviveAPlannedMove() throws Exception {
      assertKeepsConnections(play(Event.MOVE));
    }

    @Test
    void connectionsSurviveAPowerLoss() throws Exception {
      assertKeepsConnections(play(Event.POWER_LOSS));
    }

    private static void assertKeepsConnections(Outcome outcome) {
      assertEquals(Fate.KEPT, outcome.download());
      assertEquals(Fate.KEPT, outcome.idle());
    }
  }

  @Nested
  final class WireGuard extends Tunnel {

    WireGuard() {
      super(Recipe.WIREGUARD);
    }
  }

  @Nested
  final class StrongSwan extends Tunnel {

    StrongSwan() {
      super(Recipe.STRONGSWAN);
    }
  }
}
