package dev.handoff.importer.draft;

import dev.handoff.events.text.Secrets;

/**
 * A message to the operator about a part of the imported configuration that was not copied
 * unchanged.
 *
 * @param line the 1-based line number in the configuration, or 0 if no single line applies
 * @param item the affected part, as the configuration names it
 * @param reason the reason, and what to use instead
 * @param subject the ID of the affected resource or group, or an empty string for the whole cluster
 */
public record Remark(Kind kind, String file, int line, String item, String reason, String subject) {

  public Remark {
    item = Secrets.mask(item);
  }

  /** How the import handled a part of the configuration. The most severe kind comes first. */
  public enum Kind {
    /**
     * The setting or resource was dropped, because it needs a cloud that Handoff does not support.
     */
    UNSUPPORTED_CLOUD("cloud not supported"),
    /**
     * The setting or resource was dropped. If the cluster needs it, the operator must replace it
     * manually.
     */
    LEFT_OUT("not carried over"),
    /**
     * The setting or resource is in the spec, but may be wrong or unsafe, so the operator must
     * check it.
     */
    REVIEW("to review"),
    /** The setting or resource is in the spec, but in another form or with another value. */
    CHANGED("carried over differently"),
    /** The setting or resource was imported in full, and the remark is only informational. */
    NOTE("note"),
    /** The setting or resource was dropped, because Handoff does not need it. */
    NOT_NEEDED("not needed");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  /**
   * Returns the remark as one line that starts with {@code file:line:}, a format that text editors
   * recognise.
   */
  public String describe() {
    String position = line == 0 ? file : file + ":" + line;
    return "%s: %s: %s: %s"
        .formatted(position, kind.label, Quoting.toSingleLine(item), Quoting.toSingleLine(reason));
  }

  /**
   * Returns whether the operator must act to make the spec equivalent to the imported
   * configuration.
   */
  public boolean needsOperatorAction() {
    return kind == Kind.LEFT_OUT || kind == Kind.REVIEW || kind == Kind.UNSUPPORTED_CLOUD;
  }
}
