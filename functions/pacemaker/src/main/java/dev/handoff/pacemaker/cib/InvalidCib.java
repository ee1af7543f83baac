package dev.handoff.pacemaker.cib;

import dev.handoff.pacemaker.model.Malformed;

/** The file is not a CIB, or its content is invalid. The message gives the reason. */
public final class InvalidCib extends Exception {

  private static final long serialVersionUID = 1;

  private final int line;
  private final int column;

  public InvalidCib(String message) {
    this(0, 0, message);
  }

  public InvalidCib(String message, Throwable cause) {
    super(message, cause);
    this.line = 0;
    this.column = 0;
  }

  /**
   * Creates an error with a position.
   *
   * @param line 1-based; 0 if no line applies
   * @param column 1-based; 0 if only the line is known
   */
  InvalidCib(int line, int column, String message) {
    super(message);
    this.line = line;
    this.column = column;
  }

  /** Returns the message, prefixed with the position if known. */
  @Override
  public String getMessage() {
    String place = line == 0 ? "" : "line " + line + (column == 0 ? ": " : ", ");
    return place + (column == 0 ? "" : "column " + column + ": ") + super.getMessage();
  }

  /** Converts this to the exception shared by all input formats. */
  Malformed asMalformed() {
    return new Malformed(line, column, String.valueOf(super.getMessage()));
  }
}
