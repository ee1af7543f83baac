package dev.handoff.importer.model;

/** The input has the wrong format or invalid content. */
public final class MalformedConfigurationException extends Exception {

  private static final long serialVersionUID = 1;

  private final String otherFile;
  private final int line;
  private final int column;

  /**
   * Creates an exception for a position in the imported file.
   *
   * @param line the 1-based line number, or 0 if no line applies
   * @param column the 1-based column, or 0 if only the line is known
   * @param message a description of the problem and of the expected input
   */
  public MalformedConfigurationException(int line, int column, String message) {
    this("", line, column, message);
  }

  /** Creates an error without a position. */
  public MalformedConfigurationException(String message) {
    this(0, 0, message);
  }

  /**
   * Creates an exception for a position in the named file. An empty file name means the main file
   * of the import.
   */
  public MalformedConfigurationException(String file, int line, int column, String message) {
    super(message);
    this.otherFile = file;
    this.line = line;
    this.column = column;
  }

  /**
   * Returns the error as {@code file:line:column: message}, a format that text editors recognise.
   */
  public String describe(String file) {
    String position = line == 0 ? "" : column == 0 ? line + ":" : line + ":" + column + ":";
    return (otherFile.isEmpty() ? file : otherFile) + ":" + position + " " + getMessage();
  }

  /** Returns the message, prefixed with the line and column if they are known. */
  public String describe() {
    String position = "line " + line + (column == 0 ? "" : ", column " + column) + ": ";
    return (line == 0 ? "" : position) + getMessage();
  }
}
