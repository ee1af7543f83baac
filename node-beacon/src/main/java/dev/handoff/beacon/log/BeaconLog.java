package dev.handoff.beacon.log;

import dev.handoff.events.text.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * The beacon's log on standard error: its own messages from level INFO, and those of libraries from
 * level WARN. For the journal each line starts with its priority, such as {@code <4>}; see
 * sd-daemon(3). Elsewhere it starts with the time and the level. The recognised forms of secrets
 * are masked, because an exception may quote a URL or a command.
 *
 * <p>SLF4J's own bindings do not fit. {@code slf4j-simple} cannot write priorities, and {@code
 * java.util.logging} removes its handlers on SIGTERM, while the beacon still stops its services.
 */
public final class BeaconLog implements SLF4JServiceProvider {

  private static final boolean STDERR_IS_JOURNAL =
      isJournal(System.getenv("JOURNAL_STREAM"), Path.of("/proc/self/fd/2"));

  /**
   * Returns the beacon's logger, and registers this class as the SLF4J provider for the beacon's
   * libraries.
   */
  public static Logger open() {
    // Select this provider with a system property instead of a ServiceLoader file. Such a file
    // would also affect the other programs that have the beacon on their class path.
    System.setProperty(LoggerFactory.PROVIDER_PROPERTY_KEY, BeaconLog.class.getName());
    System.setProperty("slf4j.internal.verbosity", "WARN");
    return new LineLogger("handoff-beacon", Level.INFO, BeaconLog::writeToStderr);
  }

  /** Returns whether standard error is connected to the journal. */
  public static boolean isJournal() {
    return STDERR_IS_JOURNAL;
  }

  /**
   * Returns whether a stream is connected to the systemd journal.
   *
   * <p>As systemd.exec(5) recommends, this compares the stream's device and inode with {@code
   * JOURNAL_STREAM}. The presence of the variable is not enough, because a child process of a
   * service inherits the variable even if it writes to a file.
   *
   * @param journalStreamVariable the value of {@code JOURNAL_STREAM} in the form {@code
   *     DEVICE:INODE}, or null if the variable is not set
   */
  static boolean isJournal(@Nullable String journalStreamVariable, Path stream) {
    if (journalStreamVariable == null) {
      return false;
    }
    try {
      Map<String, Object> file = Files.readAttributes(stream, "unix:dev,ino");
      return journalStreamVariable.equals(file.get("dev") + ":" + file.get("ino"));
    } catch (IOException _) {
      return false;
    }
  }

  private static void writeToStderr(Level level, String message) {
    System.err.print(
        prefixEachLine(
            STDERR_IS_JOURNAL ? journalPriorityPrefix(level) : Instant.now() + " " + level + " ",
            Secrets.mask(message)));
  }

  /**
   * Returns the message with the prefix before every line, because the systemd journal treats each
   * line as a separate entry.
   */
  static String prefixEachLine(String prefix, String message) {
    return message.lines().map(line -> prefix + line + "\n").collect(Collectors.joining());
  }

  private static String journalPriorityPrefix(Level level) {
    return switch (level) {
      case ERROR -> "<3>";
      case WARN -> "<4>";
      case INFO -> "<6>";
      case DEBUG, TRACE -> "<7>";
    };
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    return name ->
        new LineLogger(
            name, Level.WARN, (level, message) -> writeToStderr(level, name + ": " + message));
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return new BasicMarkerFactory();
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return new NOPMDCAdapter();
  }

  @Override
  public String getRequestedApiVersion() {
    return "2.0";
  }

  @Override
  public void initialize() {}
}
