package dev.handoff.dispatch.preflight;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.CloudFinding;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.ObservationCache;
import dev.handoff.dispatch.preflight.NetworkFinding.Basis;
import dev.handoff.dispatch.preflight.NetworkFinding.Check;
import dev.handoff.dispatch.preflight.NetworkFinding.Severity;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Address;
import dev.handoff.events.text.Kebab;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which findings of a scheduled inspection the cluster record keeps. Only failures count,
 * and <em>a check whose result is not known leaves its earlier findings as they are</em>.
 *
 * @param findings everything that {@code handoff doctor} would report, including failed reads
 */
public record InspectionReport(List<NetworkFinding> findings) {

  /** The maximum number of stored findings, which keeps the cluster record small. */
  static final int MAX_FINDINGS = 20;

  public InspectionReport {
    findings = List.copyOf(findings);
  }

  /** Returns the result of an inspection that has failed as a whole, or has taken too long. */
  public static InspectionReport unknown(String why) {
    return new InspectionReport(
        Stream.of(Check.RESOURCES, Check.STREAM)
            .map(check -> NetworkFinding.failedRead(check, why, ""))
            .toList());
  }

  /** Returns what could not be read, and why. */
  public List<String> describeFailedReads() {
    return failedReads().map(NetworkFinding::problem).distinct().toList();
  }

  /** Returns the record with these findings instead of those of the previous inspection. */
  public ClusterRecord applyTo(ClusterRecord record) {
    ObservationCache before = record.observations();
    Stream<CloudFinding> current =
        failures(record)
            .filter(finding -> !isGone(record, finding.node()) && !hasOwnAlert(record, finding))
            .map(finding ->
                CloudFinding.of(
                    Kebab.of(finding.check()),
                    finding.subject(),
                    finding.node(),
                    finding.problem(),
                    finding.remedy()));
    // A node that is down has its own alert, and a terminated one fails most checks. So add no
    // finding for it, but do not send an all-clear either.
    Stream<CloudFinding> notChecked =
        before.cloudFindings().stream()
            .filter(old -> matters(record, old.node()))
            .filter(old -> isUnknown(old.check()) || isGone(record, old.node()));
    Map<String, CloudFinding> oneForEachWarning = new LinkedHashMap<>();
    Stream.concat(current, notChecked)
        .forEach(each -> oneForEachWarning.putIfAbsent(each.node() + " " + each.subject(), each));
    List<String> sourceChecked =
        Stream.concat(
                failures(record)
                    .filter(finding -> finding.check() == Check.SOURCE_CHECK)
                    .map(NetworkFinding::subject),
                before.sourceCheckedInterfaces().stream()
                    .filter(_ -> isUnknown(Kebab.of(Check.SOURCE_CHECK))))
            .distinct()
            .toList();
    return record.withObservations(
        before
            .withSourceCheckedInterfaces(sourceChecked)
            .withCloudFindings(
                oneForEachWarning.values().stream()
                    .sorted(Comparator.comparing(CloudFinding::detail))
                    .limit(MAX_FINDINGS)
                    .toList()));
  }

  private Stream<NetworkFinding> failures(ClusterRecord record) {
    return findings.stream()
        .filter(each -> each.severity() == Severity.FAIL && each.basis() != Basis.FAILED_READ)
        .filter(each -> matters(record, each.node()));
  }

  private Stream<NetworkFinding> failedReads() {
    return findings.stream().filter(finding -> finding.basis() == Basis.FAILED_READ);
  }

  private boolean isUnknown(String check) {
    return failedReads()
        .map(NetworkFinding::check)
        .anyMatch(failed ->
            check.equals(Kebab.of(failed))
                || (failed == Check.RESOURCES && !check.equals(Kebab.of(Check.STREAM))));
  }

  /**
   * Returns whether a failover may depend on a node, or true if a finding names no node. A pool's
   * member that is being prepared or terminated fails checks for a short time.
   */
  private static boolean matters(ClusterRecord record, @Nullable String node) {
    return node == null
        || (record.spec().node(node).isPresent()
            && !record.isIdleWhileJoiningOrLeaving(node)
            && record.spec().groups().stream()
                .anyMatch(group -> !Eligibility.isForbiddenBySpec(record, group, node)));
  }

  private static boolean isGone(ClusterRecord record, @Nullable String node) {
    return node != null && record.node(node).isKnownToBeGone();
  }

  /**
   * Returns whether another alert reports the same fault. The evaluation and the dry runs, which
   * are made every minute, notice most resources that were deleted or have lost their tag.
   */
  private static boolean hasOwnAlert(ClusterRecord record, NetworkFinding finding) {
    String node = finding.node();
    if (finding.check() != Check.ID) {
      return finding.check() == Check.SOURCE_CHECK;
    }
    if (node != null) {
      return record.observations().deniedCalls().stream()
          .anyMatch(call -> node.equals(call.node()));
    }
    return record.observations().missingRouteTables().contains(finding.subject())
        || record
            .spec()
            .addresses()
            .filter(address -> Preflight.idsOf(address).contains(finding.subject()))
            .anyMatch(address -> isDeniedOrUnreadable(record, address));
  }

  private static boolean isDeniedOrUnreadable(ClusterRecord record, Address address) {
    return record.observations().deniedCalls().stream()
            .anyMatch(call -> address.name().equals(call.address()))
        || record.warnings().stream()
            .map(ActiveWarning::warning)
            .anyMatch(warning ->
                warning.kind() == WarningKind.ADDRESS_UNREADABLE
                    && record.displayNameOf(address).equals(warning.resource()));
  }
}
