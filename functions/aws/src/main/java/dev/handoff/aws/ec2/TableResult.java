package dev.handoff.aws.ec2;

import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.events.spec.Address.Route;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Result of changing a route in one table. */
record TableResult(String table, Ec2Result outcome) {

  /**
   * Combines the results. One refusal makes the whole move refused.
   *
   * @return empty if the tables must be read back
   */
  static Optional<Moved> combine(Route route, List<TableResult> results) {
    if (all(results, Ec2Result.Done.class)) {
      return Optional.of(new Moved.Accepted(route));
    }
    boolean doubtful = results.stream().anyMatch(TableResult::isDoubtful);
    if (!doubtful && all(results, Ec2Result.NotCurrent.class)) {
      return Optional.of(new Moved.NotCurrent(route));
    }
    if (!doubtful && results.stream().anyMatch(r -> r.outcome instanceof Ec2Result.Refused)) {
      return Optional.of(new Moved.Refused(route, describe(results)));
    }
    return doubtful ? Optional.empty() : Optional.of(new Moved.Unknown(route, describe(results)));
  }

  private static boolean all(List<TableResult> results, Class<? extends Ec2Result> type) {
    return results.stream().allMatch(result -> type.isInstance(result.outcome));
  }

  private boolean isDoubtful() {
    return switch (outcome) {
      case Ec2Result.Done done -> false;
      case Ec2Result.Refused refused -> refused.doubtful();
      case Ec2Result.GivenUp givenUp -> givenUp.doubtful();
      case Ec2Result.NotCurrent stopped -> stopped.doubtful();
    };
  }

  /** Lists each table with its result. */
  static String describe(List<TableResult> results) {
    return results.stream()
        .map(result -> result.table + ": " + describe(result.outcome))
        .collect(Collectors.joining("; "));
  }

  private static String describe(Ec2Result outcome) {
    return switch (outcome) {
      case Ec2Result.Done done -> "done";
      case Ec2Result.Refused refused -> refused.detail();
      case Ec2Result.GivenUp givenUp -> givenUp.detail();
      case Ec2Result.NotCurrent stopped -> "stopped, a newer evaluation has taken over";
    };
  }
}
