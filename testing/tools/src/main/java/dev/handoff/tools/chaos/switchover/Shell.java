package dev.handoff.tools.chaos.switchover;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.port.Time;
import dev.handoff.events.OperatorCommand;
import dev.handoff.simulation.chaos.StoryCluster;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.operator.MoveOutcome;
import dev.handoff.ui.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the command's own waits and status on a simulated cluster, in virtual time. */
record Shell(StoryCluster cluster) implements Time {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** Runs a command without {@code --yes}, and returns its error; empty: it exits with 0. */
  Optional<String> run(OperatorCommand command) {
    List<Operator.Reply> replies = new ArrayList<>();
    cluster.operate(command, replies::add);
    while (replies.isEmpty()) {
      pause(POLL_INTERVAL);
    }
    if (!(replies.getFirst() instanceof Operator.Reply.Done)) {
      return Optional.of(replies.getFirst().toString());
    }
    try {
      MoveOutcome.await(cluster::record, command, null, this, MoveOutcome.NO_LIMIT);
      return Optional.empty();
    } catch (ClusterClientException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  ClusterView status() {
    return ClusterView.of(
        cluster.record(), cluster.readings(), cluster.addresses(), Map.of(), now());
  }

  @Override
  public Instant now() {
    return cluster.now();
  }

  @Override
  public long nanos() {
    return cluster.cloud().queue().nowNanos();
  }

  @Override
  public void pause(Duration time) {
    cluster.pass(time);
  }
}
