package dev.handoff.controller.record;

import dev.handoff.events.Warning;
import dev.handoff.events.text.PlainText;
import org.jspecify.annotations.Nullable;

/**
 * A check of {@code handoff doctor} that failed when the schedule last made it. The check may be
 * wrong, or the problem may have been fixed since, so a finding never prevents a failover and never
 * moves a group.
 *
 * @param check the name of the check. It is text, so that a later version can add checks
 * @param subject the ID or address that the finding is about
 * @param node the one node that has the problem, or null if it is not specific to a node
 * @param detail the problem and its fix, as the detail of a warning
 */
public record CloudFinding(String check, String subject, @Nullable String node, String detail) {

  private static final String SEE_DOCTOR = "; 'handoff doctor' prints the fix";

  /** Returns a finding. A fix that is too long for a warning is left out, and never cut short. */
  public static CloudFinding of(
      String check, String subject, @Nullable String node, String problem, String remedy) {
    String detail = problem + "; fix: " + remedy;
    return new CloudFinding(
        check,
        subject,
        node,
        detail.length() <= Warning.MAX_DETAIL && detail.lines().count() == 1
            ? detail
            : PlainText.line(problem, Warning.MAX_DETAIL - SEE_DOCTOR.length()) + SEE_DOCTOR);
  }
}
