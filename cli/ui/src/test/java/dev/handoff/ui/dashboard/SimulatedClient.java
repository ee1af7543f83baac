package dev.handoff.ui.dashboard;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.explain.Explain;
import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.BeatSnapshot;
import dev.handoff.ui.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** A client for a cluster that is simulated in virtual time. */
public record SimulatedClient(SimulatedCluster cluster) implements ClusterClient {

  /** Returns a reader of the page's title; the title is empty while the page is not live. */
  public Supplier<String> page() {
    ClusterPoller poller = new ClusterPoller(this, cluster.ports().time());
    return () -> {
      DashboardSnapshot moment = poller.poll();
      DashboardState state = moment.state();
      return state == null || moment.error() != null ? "" : state.headline().title();
    };
  }

  /** Returns the page's open alerts, its title and the notes under it. */
  public String headline() {
    ClusterPoller poller = new ClusterPoller(this, cluster.ports().time());
    Headline headline = Objects.requireNonNull(poller.poll().state()).headline();
    return String.join(" ", headline.alerts())
        + headline.title()
        + " "
        + String.join(" ", headline.notes());
  }

  /** Lets minutes pass, each of which ends with a scheduled run of the controller. */
  public void passScheduledMinutes(int minutes) {
    for (int minute = 0; minute < minutes; minute++) {
      cluster.passAMinute();
      new Evaluation(cluster.ports()).run(cluster.spec().cluster(), Trigger.SCHEDULE);
    }
  }

  @Override
  public ApplyPreview preview(OperatorCommand command) throws ClusterClientException {
    ClusterSpec spec = ((OperatorCommand.Apply) command).spec();
    ClusterRecord record = record();
    var readings = cluster.ports().channel().read(record.spec());
    return ApplyPreview.of(
        new Evidence(record, readings, Map.of(), Duration.ZERO, cluster.ports().time().now()),
        spec);
  }

  @Override
  public String operate(OperatorCommand command) {
    return new Operator(cluster.ports()).run(cluster.spec().cluster(), command).toString();
  }

  @Override
  public ClusterView status() throws ClusterClientException {
    return ClusterView.of(record(), beats(), located(), Map.of(), now());
  }

  @Override
  public JournalPage readJournal(JournalQuery query) {
    return cluster.ports().journal().read(cluster.spec().cluster(), query);
  }

  @Override
  public PlacementExplanation explain(String group) throws ClusterClientException {
    return Explain.explainGroup(
            new Evidence(record(), beats(), Map.of(), Duration.ZERO, now()), located(), group)
        .orElseThrow();
  }

  @Override
  public BeatSnapshot newestBeats() throws ClusterClientException {
    return BeatSnapshot.of(found(), beats(), now());
  }

  @Override
  public ClusterRecord record() throws ClusterClientException {
    return found().record();
  }

  @Override
  public Optional<String> specText() {
    return Optional.empty();
  }

  @Override
  public String describeLocation() {
    return "virtual time";
  }

  @Override
  public void close() {}

  private Reading.Found found() throws ClusterClientException {
    if (cluster.ports().store().read(cluster.spec().cluster()) instanceof Reading.Found found) {
      return found;
    }
    throw new ClusterClientException("the store does not answer", false);
  }

  private Map<String, NodeReading> beats() {
    return cluster.ports().channel().read(cluster.spec());
  }

  private List<Located> located() {
    return cluster.ports().addresses().locate(cluster.spec(), cluster.spec().addresses().toList());
  }

  private Instant now() {
    return cluster.ports().time().now();
  }
}
