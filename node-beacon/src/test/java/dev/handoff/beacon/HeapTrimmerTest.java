package dev.handoff.beacon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All sizes are in megabytes. */
final class HeapTrimmerTest {

  private long heap = 8;
  private long needed = 14;
  private final List<Long> collectedAt = new ArrayList<>();
  private final HeapTrimmer trimmer =
      new HeapTrimmer(
          () -> heap << 20,
          () -> {
            collectedAt.add(heap);
            heap = needed;
          });

  @Test
  void theGrowthOfAnOrdinaryStartCausesNoPause() {
    growTo(10, 13, 16, 16);

    assertEquals(List.of(), collectedAt);
  }

  @Test
  void collectsEachTimeThatGarbageHasGrownTheHeap() {
    growTo(17, 15, 18, 19);

    assertEquals(List.of(17L, 19L), collectedAt);
  }

  @Test
  void aLargeHeapThatIsNeededCausesOnlyOnePause() {
    needed = 40;

    growTo(40, 40, 42);

    assertEquals(List.of(40L), collectedAt);
  }

  private void growTo(long... sizes) {
    for (long size : sizes) {
      heap = size;
      trimmer.trimIfGrown();
    }
  }
}
