package dev.handoff.events;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.PlainText;
import java.time.Duration;

/**
 * A beacon's report that it has sent SIGKILL to a service.
 *
 * @param resource the name of the service, which may have been removed from the spec since the kill
 * @param uptime the node's {@linkplain Beat#uptime uptime} at the kill, in whole seconds. It
 *     distinguishes successive kills of the same service
 * @param reason a description of the time limit that was exceeded, with its spec key and value. It
 *     is sanitised to one line of at most {@value #MAX_REASON_LENGTH} characters
 */
public record KillReport(String resource, Duration uptime, String reason) {
  /** The maximum number of kill reports in one heartbeat. */
  public static final int MAX_PER_BEAT = 8;

  /**
   * The maximum length of a reason, in characters. The limit is low because reports are copied into
   * the cluster's record, which must stay small.
   */
  public static final int MAX_REASON_LENGTH = 100;

  /** The words that replace the name of a service that is not in the spec. */
  public static final String REMOVED_SERVICE = "a removed service";

  public KillReport {
    resource = PlainText.line(resource, Beat.MAX_LENGTH);
    uptime = Duration.ofSeconds(uptime.toSeconds());
    reason = PlainText.line(reason, MAX_REASON_LENGTH);
  }

  /**
   * Returns this report if the spec has the service, and otherwise a copy that names {@link
   * #REMOVED_SERVICE}. Only the node vouches for any other name, so such a name must not be stored
   * or sent in an alert.
   */
  public KillReport withNameCheckedAgainst(ClusterSpec spec) {
    return spec.hasResource(resource) ? this : new KillReport(REMOVED_SERVICE, uptime, reason);
  }
}
