package dev.handoff.dispatch;

import dev.handoff.controller.evaluation.Outcome;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.ClusterEvent.OwnerChanged;
import dev.handoff.events.JournalEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/** Collects metrics from the ports during one invocation, by cluster. Thread-safe. */
final class MetricsCollector {

  private final Map<String, ClusterMetrics> byCluster = new ConcurrentSkipListMap<>();

  /** Returns the ports, wrapped to collect metrics. */
  Ports instrument(Ports ports) {
    return new Ports(
        new ConflictCountingStore(ports.store()),
        ports.channel(),
        ports.addresses(),
        new MoveCountingJournal(ports.journal()),
        ports.notifier(),
        ports.fence(),
        ports.time(),
        ports.pools());
  }

  /** Records the result of an evaluation. */
  void recordOutcome(String cluster, Trigger trigger, Outcome outcome) {
    addMetrics(ClusterMetrics.ofEvaluation(cluster, outcome));
    if (trigger == Trigger.SCHEDULE && outcome instanceof Outcome.Evaluated evaluated) {
      addMetrics(ClusterMetrics.ofGroups(cluster, evaluated));
    }
  }

  /** Publishes the metrics that are not empty. */
  void publishTo(Metrics metrics) {
    byCluster.values().stream().filter(each -> !each.isEmpty()).forEach(metrics::publish);
  }

  private void addMetrics(ClusterMetrics increment) {
    byCluster.merge(increment.cluster(), increment, ClusterMetrics::plus);
  }

  /** A store wrapper that counts commit conflicts. */
  private final class ConflictCountingStore implements ClusterStore {
    private final ClusterStore store;

    ConflictCountingStore(ClusterStore store) {
      this.store = store;
    }

    @Override
    public Reading read(String cluster) {
      return store.read(cluster);
    }

    @Override
    public Commit commit(String cluster, long expected, ClusterRecord next) {
      return countIfConflict(cluster, store.commit(cluster, expected, next));
    }

    @Override
    public Commit remove(String cluster, long expected) {
      return countIfConflict(cluster, store.remove(cluster, expected));
    }

    @Override
    public List<String> clusters() {
      return store.clusters();
    }

    @Override
    public Optional<String> readSpecText(String cluster) {
      return store.readSpecText(cluster);
    }

    @Override
    public void writeSpecText(String cluster, String text) {
      store.writeSpecText(cluster, text);
    }

    @Override
    public void removeSpecText(String cluster) {
      store.removeSpecText(cluster);
    }

    private Commit countIfConflict(String cluster, Commit commit) {
      if (commit instanceof Commit.Conflict) {
        addMetrics(ClusterMetrics.ofConflict(cluster));
      }
      return commit;
    }
  }

  /**
   * A journal wrapper that counts each completed move once, when its entry is first stored. If an
   * append fails, the move is counted at the retry. Repeated appends are not counted; they happen
   * every minute while the notification topic rejects the entry's alert.
   */
  private final class MoveCountingJournal implements Journal {
    private final Journal journal;

    MoveCountingJournal(Journal journal) {
      this.journal = journal;
    }

    @Override
    public List<JournalEntry> append(List<JournalEntry> entries) {
      List<JournalEntry> added = journal.append(entries);
      for (JournalEntry entry : added) {
        if (entry.details() instanceof OwnerChanged changed) {
          addMetrics(ClusterMetrics.ofMove(entry.cluster(), changed));
        }
      }
      return added;
    }

    @Override
    public JournalPage read(String cluster, JournalQuery query) {
      return journal.read(cluster, query);
    }
  }
}
