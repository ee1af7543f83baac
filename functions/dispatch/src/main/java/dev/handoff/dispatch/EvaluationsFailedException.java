package dev.handoff.dispatch;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * Thrown if some clusters could not be evaluated, after all other clusters were. It fails the
 * invocation, so that the error reaches the function's alarm and dead-letter queue.
 */
public final class EvaluationsFailedException extends RuntimeException {

  /**
   * Creates the error of a run in which some clusters could not be evaluated.
   *
   * @param failures the reason for each failure, by cluster
   * @param clusterCount the total number of clusters that were to be evaluated
   */
  public EvaluationsFailedException(Map<String, String> failures, int clusterCount) {
    super(
        "%d of %d clusters could not be evaluated: %s"
            .formatted(
                failures.size(),
                clusterCount,
                failures.entrySet().stream()
                    .map(failure -> failure.getKey() + ": " + failure.getValue())
                    .collect(Collectors.joining("; "))));
  }
}
