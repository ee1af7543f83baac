package dev.handoff.dispatch;

import dev.handoff.events.spec.SortedCopy;
import java.util.List;
import java.util.Map;

/**
 * The reply to {@code {"doctor": {}}}. Only the function itself can check its permissions.
 *
 * @param version of the function; empty if it was not packaged
 * @param permissions by cluster: EC2's answer for each call that its spec may cause
 * @param unreadable why a cluster's record could not be read, by cluster
 */
public record DoctorReport(
    String version, Map<String, List<Permission>> permissions, Map<String, String> unreadable) {

  public DoctorReport {
    permissions = SortedCopy.of(permissions);
    unreadable = SortedCopy.of(unreadable);
  }
}
