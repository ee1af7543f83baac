package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.events.Alert;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.ClientOutages;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.TimeLimits;
import dev.handoff.simulation.port.Cloud;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A simulated pair whose record of outages a test compares with what its client has met. */
final class RecordedCluster {

  static final String GROUP = "group1";

  final StoryCluster cluster;
  final List<Alert> mails = new ArrayList<>();
  private final ClientOutages client = new ClientOutages();

  private RecordedCluster(ClusterSpec spec, Provider provider) {
    cluster = new StoryCluster("record", spec, provider, false, List.of());
    cluster.watch(fact -> {
      Cloud cloud = cluster.cloud();
      client.observe(fact, cloud.history().truth(StoryCluster.NAME), cloud.queue().nowNanos());
      if (fact instanceof Fact.Received received) {
        mails.add(received.alert());
      }
    });
  }

  /** Plays a story on a pair whose node-a serves, and fails if it breaks an invariant. */
  static void play(EverydaySpec spec, Provider provider, Consumer<RecordedCluster> story) {
    var pair =
        new RecordedCluster(
            spec.read(StoryCluster.NAME, provider, EverydaySpec.Edition.FIRST), provider);
    pair.cluster.play(() -> {
      pair.cluster.install("node-a");
      pair.pass(Duration.ofMinutes(3));
      pair.mails.clear();
      story.accept(pair);
      FinalReport.read(pair.cluster.cloud(), StoryCluster.NAME);
    });
    assertEquals(List.of(), pair.cluster.cloud().history().violations());
  }

  void pass(Duration time) {
    cluster.pass(time);
  }

  /** Begins a fault of a node, and returns its repair. */
  Runnable inject(FaultKind kind, String node) {
    return cluster.inject(kind, cluster.machine(node));
  }

  /** Lets a fault of a node last for a time, and the cluster settle afterwards. */
  void suffer(FaultKind kind, String node, Duration time) {
    Runnable repair = inject(kind, node);
    pass(time);
    repair.run();
    pass(Duration.ofMinutes(4));
  }

  List<JournalEntry> journal() {
    return List.copyOf(cluster.cloud().journal(StoryCluster.NAME));
  }

  <T> List<T> events(Class<T> type) {
    return journal().stream()
        .map(JournalEntry::details)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  List<Interruption> interruptions() {
    return new Interruptions(cluster.record(), journal(), cluster.now()).of(GROUP);
  }

  /** Returns the client's outages, oldest first. */
  List<ClientOutages.Outage> clientOutages() {
    return client.all();
  }

  Duration tolerance() {
    return TimeLimits.recordTolerance(cluster.spec(), cluster.spec().groups().getFirst());
  }

  static Instant timeOf(long nanos) {
    return Cloud.BEGINNING.plusNanos(nanos);
  }
}
