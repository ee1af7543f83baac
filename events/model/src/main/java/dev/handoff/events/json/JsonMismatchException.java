package dev.handoff.events.json;

import com.google.gson.JsonParseException;

/**
 * Thrown when JSON does not match the expected type. It carries the path of the offending value.
 */
final class JsonMismatchException extends JsonParseException {

  private static final long serialVersionUID = 1L;

  private final String path;
  private final String problem;
  private boolean unknownName;

  /**
   * Creates an exception for a problem at the given position in the document.
   *
   * @param path the position as a JSONPath, starting with {@code $}
   */
  JsonMismatchException(String path, String problem) {
    super(problem + " at " + path);
    this.path = path;
    this.problem = problem;
  }

  JsonMismatchException(String path, String problem, Throwable cause) {
    super(problem + " at " + path, cause);
    this.path = path;
    this.problem = problem;
  }

  /** Returns the error for a well-formed name that a later version may have introduced. */
  static JsonMismatchException ofUnknownName(String path, String problem) {
    var error = new JsonMismatchException(path, problem);
    error.unknownName = true;
    return error;
  }

  boolean isCausedByUnknownName() {
    return unknownName
        || (getCause() instanceof JsonMismatchException inner && inner.isCausedByUnknownName());
  }

  /**
   * Wraps an error from a nested JSON value in an exception whose path starts at the root of the
   * enclosing document.
   */
  static JsonMismatchException wrapNestedError(String outerPath, RuntimeException inner) {
    return inner instanceof JsonMismatchException mismatch
        ? new JsonMismatchException(outerPath + mismatch.path.substring(1), mismatch.problem, inner)
        : new JsonMismatchException(outerPath, innermostMessage(inner), inner);
  }

  /** Returns the innermost message, because Gson wraps the exceptions of a record's constructor. */
  static String innermostMessage(Throwable thrown) {
    Throwable innermost = thrown;
    while (!(innermost instanceof JsonMismatchException) && innermost.getCause() != null) {
      innermost = innermost.getCause();
    }
    String message = innermost.getMessage();
    return message == null ? innermost.getClass().getSimpleName() : message;
  }
}
