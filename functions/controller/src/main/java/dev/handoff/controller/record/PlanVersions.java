package dev.handoff.controller.record;

import dev.handoff.events.Plan;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds and interprets plan versions, which have the form {@code <incarnation>.<spec
 * number>-<digest>}. The digest alone would not show which spec a node has confirmed: if spec A is
 * followed by B and then by A again, a heartbeat that reports A may come from a node that has read
 * B since.
 */
public final class PlanVersions {
  private static final Pattern VERSION = Pattern.compile("(\\w*)\\.(\\d{1,18})-.*");

  private PlanVersions() {}

  /** Returns the version of a plan with this digest, under the record's spec. */
  public static String of(ClusterRecord record, String digest) {
    return record.incarnation() + "." + record.specNumber() + "-" + digest;
  }

  /**
   * Returns the suffix for each plan's version while maintenance is ending, or otherwise an empty
   * string. The changed version makes the nodes inspect their services, and identifies the
   * heartbeats that they send afterwards.
   */
  public static String inspectionSuffix(ClusterRecord record) {
    Instant end = record.maintenanceUntil();
    return end != null && record.isMaintenanceEnding()
        ? "-" + Long.toString(end.toEpochMilli(), Character.MAX_RADIX)
        : "";
  }

  /**
   * Returns whether a plan version was issued to make the nodes inspect their services for the
   * current end of maintenance.
   */
  public static boolean asksForInspection(ClusterRecord record, String version) {
    return record.isMaintenanceEnding()
        && isCurrent(record, version)
        && version.endsWith(inspectionSuffix(record));
  }

  /** Returns whether a plan version belongs to the record's current spec. */
  public static boolean isCurrent(ClusterRecord record, String version) {
    return version.startsWith(of(record, ""));
  }

  /** Returns whether a plan version belongs to a spec that followed the record's current spec. */
  public static boolean isLater(ClusterRecord record, String version) {
    Matcher parts = VERSION.matcher(version);
    return parts.matches()
        && parts.group(1).equals(record.incarnation())
        && Long.parseLong(parts.group(2)) > record.specNumber();
  }

  /**
   * Returns, for each service, an id of the spec that last added the service; see {@link
   * Plan#entries}.
   */
  public static Map<String, String> addingSpecIdsByService(ClusterRecord record) {
    Map<String, String> entries = new TreeMap<>();
    for (GroupSpec group : record.spec().groups()) {
      for (Service service : group.services()) {
        entries.put(
            service.name(),
            record.incarnation() + "." + specNumberThatAddedService(record, service.name()));
      }
    }
    return entries;
  }

  /**
   * Returns whether a plan version dates from before a service was last added to the spec. Such a
   * plan belongs to an earlier spec, or to a previous incarnation of the record.
   */
  public static boolean predatesService(ClusterRecord record, String version, String service) {
    Matcher parts = VERSION.matcher(version);
    return parts.matches()
        ? !parts.group(1).equals(record.incarnation())
            || Long.parseLong(parts.group(2)) < specNumberThatAddedService(record, service)
        : version.equals(Plan.RELEASED);
  }

  /** Returns whether the current spec added a service, so that no plan has defined it otherwise. */
  public static boolean isAddedByCurrentSpec(ClusterRecord record, String service) {
    return specNumberThatAddedService(record, service) == record.specNumber();
  }

  private static long specNumberThatAddedService(ClusterRecord record, String service) {
    return record.entered().getOrDefault(service, 0L);
  }
}
