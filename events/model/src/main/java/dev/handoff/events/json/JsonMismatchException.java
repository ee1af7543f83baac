package dev.handoff.events.json;

import com.google.gson.JsonParseException;

/** An error in a JSON text, with its path. */
final class JsonMismatchException extends JsonParseException {

  private static final long serialVersionUID = 1L;

  private final String path;
  private final String problem;
  private boolean unknownName;

  /**
   * Notes what is wrong.
   *
   * @param path a JSONPath, beginning with {@code $}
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

  /** Returns the inner error with its path relative to the enclosing document. */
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
