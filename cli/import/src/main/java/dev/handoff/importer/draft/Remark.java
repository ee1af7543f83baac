package dev.handoff.importer.draft;

/**
 * Describes a part of the configuration that was not copied unchanged.
 *
 * @param line 1-based line in the configuration; 0 if none applies
 * @param item the part, as the configuration names it
 * @param reason the reason, and its replacement
 * @param subject id of the affected resource or group; empty for the whole cluster
 */
public record Remark(Kind kind, String file, int line, String item, String reason, String subject) {

  /** The outcome for the part, worst first. */
  public enum Kind {
    /** Dropped, because Handoff does not support the cloud. */
    UNSUPPORTED_CLOUD("cloud not supported"),
    /** Dropped. The operator must act if it is needed. */
    LEFT_OUT("not carried over"),
    /** The part is in the spec, but may be wrong or unsafe. The operator must check it. */
    REVIEW("to review"),
    /** The part is in the spec in another form or with another value. */
    CHANGED("carried over differently"),
    /** Imported in full, with a note. */
    NOTE("note"),
    /** The part is dropped, because it is redundant. */
    NOT_NEEDED("not needed");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  /** Formats one line for users and editors. */
  public String describe() {
    String position = line == 0 ? file : file + ":" + line;
    return "%s: %s: %s: %s"
        .formatted(position, kind.label, Quoting.toSingleLine(item), Quoting.toSingleLine(reason));
  }

  /** Returns whether the operator must act to make the spec equivalent. */
  public boolean needsOperatorAction() {
    return kind == Kind.LEFT_OUT || kind == Kind.REVIEW || kind == Kind.UNSUPPORTED_CLOUD;
  }
}
