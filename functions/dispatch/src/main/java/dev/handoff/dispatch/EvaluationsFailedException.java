package dev.handoff.dispatch;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * Some clusters could not be evaluated; all others were. Ends the invocation with an error, so that
 * the function's alarm and its dead-letter queue see it.
 */
public final class EvaluationsFailedException extends RuntimeException {

  /**
   * Creates the error of a run in which some clusters could not be evaluated.
   *
   * @param failures why, by cluster
   * @param clusterCount how many were to be evaluated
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
