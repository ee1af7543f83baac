package dev.handoff.dispatch;

import dev.handoff.events.spec.SortedCopy;
import java.util.List;
import java.util.Map;

/**
 * The controller function's report of its own permissions, in reply to {@code {"doctor": {}}}. Only
 * the function itself can check them.
 *
 * @param version the function's version, or an empty string if it does not run from a packaged JAR
 * @param permissions the cloud's answer for each call that a cluster's spec may cause, by cluster
 * @param unreadable the reason why a cluster's record could not be read, by cluster
 */
public record DoctorReport(
    String version, Map<String, List<Permission>> permissions, Map<String, String> unreadable) {

  public DoctorReport {
    permissions = SortedCopy.of(permissions);
    unreadable = SortedCopy.of(unreadable);
  }
}
