package dev.handoff.oci.network;

import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.events.spec.Address.Route;
import dev.handoff.oci.attempt.OciResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Result of changing a route in one table.
 *
 * @param doubtful a change got no response
 */
record TableResult(String table, OciResult<?> outcome, boolean doubtful) {

  /**
   * Combines the results. If one table refuses, the move is refused.
   *
   * @return empty if the tables must be read back
   */
  static Optional<Moved> combine(Route route, List<TableResult> results) {
    if (results.stream().allMatch(TableResult::isDone)) {
      return Optional.of(new Moved.Accepted(route));
    }
    if (results.stream().anyMatch(result -> result.doubtful && !result.isDone())) {
      return Optional.empty();
    }
    if (results.stream().allMatch(result -> result.outcome instanceof OciResult.NotCurrent)) {
      return Optional.of(new Moved.NotCurrent(route));
    }
    boolean refused = results.stream().anyMatch(r -> r.outcome instanceof OciResult.Refused);
    return Optional.of(
        refused
            ? new Moved.Refused(route, describe(results))
            : new Moved.Unknown(route, describe(results)));
  }

  private boolean isDone() {
    return outcome instanceof OciResult.Done;
  }

  /** Lists each table with its result. */
  static String describe(List<TableResult> results) {
    return results.stream()
        .map(result -> result.table + ": " + result.describe())
        .collect(Collectors.joining("; "));
  }

  private String describe() {
    return switch (outcome) {
      case OciResult.Done<?> _ -> "done";
      case OciResult.Failed<?> failed -> failed.detail();
    };
  }
}
