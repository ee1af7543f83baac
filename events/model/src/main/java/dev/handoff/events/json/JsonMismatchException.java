package dev.handoff.events.json;

import com.google.gson.JsonParseException;

/** An error in a JSON text, with its path. */
final class JsonMismatchException extends JsonParseException {

  private static final long serialVersionUID = 1L;

  private final String path;
  private final String what;
  private boolean unknownName;

  /**
   * Notes what is wrong.
   *
   * @param path a JSONPath, beginning with {@code $}
   */
  JsonMismatchException(String path, String what) {
    super(what + " at " + path);
    this.path = path;
    this.what = what;
  }

  JsonMismatchException(String path, String what, Throwable cause) {
    super(what + " at " + path, cause);
    this.path = path;
    this.what = what;
  }

  /** Returns the error for a well-formed name that a later version may have introduced. */
  static JsonMismatchException ofUnknownName(String path, String what) {
    var error = new JsonMismatchException(path, what);
    error.unknownName = true;
    return error;
  }

  boolean isOfUnknownName() {
    return unknownName
        || (getCause() instanceof JsonMismatchException inner && inner.isOfUnknownName());
  }

  /** Returns the inner error with its path relative to the enclosing document. */
  static JsonMismatchException within(String outer, RuntimeException inner) {
    return inner instanceof JsonMismatchException misread
        ? new JsonMismatchException(outer + misread.path.substring(1), misread.what, inner)
        : new JsonMismatchException(outer, reason(inner), inner);
  }

  /** Returns the innermost message, because Gson wraps the exceptions of a record's constructor. */
  static String reason(Throwable thrown) {
    Throwable innermost = thrown;
    while (!(innermost instanceof JsonMismatchException) && innermost.getCause() != null) {
      innermost = innermost.getCause();
    }
    String message = innermost.getMessage();
    return message == null ? innermost.getClass().getSimpleName() : message;
  }
}
