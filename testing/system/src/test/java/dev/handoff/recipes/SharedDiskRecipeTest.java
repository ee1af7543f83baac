package dev.handoff.recipes;

import dev.handoff.testbed.OfRecipe;
import org.junit.jupiter.api.Test;

/** A sample of {@link SharedDiskEventsTest}. The fenced node boots while the other one writes. */
@OfRecipe("shared-disk")
final class SharedDiskRecipeTest extends SharedDiskCase {

  @Test
  void aPartitionNeitherMountsTheDiskTwiceNorLosesAConfirmedRow() throws Exception {
    assertSurvives(DiskEvent.PARTITION);
  }
}
