package dev.handoff.beacon.host.exec;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the line of a program's output that says why it failed. */
public final class Reason {

  /**
   * The prefix with which a resource agent or a command prints its exit reason, as defined by the
   * OCF standard.
   */
  public static final String PREFIX = "ocf-exit-reason:";

  /**
   * Matches an error line by the severity labels of resource agents, nginx, HAProxy, MariaDB and
   * PostgreSQL, and captures the message.
   */
  private static final Pattern ERROR_LINE =
      Pattern.compile(".*(?:\\b(?:ERROR|FATAL):|\\[(?:ERROR|ALERT|emerg)\\])(?: \\d+#\\d+:)?(.+)");

  private Reason() {}

  /**
   * Returns the failure reason from the output of a resource agent or command. This is the OCF exit
   * reason if there is one, otherwise the last error line, and otherwise the last lines of the
   * output.
   */
  public static String fromCommandOutput(String output) {
    int prefixIndex = output.lastIndexOf(PREFIX);
    String rest = prefixIndex < 0 ? "" : output.substring(prefixIndex + PREFIX.length());
    String exitReason = rest.lines().findFirst().orElse("");
    if (!exitReason.isBlank()) {
      return Tail.lastLines(exitReason);
    }
    List<String> errors = extractErrorMessages(output);
    return Tail.lastLines(errors.isEmpty() ? output : errors.getLast());
  }

  /**
   * Returns the first error in a server's log, or the last lines if the log has no error. The first
   * error is used because later errors only report that the server is exiting.
   */
  public static String fromServerLog(String log) {
    List<String> errors = extractErrorMessages(log);
    return Tail.lastLines(errors.isEmpty() ? log : errors.getFirst());
  }

  private static List<String> extractErrorMessages(String output) {
    return output
        .lines()
        .map(ERROR_LINE::matcher)
        .filter(Matcher::matches)
        .map(m -> m.group(1))
        .toList();
  }
}
