package dev.handoff.events;

import dev.handoff.events.text.PlainText;
import java.time.Duration;

/**
 * A beacon's report that it has sent SIGKILL to a service.
 *
 * @param resource the name of the service, which may have left the spec since
 * @param uptime the node's {@linkplain Beat#uptime uptime} at the kill, in whole seconds. It tells
 *     one kill from the next
 * @param reason names the limit that was reached, with its key and value. It is reduced to one
 *     plain line of at most {@value #MAX_REASON_LENGTH} characters
 */
public record KillReport(String resource, Duration uptime, String reason) {
  /** The largest number of reports in one beat. */
  public static final int MAX_PER_BEAT = 8;

  /** Reports are copied into the cluster's record, which must stay small. */
  public static final int MAX_REASON_LENGTH = 100;

  public KillReport {
    resource = PlainText.line(resource, Beat.MAX_LENGTH);
    uptime = Duration.ofSeconds(uptime.toSeconds());
    reason = PlainText.line(reason, MAX_REASON_LENGTH);
  }
}
