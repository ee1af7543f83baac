package dev.handoff.beacon.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** An SLF4J logger that passes each message on as text. Only an error includes a stack trace. */
public final class LineLogger extends LegacyAbstractLogger {

  private final Level threshold;
  private final BiConsumer<Level, String> output;

  /**
   * Creates a logger.
   *
   * @param threshold the lowest level that is logged
   * @param output receives each message, from many threads; a message may have several lines
   */
  public LineLogger(String name, Level threshold, BiConsumer<Level, String> output) {
    this.name = name;
    this.threshold = threshold;
    this.output = output;
  }

  @Override
  protected void handleNormalizedLoggingCall(
      Level level,
      @Nullable Marker marker,
      String pattern,
      Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    String message = MessageFormatter.basicArrayFormat(pattern, arguments);
    if (thrown != null) {
      message += level == Level.ERROR ? "\n" + formatStackTrace(thrown) : ": " + thrown;
    }
    output.accept(level, message);
  }

  private static String formatStackTrace(Throwable thrown) {
    StringWriter text = new StringWriter();
    thrown.printStackTrace(new PrintWriter(text));
    return text.toString();
  }

  @Override
  protected @Nullable String getFullyQualifiedCallerName() {
    return null;
  }

  @Override
  public boolean isTraceEnabled() {
    return isLevelEnabled(Level.TRACE);
  }

  @Override
  public boolean isDebugEnabled() {
    return isLevelEnabled(Level.DEBUG);
  }

  @Override
  public boolean isInfoEnabled() {
    return isLevelEnabled(Level.INFO);
  }

  @Override
  public boolean isWarnEnabled() {
    return isLevelEnabled(Level.WARN);
  }

  @Override
  public boolean isErrorEnabled() {
    return isLevelEnabled(Level.ERROR);
  }

  private boolean isLevelEnabled(Level level) {
    return level.toInt() >= threshold.toInt();
  }
}
