package dev.handoff.tools.acceptance;

import dev.handoff.tools.acceptance.CheckResult.Outcome;
import java.time.Instant;
import java.util.List;

/**
 * The report of a run. Text, JSON and HTML show the same results.
 *
 * @param site the installation, and its cloud, account and region
 * @param results in the order of {@link AcceptanceCheck}
 * @param passed whether no check failed
 */
public record AcceptanceReport(
    String site,
    Instant begun,
    Instant ended,
    List<CheckResult> results,
    List<Failover> failovers,
    boolean passed) {

  public AcceptanceReport {
    results = List.copyOf(results);
    failovers = List.copyOf(failovers);
  }

  /** Returns the overall outcome as a sentence. */
  String summary() {
    String rest =
        "%d passed, %d not checked, %d for a person"
            .formatted(
                count(Outcome.PASSED), count(Outcome.NOT_CHECKED), count(Outcome.FOR_A_PERSON));
    return passed ? "No check failed: " + rest : count(Outcome.FAILED) + " failed, " + rest;
  }

  private long count(Outcome outcome) {
    return results.stream().filter(result -> result.outcome() == outcome).count();
  }
}
