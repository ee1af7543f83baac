package dev.handoff.commands.apply;

import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Copies;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.client.ClusterClientException.Kind;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks whether the first start of a group may stop copies of its programs. The nodes report those
 * only once they have the spec, so the question follows the apply. The controller waits for the
 * answer, and nothing is stopped if the command is interrupted.
 *
 * @param lineReader reads a line from the terminal; null: there is none
 */
record FirstStarts(
    ClusterClient cluster,
    Time time,
    @Nullable Supplier<@Nullable String> lineReader,
    PrintWriter out) {

  /** After this time it is left to {@code status} and the mail to report the copies. */
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(20);

  private static final String NEXT_STEPS =
      """
      Nothing was stopped. To go on, do one of these:
        - If all copies may run, add 'runs: everywhere' to the service, and apply again.
        - If it is a database with replicas, replace the service by 'follows', and apply again.
        - Stop the other copies manually. That ends the wait only if the remaining one has the address.
        - Agree to the stop: answer yes on a terminal, or apply again with --yes.\
      """;

  /**
   * Returns the controller's reply to the operator's agreement; empty: none was needed.
   *
   * @param applied the command that the controller has accepted
   * @throws ClusterClientException if the operator does not agree or cannot be asked, if what they
   *     were shown is no longer true, or if the agreement does not reach the controller
   */
  Optional<String> confirmStoppingCopies(OperatorCommand.Apply applied)
      throws ClusterClientException {
    Map<String, Copies> waiting = awaitRunningCopies();
    if (waiting.isEmpty()) {
      return Optional.empty();
    }
    ClusterSpec specAtPrompt = cluster.record().spec();
    waiting.forEach((group, copies) -> out.println(group + " waits: " + copies.describe() + "."));
    out.println(NEXT_STEPS);
    if (lineReader == null || !Confirmation.askYesOrNo("Stop as shown above?", lineReader, out)) {
      throw new ClusterClientException(
          "the spec is stored, but nothing of %s is started, stopped or moved yet"
              .formatted(String.join(", ", waiting.keySet())),
          Kind.REFUSED);
    }
    // The question was open over lunch. A yes must neither stop the copy that was to stay, nor
    // undo a colleague's spec.
    if (!awaitRunningCopies().equals(waiting) || !cluster.record().spec().equals(specAtPrompt)) {
      throw new ClusterClientException(
          "nothing was agreed, because the cluster has changed since the question; see 'handoff status', and apply again",
          Kind.REFUSED);
    }
    return Optional.of(cluster.operate(applied.withAgreed(List.copyOf(waiting.keySet()))));
  }

  /** Returns the copies by group, once the controller has decided on each new group. */
  private Map<String, Copies> awaitRunningCopies() {
    long startNanos = time.nanos();
    Map<String, Copies> waiting = new TreeMap<>();
    try {
      while (true) {
        ClusterRecord record = cluster.record();
        waiting.clear();
        boolean undecided = false;
        for (String group : record.newGroupsWithPrograms()) {
          Assignment assignment = record.group(group);
          if (assignment.copies() != null) {
            waiting.put(group, assignment.copies());
          } else {
            undecided = true;
          }
        }
        if (!undecided
            || !shouldAwaitNodeReports(record)
            || time.nanos() - startNanos >= REPORT_TIMEOUT.toNanos()) {
          return waiting;
        }
        time.pause(Duration.ofMillis(500));
      }
    } catch (ClusterClientException e) {
      // The spec is applied, so a failed read must not look like a failed apply.
      out.println(
          "It is not known whether a new group waits; see 'handoff status': " + e.getMessage());
      return Map.of();
    }
  }

  /** The spec may be applied before any beacon is installed. */
  private boolean shouldAwaitNodeReports(ClusterRecord record) throws ClusterClientException {
    return !record.maintenance()
        && cluster.newestBeats().nodes().stream().filter(node -> node.boot() != null).count() > 1;
  }
}
