package dev.handoff.importer.model;

/**
 * A part of the input that {@link Configuration} cannot represent.
 *
 * @param line the 1-based line number
 * @param item the name of the part in the input
 * @param reason the reason why the part is ignored, and what to use instead
 * @param subject the ID of the affected resource, or an empty string for the whole cluster
 * @param effect the effect that the part has in Pacemaker
 */
public record IgnoredSetting(int line, String item, String reason, String subject, Effect effect) {
  /** The effect that an ignored setting has in Pacemaker. */
  public enum Effect {
    /** The cluster behaves the same without the ignored setting. */
    NONE,
    /** The ignored setting has an effect, but does not change the scores that place resources. */
    OTHER,
    /**
     * The ignored setting changes the defaults of operations, and therefore how a resource's
     * operation history is interpreted.
     */
    OPERATIONS,
    /** The ignored setting can change where resources run. */
    PLACEMENT
  }
}
