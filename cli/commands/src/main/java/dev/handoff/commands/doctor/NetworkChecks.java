package dev.handoff.commands.doctor;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.preflight.FallbackGateways;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.ClusterSpec;
import java.util.List;

/** Converts the findings of the {@link Preflight} into check results for {@code handoff doctor}. */
final class NetworkChecks {
  private NetworkChecks() {}

  /** Returns the results of checking the spec's resource IDs and addresses against the cloud. */
  static List<Check> checkAddresses(ClusterSpec spec, Preflight preflight) {
    String okMessage =
        spec.addresses().findAny().isEmpty()
            ? "it has no cloud addresses"
            : "its addresses can be moved to every node";
    return fromFindings(spec, "network", preflight.findings(spec), okMessage);
  }

  /** Returns one result for each route that has a fallback NAT gateway. */
  static List<Check> checkFallbacks(ClusterSpec spec, Ec2Calls ec2) {
    return spec.groups().stream()
        .flatMap(group -> group.fallbackRoutes().stream())
        .map(route ->
            fromFindings(
                spec,
                "network",
                FallbackGateways.findProblem(spec, route, ec2).stream().toList(),
                FallbackGateways.describe(route, "is available")))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Returns a warning or failure for each finding, or a single passed check if there are no
   * findings.
   *
   * @param okMessage the message of the passed check
   */
  static List<Check> fromFindings(
      ClusterSpec spec, String area, List<NetworkFinding> findings, String okMessage) {
    String cluster = spec.cluster() + ": ";
    return findings.isEmpty()
        ? List.of(Check.ok(area, cluster + okMessage))
        : findings.stream()
            .map(finding ->
                switch (finding.severity()) {
                  case FAIL -> Check.fail(area, cluster + finding.problem(), finding.remedy());
                  case WARN -> Check.warn(area, cluster + finding.problem(), finding.remedy());
                })
            .toList();
  }
}
