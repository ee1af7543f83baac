package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.OnDemand;
import org.junit.jupiter.api.Test;

/** Takes the fence out of the recipe for a shared disk, to show that its test can fail. */
@OnDemand
final class UnprotectedDiskTest extends SharedDiskCase {

  @Test
  void aPartitionMountsTheDiskTwice() throws Exception {
    String spec = RecipeFiles.onTheChosenRelease(recipe).specText();
    trial.bed.apply(spec.replace("fence: stop", "self-fencing: {do: ignore}"));
    trial.awaitRest();

    AssertionError failure =
        assertThrows(AssertionError.class, () -> assertSurvives(DiskEvent.PARTITION));

    assertTrue(disk.firstDoubleMount().isPresent(), failure::toString);
  }
}
