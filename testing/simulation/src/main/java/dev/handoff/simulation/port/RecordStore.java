package dev.handoff.simulation.port;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.InvocationView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The table of cluster records. */
public final class RecordStore {

  /** A record and its version, as the table holds them. */
  public record Row(long version, ClusterRecord record) {}

  /** Backups are kept of so many versions. */
  private static final int BACKUPS = 200;

  private static final double LOST = 0.25;

  private final Map<String, Row> rows = new TreeMap<>();
  private final Map<String, List<Row>> backups = new TreeMap<>();
  private final Map<String, String> specTexts = new TreeMap<>();
  private final History history;

  private final boolean swapsBlindly;
  private final JsonSampler json = new JsonSampler();
  private Consumer<String> phaseWatcher = _ -> {};

  /**
   * Creates an empty table.
   *
   * @param swapsBlindly a planted bug: versions are not compared
   */
  public RecordStore(History history, boolean swapsBlindly) {
    this.history = history;

    this.swapsBlindly = swapsBlindly;
  }

  /** Returns the applied texts, by cluster. No decision reads them, so they meet no faults. */
  Map<String, String> specTexts() {
    return specTexts;
  }

  /**
   * Passes the name of a cluster to the watcher whenever one of its groups enters another phase.
   */
  public void watchPhases(Consumer<String> watcher) {
    phaseWatcher = watcher;
  }

  public @Nullable Row row(String cluster) {
    return rows.get(cluster);
  }

  /** Stores a record that was written outside this simulation. The checkers see nothing of it. */
  public void load(String cluster, Row row) {
    rows.put(cluster, row);
  }

  public List<String> clusters() {
    return List.copyOf(rows.keySet());
  }

  /** Replaces a record if its version matches. Returns whether it did. */
  boolean swap(
      String cluster, long expected, long version, ClusterRecord next, InvocationView view) {
    Row before = rows.get(cluster);
    boolean matches = before == null ? expected == 0 : before.version == expected;
    if (!matches && !(swapsBlindly && before != null)) {
      return false;
    }
    json.sample(next);
    next.outbox().forEach(entry -> json.sample(entry, entry.details().getClass()));
    Row row = new Row(version, next);
    rows.put(cluster, row);
    backUp(cluster, row);
    RecordChange change = change(cluster, before, row);
    history.emit(
        new Fact.Committed(
            cluster,
            version,
            view,
            change.entries(),
            change.line(version, view.invocationNumber())));
    return true;
  }

  boolean remove(String cluster, long expected, long function) {
    Row before = rows.get(cluster);
    if (before == null || before.version != expected) {
      return false;
    }
    rows.remove(cluster);
    backups.remove(cluster); // A destroyed cluster is never restored.
    history.emit(new Fact.RecordDeleted(cluster, RecordChange.line(expected, function, "removed")));
    return true;
  }

  /**
   * Restores an older version of the record, as an operator would.
   *
   * @param back which of those that were kept, from zero (the oldest) to one (the newest). Below
   *     {@value #LOST}, the backup is older than the cluster, and so the record is lost
   */
  public void restore(String cluster, double back) {
    List<Row> kept = backups.getOrDefault(cluster, List.of());
    Row before = rows.get(cluster);
    if (kept.isEmpty() || before == null || before.record.deletion() != null) {
      return;
    }
    if (back < LOST) {
      rows.remove(cluster);
      history.emit(
          new Fact.RecordRestored(cluster, 0, RecordChange.line(before.version, 0, "removed")));
      return;
    }
    Row old = kept.get((int) (back * (kept.size() - 1)));
    rows.put(cluster, old);
    history.emit(
        new Fact.RecordRestored(
            cluster, old.version, change(cluster, before, old).line(old.version, 0)));
  }

  private RecordChange change(String cluster, @Nullable Row before, Row after) {
    RecordChange change = new RecordChange(before == null ? null : before.record, after.record);
    if (change.changesAPhase()) {
      phaseWatcher.accept(cluster);
    }
    return change;
  }

  private void backUp(String cluster, Row row) {
    List<Row> kept = backups.computeIfAbsent(cluster, c -> new ArrayList<>());
    kept.add(row);
    if (kept.size() > BACKUPS) {
      kept.subList(0, BACKUPS / 2).clear();
    }
  }
}
