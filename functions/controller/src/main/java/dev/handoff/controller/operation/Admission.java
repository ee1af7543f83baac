package dev.handoff.controller.operation;

import dev.handoff.config.SpecChecks;
import dev.handoff.config.YamlText;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.orders.Plans;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.events.Beat;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.text.PlainText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Validates a spec before the controller stores it, because a stored spec that cannot be evaluated
 * would block the cluster. The command line already validates specs, but other callers of the
 * function can send anything.
 *
 * <p>The command line checks a new spec against the {@link SizeLimits}, but the controller does
 * not. A cluster may run a larger spec from version 0.1.0, which {@code apply} sends again to undo
 * a change that the nodes refuse, and the controller cannot tell that spec from a new one.
 */
public final class Admission {

  /**
   * The maximum size of a spec that the controller stores, in bytes of JSON. This is half of
   * DynamoDB's item limit.
   */
  private static final int MAX_SPEC_BYTES = 200 * 1024;

  private static final int MAX_EXCEPTION_TEXT_LENGTH = 200;
  private static final int MAX_REFUSAL_LENGTH = 2_000;

  private Admission() {}

  /**
   * Returns why a command is invalid regardless of the cluster's state, or empty if the command is
   * valid.
   */
  public static Optional<String> refusalReason(OperatorCommand command, Instant now) {
    if (!(command instanceof OperatorCommand.Apply(ClusterSpec spec, String text, _, _))) {
      return Optional.empty();
    }
    int bytes = text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > YamlText.MAX_BYTES) {
      return Optional.of(
          "the spec's text has %d bytes, at most %d; shorten its comments, or split the cluster"
              .formatted(bytes, YamlText.MAX_BYTES));
    }
    return findReasonNotToStore(spec, now);
  }

  /**
   * Returns why a new spec is too large, breaks a validation rule or cannot be evaluated, or empty
   * if the spec is valid. It does not rely on any checks by the parser.
   */
  public static Optional<String> refusalReason(ClusterSpec spec, Instant now) {
    return SizeLimits.describeExceededLimit(spec).or(() -> findReasonNotToStore(spec, now));
  }

  private static Optional<String> findReasonNotToStore(ClusterSpec spec, Instant now) {
    int bytes = Json.write(spec).getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MAX_SPEC_BYTES) {
      return Optional.of(
          "the spec has %d bytes as JSON, at most %d; split the cluster into smaller ones"
              .formatted(bytes, MAX_SPEC_BYTES));
    }
    return findValidationErrors(spec.withoutMembers())
        .or(() -> findDryRunFailure(spec.withoutMembers(), now))
        .map(why -> "the spec is refused: " + PlainText.line(why, MAX_REFUSAL_LENGTH));
  }

  private static Optional<String> findValidationErrors(ClusterSpec spec) {
    List<String> problems = SpecChecks.findProblems(spec);
    return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
  }

  /**
   * Places every group once, as the cluster's first evaluation would, and returns why that fails,
   * or empty if it succeeds.
   */
  private static Optional<String> findDryRunFailure(ClusterSpec spec, Instant now) {
    try {
      Map<String, NodeReading> readings = new TreeMap<>();
      for (NodeSpec node : spec.nodes()) {
        readings.put(
            node.name(), new NodeReading.Heard(createDryRunHeartbeat(spec, node, now), null));
        Plans.of(spec, node, NodeSpec::name);
      }
      Evidence evidence =
          new Evidence(
              Operations.create(spec, 1, now, null), readings, Map.of(), Duration.ZERO, now);
      Optional<String> obstacle = PlacementPreview.describeExcessiveComplexity(evidence);
      if (obstacle.isEmpty()) {
        PlacementPreview preview = PlacementPreview.of(evidence);
        spec.groups().stream()
            .map(GroupSpec::name)
            .forEach(group -> preview.describeIneligibleNodes(group, null));
      }
      return obstacle;
    } catch (RuntimeException | StackOverflowError e) {
      // Refuse the spec, because every real evaluation of it would fail with the same exception.
      return Optional.of(
          "it cannot be evaluated: " + PlainText.line(e.toString(), MAX_EXCEPTION_TEXT_LENGTH));
    }
  }

  private static Beat createDryRunHeartbeat(ClusterSpec spec, NodeSpec node, Instant now) {
    return Beat.builder(spec.cluster(), node.name(), "dry-run").sequence(1).sent(now).build();
  }
}
