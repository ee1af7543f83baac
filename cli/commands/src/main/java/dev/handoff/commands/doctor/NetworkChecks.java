package dev.handoff.commands.doctor;

import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.ClusterSpec;
import java.util.List;

/** Turns the findings of the {@link Preflight} into the doctor's lines. */
final class NetworkChecks {
  private NetworkChecks() {}

  /** Returns the checks of a spec's IDs and addresses. */
  static List<Check> checkAddresses(ClusterSpec spec, Preflight preflight) {
    String okMessage =
        spec.addresses().findAny().isEmpty()
            ? "it has no cloud addresses"
            : "its addresses can be moved to every node";
    return fromFindings(spec, "network", preflight.findings(spec), okMessage);
  }

  /**
   * Returns a check for each finding.
   *
   * @param okMessage what the one check says if there is no finding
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
