package dev.handoff.ui.dashboard;

import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.BeatSnapshot;
import dev.handoff.ui.status.BeatSnapshot.NodeBeat;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A configurable client that counts reads. */
public final class FakeClient implements ClusterClient {

  volatile ClusterView view = SampleViews.healthy();
  volatile List<JournalEntry> journal = List.of();
  volatile List<JournalEntry> outbox = List.of();
  volatile String revision = "1";
  volatile long newestEntry;
  volatile @Nullable ClusterClientException failure;
  volatile @Nullable RuntimeException fault;
  volatile boolean closed;
  final AtomicInteger beatReads = new AtomicInteger();
  final AtomicInteger statuses = new AtomicInteger();
  final AtomicInteger histories = new AtomicInteger();
  final AtomicInteger entriesRead = new AtomicInteger();

  @Override
  public ApplyPreview preview(OperatorCommand command) {
    throw new UnsupportedOperationException();
  }

  @Override
  public String operate(OperatorCommand command) {
    throw new AssertionError("a page that can only be read gave an order");
  }

  private void failIfItShould() throws ClusterClientException {
    if (failure != null) {
      throw failure;
    }
    if (fault != null) {
      throw fault;
    }
  }

  @Override
  public BeatSnapshot newestBeats() throws ClusterClientException {
    failIfItShould();
    long sequence = beatReads.incrementAndGet();
    Duration uptime = Duration.ofSeconds(sequence);
    return new BeatSnapshot(
        "shop",
        view.at(),
        revision,
        newestEntry,
        BeatSpec.withoutLink(Duration.ofSeconds(2), Duration.ofSeconds(8)),
        List.of(
            new NodeBeat(
                "a", NodeState.ONLINE, "boot-a", sequence, uptime, false, Duration.ZERO, null),
            new NodeBeat(
                "b", NodeState.ONLINE, "boot-b", sequence, uptime, false, Duration.ZERO, null)));
  }

  @Override
  public ClusterView status() throws ClusterClientException {
    failIfItShould();
    statuses.incrementAndGet();
    return view;
  }

  @Override
  public JournalPage readJournal(JournalQuery query) throws ClusterClientException {
    failIfItShould();
    histories.incrementAndGet();
    JournalPage page = query.selectFrom(journal);
    entriesRead.addAndGet(page.entries().size());
    return page;
  }

  @Override
  public PlacementExplanation explain(String group) throws ClusterClientException {
    failIfItShould();
    if (!group.equals("web")) {
      throw new ClusterClientException("there is no group or resource '" + group + "'", true);
    }
    return new PlacementExplanation(
        "web", List.of(), "a", "a", List.of("web stays on a."), List.of(), List.of(), List.of());
  }

  @Override
  public ClusterRecord record() {
    ClusterRecord record = Operations.create(SampleViews.SPEC, 1, SampleViews.NOON, null);
    return record.withAlerting(record.alerting().withNextEntry(newestEntry + 1).withOutbox(outbox));
  }

  @Override
  public Optional<String> specText() {
    return Optional.empty();
  }

  @Override
  public String describeLocation() {
    return "a test";
  }

  @Override
  public void close() {
    closed = true;
  }
}
