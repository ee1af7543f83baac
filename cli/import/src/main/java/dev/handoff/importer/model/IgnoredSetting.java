package dev.handoff.importer.model;

/**
 * A part of the input that {@link Configuration} cannot represent.
 *
 * @param line 1-based line number
 * @param item its name in the input
 * @param reason the reason, and its replacement
 * @param subject id of its resource; empty if it belongs to the cluster
 * @param effect what it changes in Pacemaker
 */
public record IgnoredSetting(int line, String item, String reason, String subject, Effect effect) {
  /** What a part changes in Pacemaker. */
  public enum Effect {
    /** The cluster behaves the same without the part. */
    NONE,
    /** The part has an effect, but not on placement by scores. */
    OTHER,
    /** The part changes the defaults of operations, and so the meaning of a resource's history. */
    OPERATIONS,
    /** The part can change where resources run. */
    PLACEMENT
  }
}
