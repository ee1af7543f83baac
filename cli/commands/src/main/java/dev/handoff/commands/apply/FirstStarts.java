package dev.handoff.commands.apply;

import dev.handoff.commands.change.Confirmation;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Copies;
import dev.handoff.controller.record.Digest;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.client.ClusterClientException.Kind;
import dev.handoff.ui.client.Polling;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the operator whether the first start of a new group may stop copies of its services that are
 * already running.
 *
 * <p>The question comes after the apply, because the nodes report such copies only once they have
 * the spec. The controller waits for the operator's consent, so nothing is stopped if the command
 * is interrupted.
 *
 * @param lineReader reads a line from the terminal, or is null if there is no terminal
 */
record FirstStarts(
    ClusterClient cluster,
    Time time,
    @Nullable Supplier<@Nullable String> lineReader,
    PrintWriter out) {

  /**
   * How long to wait for the nodes to report running copies of a new group's services. Later
   * reports appear only in {@code handoff status} and in alerts.
   */
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private static final String NEXT_STEPS =
      """
      Nothing was stopped. To go on, do one of these:
        - If all copies may run, add 'runs: everywhere' to the service, and apply again.
        - If it is a database with replicas, replace the service by 'follows', and apply again.
        - Stop the other copies manually. That ends the wait only if the remaining one has the address.
        - Agree to the stop: answer yes on a terminal, or apply again with --yes.\
      """;

  /**
   * Asks the operator whether the running copies of new groups' services may be stopped, and sends
   * the consent to the controller.
   *
   * @param applied the command that the controller has accepted
   * @return the controller's reply, or empty if no group is known to need consent
   * @throws ClusterClientException if the operator does not agree or cannot be asked, if the copies
   *     or the spec have changed since the question, or if the consent does not reach the
   *     controller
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
    String question = "Stop as shown above, in " + cluster.describeTarget() + "?";
    if (lineReader == null || !Confirmation.askYesOrNo(question, lineReader, out)) {
      throw new ClusterClientException(
          "the spec is stored, but nothing of %s is started, stopped or moved yet"
              .formatted(String.join(", ", waiting.keySet())),
          Kind.REFUSED);
    }
    // Check that nothing has changed, because the operator may have taken a long time to answer. An
    // outdated "yes" could stop the copy of a service that was meant to keep running, or overwrite
    // a spec that a colleague has applied since.
    if (!awaitRunningCopies().equals(waiting) || !cluster.record().spec().equals(specAtPrompt)) {
      throw new ClusterClientException(
          "nothing was agreed, because the cluster has changed since the question; see 'handoff status', and apply again",
          Kind.REFUSED);
    }
    String ownSpec = applied.text() == null ? null : Digest.of(applied.text());
    return Optional.of(
        cluster.operate(applied.withAgreed(List.copyOf(waiting.keySet())).withReplaces(ownSpec)));
  }

  /**
   * Waits until the controller has decided whether each new group can start, or until the timeout.
   * Returns the running copies of services for each group that needs the operator's consent.
   */
  private Map<String, Copies> awaitRunningCopies() {
    try {
      ClusterRecord record =
          new Polling(time, POLL_INTERVAL, REPORT_TIMEOUT)
              .until(cluster::record, each -> !isDecisionDue(each));
      Map<String, Copies> waiting = new TreeMap<>();
      for (String group : record.newGroupsWithPrograms()) {
        Copies copies = record.group(group).copies();
        if (copies != null) {
          waiting.put(group, copies);
        }
      }
      return Collections.unmodifiableMap(waiting);
    } catch (ClusterClientException e) {
      // Print the read error instead of throwing it. The spec is already applied, so a failed read
      // must not look like a failed apply.
      out.println(
          "It is not known whether a new group waits; see 'handoff status': " + e.getMessage());
      return Map.of();
    }
  }

  /**
   * Returns whether a new group is undecided, and it is worth waiting for the nodes' reports:
   * maintenance is off, and at least two nodes have sent a heartbeat. A spec may be applied before
   * any beacon is installed.
   */
  private static boolean isDecisionDue(ClusterRecord record) {
    return record.newGroupsWithPrograms().stream()
            .anyMatch(group -> record.group(group).copies() == null)
        && !record.maintenance()
        && record.nodes().values().stream()
                .filter(node -> node.presence() != Presence.NEVER_SEEN)
                .count()
            > 1;
  }
}
