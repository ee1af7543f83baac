package dev.handoff.tools.acceptance;

import dev.handoff.tools.acceptance.CheckResult.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The report of a run. Text, JSON and HTML show the same results.
 *
 * @param standIns the simulated parts, one per line; empty on a real account
 * @param results in the order of {@link AcceptanceCheck}
 */
public record AcceptanceReport(
    Run run, List<String> standIns, List<CheckResult> results, boolean passed) {

  public AcceptanceReport {
    standIns = List.copyOf(standIns);
    results = List.copyOf(results);
  }

  /** Builds the report of a finished run. */
  public static AcceptanceReport of(Run run, Site site) {
    List<CheckResult> results = new ArrayList<>(run.results());
    results.addAll(site.manualChecks(run));
    results.sort(Comparator.comparing(CheckResult::check));
    return new AcceptanceReport(run, site.standIns(), results, run.isPassed());
  }

  /** Returns the overall outcome as a sentence. */
  String summary() {
    long failed = count(Outcome.FAILED);
    String rest =
        "%d passed, %d simulated, %d not checked, %d for a person"
            .formatted(
                count(Outcome.PASSED),
                count(Outcome.SIMULATED),
                count(Outcome.NOT_CHECKED),
                count(Outcome.FOR_A_PERSON));
    return failed == 0 ? "No check failed: " + rest : failed + " failed, " + rest;
  }

  private long count(Outcome outcome) {
    return results.stream().filter(result -> result.outcome() == outcome).count();
  }
}
