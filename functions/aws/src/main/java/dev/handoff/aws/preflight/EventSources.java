package dev.handoff.aws.preflight;

import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.NetworkFinding.Check;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.services.lambda.model.EventSourceMappingConfiguration;

/**
 * Checks that the stream of the nodes table invokes the function. Without it, a failover waits for
 * the next scheduled evaluation.
 */
public final class EventSources {
  private EventSources() {}

  /**
   * Returns why urgent heartbeats do not reach the function, or empty if they do.
   *
   * @param installation the name of the function, and the prefix of the tables
   * @param mappings the event source mappings of the function's alias
   */
  public static Optional<NetworkFinding> findProblem(
      String installation, List<EventSourceMappingConfiguration> mappings) {
    String table = installation + "-nodes";
    EventSourceMappingConfiguration source =
        mappings.stream()
            .filter(each ->
                String.valueOf(each.eventSourceArn()).contains(":table/" + table + "/stream/"))
            .findFirst()
            .orElse(null);
    if (source == null) {
      return fail(
          table,
          "no event source connects the nodes table to the function: urgent heartbeats trigger nothing",
          "deploy again");
    }
    String state = Objects.toString(source.state(), "");
    if (!state.equals("Enabled") && !state.isEmpty()) {
      return fail(
          table,
          "the event source is " + state + ": urgent heartbeats trigger nothing",
          "aws lambda update-event-source-mapping --enabled --uuid " + source.uuid());
    }
    // An event source stays enabled even if every delivery fails.
    String lastResult = Objects.toString(source.lastProcessingResult(), "");
    return lastResult.startsWith("PROBLEM")
        ? fail(
            table,
            "urgent heartbeats do not reach the function: " + lastResult,
            "read the log /aws/lambda/"
                + installation
                + ", and check that the function's role may read the stream; the next urgent heartbeat that arrives clears this")
        : Optional.empty();
  }

  private static Optional<NetworkFinding> fail(String table, String problem, String remedy) {
    return Optional.of(NetworkFinding.fail(Check.STREAM, table, problem, remedy));
  }
}
