package dev.handoff.beacon;

import java.util.function.LongSupplier;

/**
 * Asks for a full garbage collection when the heap has grown, so that the JVM gives memory back.
 *
 * <p>The serial collector of Java 25 grows the heap to its limit before it collects old garbage. A
 * beacon that holds 10 MB would occupy 64 MB after some days, or after one stall of its store. A
 * lower limit would leave no room for large responses.
 *
 * <p>A full collection pauses all threads, so it runs only when the heap has grown, and never
 * periodically.
 */
final class HeapTrimmer {

  /**
   * The heap size that every beacon needs, in bytes. A garbage collection cannot shrink the heap
   * further.
   */
  private static final long MIN_HEAP_BYTES = 12 << 20;

  private static final long TOLERATED_GROWTH_BYTES = 4 << 20;

  private final LongSupplier heapBytes;
  private final Runnable fullGc;
  private long baselineBytes;

  /**
   * Creates a trimmer that takes the current heap size as its baseline.
   *
   * @param heapBytes returns the size of the heap, including its free space
   * @param fullGc runs a full collection, and blocks until it has finished
   */
  HeapTrimmer(LongSupplier heapBytes, Runnable fullGc) {
    this.heapBytes = heapBytes;
    this.fullGc = fullGc;
    this.baselineBytes = Math.max(MIN_HEAP_BYTES, heapBytes.getAsLong());
  }

  void trimIfGrown() {
    if (heapBytes.getAsLong() > baselineBytes + TOLERATED_GROWTH_BYTES) {
      fullGc.run();
      // Use the size after the collection as the new baseline, because a large plan may really need
      // that much heap. With a fixed limit, every later call would cause another pause.
      baselineBytes = heapBytes.getAsLong();
    }
  }
}
