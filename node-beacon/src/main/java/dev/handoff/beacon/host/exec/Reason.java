package dev.handoff.beacon.host.exec;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the line of a program's output that says why it failed. */
public final class Reason {

  /** What a resource agent or a command prints before its exit reason, by the OCF standard. */
  public static final String PREFIX = "ocf-exit-reason:";

  /** The severity labels of resource agents, nginx, HAProxy, MariaDB and PostgreSQL. */
  private static final Pattern ERROR =
      Pattern.compile(".*(?:\\b(?:ERROR|FATAL):|\\[(?:ERROR|ALERT|emerg)\\])(?: \\d+#\\d+:)?(.+)");

  private Reason() {}

  /** Returns an agent's or command's exit reason, else its last error, else its last lines. */
  public static String of(String output) {
    int at = output.lastIndexOf(PREFIX);
    String rest = at < 0 ? "" : output.substring(at + PREFIX.length());
    String stated = rest.lines().findFirst().orElse("");
    if (!stated.isBlank()) {
      return Tail.lastLines(stated);
    }
    List<String> errors = errors(output);
    return Tail.lastLines(errors.isEmpty() ? output : errors.getLast());
  }

  /** Returns a server's first error. Later ones only report that it exits. */
  public static String ofServer(String log) {
    List<String> errors = errors(log);
    return Tail.lastLines(errors.isEmpty() ? log : errors.getFirst());
  }

  private static List<String> errors(String output) {
    return output
        .lines()
        .map(ERROR::matcher)
        .filter(Matcher::matches)
        .map(m -> m.group(1))
        .toList();
  }
}
