package dev.handoff.ui.report;

import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.record.Availability;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded.Why;
import dev.handoff.events.JournalEntry;
import dev.handoff.ui.dashboard.SampleViews;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Builds the record and the journal of the cluster of {@link SampleViews}, event by event. */
public final class SampleHistory {

  public static final Duration MONTH = Duration.ofDays(30);

  /** How many journal entries {@link #ofMonth} writes for each outage. */
  public static final int ENTRIES_PER_OUTAGE = 10;

  private static final List<Integer> OUTAGE_SECONDS = List.of(5, 12, 4, 617, 48, 7, 3);

  private final List<JournalEntry> journal = new ArrayList<>();
  private ClusterRecord record;

  /** Starts with a cluster that ann has created, and whose group is served at once. */
  public SampleHistory(Instant created) {
    record = Operations.create(SampleViews.SPEC, 1, created, "ann");
    setAvailability(Availability.beginningAt(created));
    flushOutbox();
  }

  /**
   * Returns a cluster that is 40 days old, and has had failovers at even intervals in the last 30
   * days. The last one was two hours ago, and the only later entry is a minute old.
   */
  public static SampleHistory ofMonth(Instant now, int outages) {
    SampleHistory history = new SampleHistory(now.minus(Duration.ofDays(40)));
    Duration interval = MONTH.minusHours(4).dividedBy(outages);
    for (int i = 0; i < outages; i++) {
      Instant fault = now.minus(Duration.ofHours(2)).minus(interval.multipliedBy(outages - 1 - i));
      Instant end = fault.plusSeconds(OUTAGE_SECONDS.get(i % OUTAGE_SECONDS.size()));
      String from = i % 2 == 0 ? "a" : "b";
      String to = i % 2 == 0 ? "b" : "a";
      history
          .add(fault.plusSeconds(1), SampleViews.failed(from))
          .add(fault.plusSeconds(1), SampleViews.begun(from, to, i + 2))
          .add(end, SampleViews.changed(from, to, i + 2))
          .addOutage(fault, end, false);
      for (int more = 4; more < ENTRIES_PER_OUTAGE; more++) {
        history.add(end.plusSeconds(more), new ClusterEvent.NodeReturned(from));
      }
    }
    return history.add(now.minusSeconds(60), new ClusterEvent.NodeReturned("a"));
  }

  public SampleHistory add(Instant at, ClusterEvent event) {
    record = record.withEvent(at, event);
    flushOutbox();
    return this;
  }

  /** Adds an event that has not reached the journal yet. It must be the last one. */
  public SampleHistory addToOutbox(Instant at, ClusterEvent event) {
    record = record.withEvent(at, event);
    return this;
  }

  public SampleHistory addOutage(Instant since, Instant until, boolean planned) {
    return add(until, outage(since, until, planned));
  }

  public static ClusterEvent outage(Instant since, Instant until, boolean planned) {
    Cause cause =
        planned
            ? new Cause.Operator("move web b", null, null, null)
            : new Cause.ServiceFailed("httpd", "a", 2, 2);
    return new ClusterEvent.OutageEnded("web", since, until, cause, "it is moving", planned);
  }

  public SampleHistory addMaintenance(Instant since, Instant until) {
    return add(until, new ClusterEvent.UnknownTimeEnded(null, since, until, Why.MAINTENANCE));
  }

  /** Opens an unplanned outage that has no known cause. */
  public SampleHistory beginOutage(Instant since, String reason) {
    var down = new Availability.Down(null, reason, false, false, null);
    setAvailability(record.availabilityOf("web").orElseThrow().withOutage(since, down));
    return this;
  }

  public SampleHistory change(UnaryOperator<ClusterRecord> change) {
    record = change.apply(record);
    return this;
  }

  public ClusterRecord record() {
    return record;
  }

  public List<JournalEntry> journal() {
    return List.copyOf(journal);
  }

  /** Returns the report of the 30 days before a time. */
  public AvailabilityReport reportMonth(Instant now) {
    return AvailabilityReport.of(record, journal, now.minus(MONTH), now);
  }

  private void setAvailability(Availability period) {
    record = record.withAlerting(record.alerting().withAvailability(Map.of("web", period)));
  }

  private void flushOutbox() {
    journal.addAll(record.outbox());
    record = record.withAlerting(record.alerting().withOutbox(List.of()));
  }
}
