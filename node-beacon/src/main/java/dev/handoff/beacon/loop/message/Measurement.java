package dev.handoff.beacon.loop.message;

/** The result of one run of a probe. */
public sealed interface Measurement {

  /** A measured value, to be published as the probe's node attribute. */
  record Value(String value) implements Measurement {}

  /**
   * A measured percentage, which {@code LevelBuckets} rounds before it is published.
   *
   * @param percent the percentage, which is at least 0 and may exceed 100, for example for the CPU
   *     load
   */
  record Level(double percent) implements Measurement {}

  /**
   * A group's {@code follows} check has failed, so this node is not the primary. This is the normal
   * result on a database replica.
   */
  record NotPrimary(String detail) implements Measurement {}

  /** The probe could not run, so the state of its target is unknown. */
  record Unknown(String detail) implements Measurement {}
}
