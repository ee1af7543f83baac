package dev.handoff.importer.model;

/** The input has the wrong format or invalid content. */
public final class MalformedConfigurationException extends Exception {

  private static final long serialVersionUID = 1;

  private final String otherFile;
  private final int line;
  private final int column;

  /**
   * Creates an error.
   *
   * @param line 1-based; 0 if no line applies
   * @param column 1-based; 0 if only the line is known
   * @param message the problem, and what is expected
   */
  public MalformedConfigurationException(int line, int column, String message) {
    this("", line, column, message);
  }

  /** Creates an error without a position. */
  public MalformedConfigurationException(String message) {
    this(0, 0, message);
  }

  /** Creates an error in one of several files. An empty name means the imported file. */
  public MalformedConfigurationException(String file, int line, int column, String message) {
    super(message);
    this.otherFile = file;
    this.line = line;
    this.column = column;
  }

  /** Formats one line for users and editors: {@code file:line:column: message}. */
  public String describe(String file) {
    String position = line == 0 ? "" : column == 0 ? line + ":" : line + ":" + column + ":";
    return (otherFile.isEmpty() ? file : otherFile) + ":" + position + " " + getMessage();
  }

  /** Returns the message, after the position if that is known. */
  public String describe() {
    String position = "line " + line + (column == 0 ? "" : ", column " + column) + ": ";
    return (line == 0 ? "" : position) + getMessage();
  }
}
