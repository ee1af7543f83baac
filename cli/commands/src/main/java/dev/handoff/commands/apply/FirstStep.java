package dev.handoff.commands.apply;

import dev.handoff.controller.change.DropBeforeAdd;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.ProgressReporter;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The first of the two steps of a rename: it drops services, and waits until they are stopped. */
final class FirstStep {
  private static final Duration POLL = Duration.ofMillis(200);

  private final ClusterClient cluster;
  private final Time time;
  private final PrintWriter progress;

  FirstStep(ClusterClient cluster, Time time, PrintWriter progress) {
    this.cluster = cluster;
    this.time = time;
    this.progress = progress;
  }

  /**
   * Returns when the spec can be applied in one step. For most specs that is at once.
   *
   * @throws ClusterClientException if the spec is refused, and nothing was changed; or if the stop
   *     was not confirmed in time, and the services stay dropped
   */
  void takeIfNeeded(ClusterSpec spec, Duration timeout) throws ClusterClientException {
    ClusterRecord record = recordOrNull();
    if (record == null || DropBeforeAdd.awaited(record, spec).isEmpty()) {
      return;
    }
    // Nothing may be stopped for a spec whose second step would be refused.
    String refusal = cluster.preview(spec).refusal();
    if (refusal != null) {
      throw new ClusterClientException(refusal, true);
    }
    String added = String.join(", ", DropBeforeAdd.added(record, spec));
    progress.println("step 1 of 2: applying the spec without " + added);
    cluster.operate(new OperatorCommand.Apply(DropBeforeAdd.firstStep(record, spec)));
    List<String> nodes = awaitConfirmation(spec, timeout, DropBeforeAdd.awaited(record, spec));
    if (!nodes.isEmpty()) {
      throw new ClusterClientException(
          ("only the first step is applied, so %s does not run: %s has not confirmed that the dropped"
                  + " services are stopped. 'handoff status' shows why; then apply the spec again")
              .formatted(added, String.join(", ", nodes)),
          true);
    }
    progress.println("step 2 of 2: adding " + added);
  }

  /** Returns the nodes that have not confirmed the drop when the time is over. */
  private List<String> awaitConfirmation(ClusterSpec spec, Duration timeout, List<String> holders) {
    long start = time.nanos();
    ProgressReporter reporter = new ProgressReporter(progress, time::nanos);
    List<String> nodes = holders;
    while (!nodes.isEmpty() && time.nanos() - start < timeout.toNanos()) {
      String waiting = "waiting until " + String.join(", ", nodes) + " has stopped what is dropped";
      reporter.report(() -> waiting);
      time.pause(POLL);
      ClusterRecord record = recordOrNull();
      nodes = record == null ? nodes : DropBeforeAdd.awaited(record, spec);
    }
    return nodes;
  }

  /** The cluster may not exist yet. The controller refuses a spec that skips a needed step. */
  private @Nullable ClusterRecord recordOrNull() {
    try {
      return cluster.record();
    } catch (ClusterClientException _) {
      return null;
    }
  }
}
