package dev.handoff.commands.doctor;

import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.ClusterSpec;
import java.util.List;

/** Turns the findings of the {@link Preflight} into the doctor's lines. */
final class NetworkChecks {
  private NetworkChecks() {}

  /** Returns the checks of a spec's IDs and addresses. */
  static List<Check> of(ClusterSpec spec, Preflight preflight) {
    String fine =
        spec.addresses().findAny().isEmpty()
            ? "it has no cloud addresses"
            : "its addresses can be moved to every node";
    return of(spec, "network", preflight.findings(spec), fine);
  }

  /**
   * Returns a check for each finding.
   *
   * @param fine what the one check says if there is no finding
   */
  static List<Check> of(ClusterSpec spec, String area, List<NetworkFinding> findings, String fine) {
    String cluster = spec.cluster() + ": ";
    return findings.isEmpty()
        ? List.of(Check.ok(area, cluster + fine))
        : findings.stream()
            .map(finding ->
                switch (finding.weight()) {
                  case FAIL -> Check.fail(area, cluster + finding.what(), finding.remedy());
                  case WARN -> Check.warn(area, cluster + finding.what(), finding.remedy());
                })
            .toList();
  }
}
