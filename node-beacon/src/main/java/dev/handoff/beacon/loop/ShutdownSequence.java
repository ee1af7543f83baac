package dev.handoff.beacon.loop;

/**
 * Shutdown stages: stop the active groups in reverse order, send the last beat, stop services that
 * run everywhere, exit. This order lets addresses move away while those services still answer.
 */
final class ShutdownSequence {

  /** Maximum attempts to send the last beat. */
  static final int LAST_BEAT_ATTEMPTS = 3;

  private Stage stage = Stage.RUNNING;
  private int attempts;
  private long firstAttempt;

  enum Stage {
    RUNNING,
    /** Exclusive services go down. */
    STOPPING,
    /** The last beat is sent. */
    ANNOUNCING,
    /** Services that run everywhere go down. */
    CLEARING,
    GONE
  }

  Stage stage() {
    return stage;
  }

  boolean isUnderWay() {
    return stage != Stage.RUNNING;
  }

  void begin() {
    if (stage == Stage.RUNNING) {
      stage = Stage.STOPPING;
    }
  }

  /** Exits without stopping anything. */
  void atOnce() {
    stage = Stage.GONE;
  }

  /** Advances once this stage has nothing left to stop. */
  void quiet() {
    switch (stage) {
      case STOPPING -> stage = Stage.ANNOUNCING;
      case CLEARING -> stage = Stage.GONE;
      case RUNNING, ANNOUNCING, GONE -> {}
    }
  }

  /** Records an attempt to send the last beat. */
  void attempted(long sequence) {
    if (attempts == 0) {
      firstAttempt = sequence;
    }
    attempts++;
  }

  /** A beat has been acknowledged. */
  void acknowledged(long sequence) {
    if (stage == Stage.ANNOUNCING && attempts > 0 && sequence >= firstAttempt) {
      stage = Stage.CLEARING;
    }
  }

  /** The newest beat has failed. */
  void failed() {
    if (stage == Stage.ANNOUNCING && attempts >= LAST_BEAT_ATTEMPTS) {
      stage = Stage.CLEARING;
    }
  }
}
