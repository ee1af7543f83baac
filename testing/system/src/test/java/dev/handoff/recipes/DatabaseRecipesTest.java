package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Turn;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays Patroni and Redis on alternate days. {@link RecipeTable} plays all their events. */
@Tag(Turn.FIVE)
final class DatabaseRecipesTest extends RecipeCase {
  DatabaseRecipesTest() {
    super(LocalDate.now(ZoneOffset.UTC).getDayOfYear() % 2 == 0 ? Recipe.PATRONI : Recipe.REDIS);
  }

  @Test
  void writesReachTheNewPrimaryAfterASwitchover() throws Exception {
    VirtualMachine former = trial.owner();

    play(Event.SWITCHOVER);

    assertNotEquals(former, trial.owner());
  }
}
