package dev.handoff.beacon.host.exec;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the line of a program's output that says why it failed. */
public final class Reason {

  /** What a resource agent or a command prints before its exit reason, by the OCF standard. */
  public static final String PREFIX = "ocf-exit-reason:";

  /** The severity labels of resource agents, nginx, HAProxy, MariaDB and PostgreSQL. */
  private static final Pattern ERROR_LINE =
      Pattern.compile(".*(?:\\b(?:ERROR|FATAL):|\\[(?:ERROR|ALERT|emerg)\\])(?: \\d+#\\d+:)?(.+)");

  private Reason() {}

  /** Returns an agent's or command's exit reason, else its last error, else its last lines. */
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

  /** Returns a server's first error. Later ones only report that it exits. */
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
