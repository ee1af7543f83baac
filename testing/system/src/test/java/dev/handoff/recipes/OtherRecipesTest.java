package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.recipes.LongConnection.Fate;
import dev.handoff.testing.Turn;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plays one of the recipes that have no test of their own. Each needs its own bed, which takes
 * minutes, so they take turns by the day. {@link RecipeTable} plays any of them.
 */
@Tag(Turn.FIVE)
final class OtherRecipesTest extends RecipeCase {

  private static final List<Recipe> RECIPES =
      List.of(Recipe.UNBOUND, Recipe.WIREGUARD, Recipe.HAPROXY_ACTIVE_ACTIVE, Recipe.STRONGSWAN);

  private final Recipe played;

  OtherRecipesTest() {
    Recipe today = RECIPES.get(LocalDate.now(ZoneOffset.UTC).getDayOfYear() % RECIPES.size());
    super(today);
    played = today;
  }

  @Test
  void clientsAreServedAfterAStandby() throws Exception {
    assertThatAGatewayKeepsConnections(play(Event.STANDBY));
  }

  @Test
  void clientsAreServedAfterAPowerLoss() throws Exception {
    assertThatAGatewayKeepsConnections(play(Event.POWER_LOSS));
  }

  private void assertThatAGatewayKeepsConnections(Outcome outcome) {
    if (played.isGateway()) {
      assertEquals(Fate.KEPT, outcome.download(), played::toString);
      assertEquals(Fate.KEPT, outcome.idle(), played::toString);
    }
  }
}
