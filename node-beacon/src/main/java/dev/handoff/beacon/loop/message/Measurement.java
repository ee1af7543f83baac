package dev.handoff.beacon.loop.message;

/** Result of one probe round. */
public sealed interface Measurement {

  /** The node attribute should have this value. */
  record Value(String value) implements Measurement {}

  /**
   * A percentage, published in {@code LevelBuckets}.
   *
   * @param percent 0 or more; may exceed 100, as a load can
   */
  record Level(double percent) implements Measurement {}

  /** The check that a group follows has failed, as it does on every replica. */
  record NotPrimary(String detail) implements Measurement {}

  /** The probe could not run. This says nothing about its target. */
  record Unknown(String detail) implements Measurement {}
}
