package dev.handoff.simulation.port;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedEvent;
import dev.handoff.simulation.promise.Fact;
import dev.handoff.simulation.promise.History;
import dev.handoff.simulation.world.EventQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The table of cluster records. A record passes through JSON when it is written. */
public final class RecordStore {

  /** A record and its version, as the table holds them. */
  public record Row(long version, ClusterRecord record) {}

  /** Backups are kept of so many versions. */
  private static final int BACKUPS = 200;

  /** One in so many records that differ only in their last beats passes through JSON. */
  private static final int JSON_SAMPLE_RATE = 64;

  private final Map<String, Row> rows = new TreeMap<>();
  private final Map<String, List<Row>> backups = new TreeMap<>();
  private final History history;
  private final EventQueue queue;
  private final boolean swapsBlindly;
  private long routines;

  /**
   * Creates an empty table.
   *
   * @param swapsBlindly a planted bug: versions are not compared
   */
  public RecordStore(History history, EventQueue queue, boolean swapsBlindly) {
    this.history = history;
    this.queue = queue;
    this.swapsBlindly = swapsBlindly;
  }

  public @Nullable Row row(String cluster) {
    return rows.get(cluster);
  }

  public List<String> clusters() {
    return List.copyOf(rows.keySet());
  }

  /** Replaces a record if its version matches. Returns whether it did. */
  boolean swap(String cluster, long expected, long version, ClusterRecord next, long function) {
    Row before = rows.get(cluster);
    boolean matches = before == null ? expected == 0 : before.version == expected;
    if (!matches && !(swapsBlindly && before != null)) {
      return false;
    }
    checkJson(next, before == null ? null : before.record);
    Row row = new Row(version, next);
    rows.put(cluster, row);
    backUp(cluster, row);
    history.emit(
        new Fact.Committed(
            cluster, row.version, before == null ? null : before.record, row.record, function));
    return true;
  }

  boolean remove(String cluster, long expected, long function) {
    Row before = rows.get(cluster);
    if (before == null || before.version != expected) {
      return false;
    }
    rows.remove(cluster);
    backups.remove(cluster); // A destroyed cluster is never restored.
    history.emit(new Fact.Committed(cluster, expected, before.record, null, function));
    return true;
  }

  /**
   * Restores an older version of the record, as an operator would.
   *
   * @param back which of those that were kept, from zero (the oldest) to one (the newest)
   */
  public void restore(String cluster, double back) {
    List<Row> kept = backups.getOrDefault(cluster, List.of());
    Row before = rows.get(cluster);
    if (kept.isEmpty() || before == null || before.record.deletion() != null) {
      return; // No restore during a deletion: the nodes' data may already be removed.
    }
    Row old = kept.get((int) (back * (kept.size() - 1)));
    rows.put(cluster, old);
    history.emit(new Fact.Committed(cluster, old.version, before.record, old.record, 0));
  }

  /** Checks that a record survives its JSON. Parts that repeat are checked only now and then. */
  private void checkJson(ClusterRecord next, @Nullable ClusterRecord before) {
    boolean routine = before != null && next.equalsIgnoringBeats(before);
    if (routine && ++routines % JSON_SAMPLE_RATE != 0) {
      return;
    }
    boolean sameSpec = before != null && before.spec().equals(next.spec());
    ClusterRecord written = sameSpec ? next.withSpec(next.spec().with(List.of(), List.of())) : next;
    String text = Json.write(written);
    queue.note(text.hashCode());
    if (!parsed(text).equals(written)) {
      throw new IllegalStateException("a record changes in a JSON round trip: " + text);
    }
  }

  private void backUp(String cluster, Row row) {
    List<Row> kept = backups.computeIfAbsent(cluster, c -> new ArrayList<>());
    kept.add(row);
    if (kept.size() > BACKUPS) {
      kept.subList(0, BACKUPS / 2).clear();
    }
  }

  private static ClusterRecord parsed(String text) {
    try {
      return Json.read(text, ClusterRecord.class);
    } catch (MalformedEvent e) {
      throw new IllegalStateException("a record that was written cannot be read: " + text, e);
    }
  }
}
