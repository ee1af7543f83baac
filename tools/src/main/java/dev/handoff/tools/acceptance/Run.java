package dev.handoff.tools.acceptance;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of an acceptance run. It is written before anything is created, so a killed run
 * can be resumed or removed.
 *
 * @param id the run's name: part of all names, and the value of the tag {@value #TAG}
 * @param target where it runs; later commands must use the same target
 * @param variables the Terraform variables, fixed from creation to removal
 * @param phase the current phase, or the phase in which it was killed
 * @param ended null until everything is removed
 */
public record Run(
    String id,
    Target target,
    Map<String, String> variables,
    Phase phase,
    Instant begun,
    @Nullable Instant ended,
    List<CheckResult> results,
    List<Failover> failovers) {

  /** The tag on every taggable resource. */
  public static final String TAG = "handoff-acceptance";

  /** Excludes ambiguous characters. */
  private static final String ID_CHARACTERS = "abcdefghjkmnpqrstuvwxyz23456789";

  private static final int ID_LENGTH = 6;

  public Run {
    variables = Map.copyOf(variables);
    results = List.copyOf(results);
    failovers = List.copyOf(failovers);
  }

  /**
   * An account in a region, or a local server.
   *
   * @param cloud {@code aws} or {@code oci}
   * @param account the cloud's own id of the account
   * @param endpoint a local API server; null: the cloud itself
   */
  public record Target(String cloud, String region, String account, @Nullable String endpoint) {

    /** Describes the target for display. */
    public String describe() {
      return endpoint == null
          ? "%s, account %s, region %s"
              .formatted(cloud.toUpperCase(java.util.Locale.ROOT), account, region)
          : "a local API server, " + endpoint;
    }
  }

  /** The phases of a run, in order. */
  public enum Phase {
    CREATING,
    TESTING,
    REMOVING,
    REMOVED
  }

  /** Creates a run with a unique name. */
  public static Run begin(Target target, Instant now) {
    StringBuilder id = new StringBuilder("acceptance-");
    new SecureRandom()
        .ints(ID_LENGTH, 0, ID_CHARACTERS.length())
        .forEach(at -> id.append(ID_CHARACTERS.charAt(at)));
    return new Run(
        id.toString(), target, Map.of(), Phase.CREATING, now, null, List.of(), List.of());
  }

  Run with(Map<String, String> chosen) {
    return new Run(id, target, chosen, phase, begun, ended, results, failovers);
  }

  Run in(Phase next) {
    return new Run(id, target, variables, next, begun, ended, results, failovers);
  }

  /** Adds a result; an earlier one of the same check is replaced. */
  Run with(CheckResult result) {
    List<CheckResult> all = new ArrayList<>(results);
    all.removeIf(former -> former.check() == result.check());
    all.add(result);
    return new Run(id, target, variables, phase, begun, ended, all, failovers);
  }

  Run with(List<Failover> measured) {
    return new Run(id, target, variables, phase, begun, ended, results, measured);
  }

  Run removedAt(Instant moment) {
    return new Run(id, target, variables, Phase.REMOVED, begun, moment, results, failovers);
  }

  boolean has(AcceptanceCheck check) {
    return results.stream().anyMatch(result -> result.check() == check);
  }

  boolean hasFailed(AcceptanceCheck check) {
    return results.stream()
        .anyMatch(r -> r.check() == check && r.outcome() == CheckResult.Outcome.FAILED);
  }

  /** Returns true if no check failed. */
  public boolean isPassed() {
    return results.stream().noneMatch(result -> result.outcome() == CheckResult.Outcome.FAILED);
  }
}
