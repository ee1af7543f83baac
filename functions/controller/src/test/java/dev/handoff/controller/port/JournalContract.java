package dev.handoff.controller.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What every journal must do. */
public abstract class JournalContract {

  /** The journal under test. */
  protected abstract Journal journal();

  /** The name of a cluster that no other test has used. */
  protected abstract String freshName();

  @Test
  void aNewClusterHasNoHistory() {
    assertEquals(List.of(), journal().newest(freshName(), 10));
  }

  @Test
  void theNewestEntriesComeOldestFirst() {
    String cluster = freshName();
    journal().append(entries(cluster, 1, 12));

    assertEquals(entries(cluster, 10, 12), journal().newest(cluster, 3));
    assertEquals(entries(cluster, 1, 12), journal().newest(cluster, 1_000));
  }

  @Test
  void pagesHoldEachEntryOnceAndTheLastSaysThatNothingIsLeft() {
    String cluster = freshName();
    journal().append(entries(cluster, 1, 6));
    JournalQuery query = JournalQuery.newest(3);

    JournalPage first = journal().read(cluster, query);
    JournalPage second = journal().read(cluster, query.withBefore(first.rest()));

    assertEquals(entries(cluster, 4, 6), first.entries());
    assertTrue(first.isCut());
    assertEquals(new JournalPage(entries(cluster, 1, 3), null), second);
  }

  @Test
  void aQueryEndsAtItsTime() {
    String cluster = freshName();
    List<JournalEntry> all = oneEachMinute(cluster, 50);
    journal().append(all);
    JournalQuery query = JournalQuery.newest(40).withSince(all.get(10).at());

    assertEquals(new JournalPage(all.subList(10, 50), null), journal().read(cluster, query));
    assertTrue(journal().read(cluster, JournalQuery.newest(39).withSince(query.since())).isCut());
  }

  @Test
  void aQueryBeginsAtItsTime() {
    String cluster = freshName();
    List<JournalEntry> all = oneEachMinute(cluster, 50);
    journal().append(all);
    JournalQuery query =
        JournalQuery.newest(2).withSince(all.get(2).at()).withUntil(all.get(4).at());

    JournalPage first = journal().read(cluster, query);
    JournalPage second = journal().read(cluster, query.withBefore(first.rest()));

    assertEquals(all.subList(3, 5), first.entries());
    assertEquals(new JournalPage(all.subList(2, 3), null), second);
  }

  @Test
  void linksAreFollowedBackToATime() {
    String cluster = freshName();
    JournalEntry tooOld = entryAt(cluster, 1, 1);
    JournalEntry older = entryAt(cluster, 2, 2).withPrevious(tooOld.link());
    JournalEntry newer = entryAt(cluster, 4, 4).withPrevious(older.link());
    journal().append(List.of(tooOld, older, newer));

    List<JournalEntry> linked = journal().readLinked(cluster, newer.link(), older.at());

    assertEquals(Set.of(older, newer), Set.copyOf(linked));
  }

  @Test
  void aLinkToAnExpiredEntryIsNoError() {
    String cluster = freshName();
    JournalEntry kept = entryAt(cluster, 2, 2).withPrevious(entryAt(cluster, 1, 1).link());
    journal().append(List.of(kept));

    assertEquals(List.of(kept), journal().readLinked(cluster, kept.link(), Samples.NOON));
  }

  @Test
  void aQueryEndsAtItsNumber() {
    String cluster = freshName();
    journal().append(entries(cluster, 1, 12));
    JournalQuery query = JournalQuery.newest(100);

    assertEquals(
        new JournalPage(entries(cluster, 10, 12), null),
        journal().read(cluster, query.withAfterNumber(9)));
    assertEquals(
        new JournalPage(List.of(), null), journal().read(cluster, query.withAfterNumber(12)));
  }

  @Test
  void pagesLoseNothingIfTheControllersClocksDiffer() {
    String cluster = freshName();
    List<JournalEntry> all =
        List.of(entryAt(cluster, 1, 0), entryAt(cluster, 2, 2), entryAt(cluster, 3, 1));
    journal().append(all);
    JournalQuery query = JournalQuery.newest(2);

    JournalPage first = journal().read(cluster, query);
    JournalPage second = journal().read(cluster, query.withBefore(first.rest()));

    assertEquals(all.subList(1, 3), first.entries());
    assertEquals(all.subList(0, 1), second.entries());
  }

  @Test
  void anEntryIsAppendedOnceAndNeverReplaced() {
    String cluster = freshName();
    journal().append(entries(cluster, 1, 2));
    JournalEntry forged =
        JournalEntry.withoutIncident(
            cluster, 2, Samples.NOON, new ClusterEvent.NodeShutDown("somebody"));

    List<JournalEntry> news = journal().append(List.of(forged, Samples.entry(cluster, 3)));

    assertEquals(entries(cluster, 3, 3), news);
    assertEquals(entries(cluster, 1, 3), journal().newest(cluster, 10));
  }

  @Test
  void aNumberThatARestoredBackupUsesAgainLosesNothing() {
    String cluster = freshName();
    journal().append(entries(cluster, 1, 3));
    JournalEntry again =
        JournalEntry.withoutIncident(
            cluster, 2, Samples.NOON.plusSeconds(60), new ClusterEvent.NodeShutDown("somebody"));

    journal().append(List.of(again));
    journal().append(List.of(again));

    assertEquals(
        List.of(
            Samples.entry(cluster, 1), Samples.entry(cluster, 2), again, Samples.entry(cluster, 3)),
        journal().newest(cluster, 10));
    assertNotEquals(Samples.entry(cluster, 2).id(), again.id());
  }

  @Test
  void appendingNothingIsFine() {
    journal().append(List.of());
  }

  @Test
  void manyEntriesOfManyClustersFitIntoOneCall() {
    String one = freshName();
    String other = freshName();
    List<JournalEntry> both =
        LongStream.rangeClosed(1, 60)
            .boxed()
            .flatMap(n -> List.of(Samples.entry(one, n), Samples.entry(other, n)).stream())
            .toList();

    journal().append(both);

    assertEquals(entries(one, 1, 60), journal().newest(one, 100));
    assertEquals(entries(other, 1, 60), journal().newest(other, 100));
  }

  @Test
  void entriesAreSortedNumerically() {
    String cluster = freshName();
    journal().append(List.of(Samples.entry(cluster, 9), Samples.entry(cluster, 10)));
    journal().append(List.of(Samples.entry(cluster, 8), Samples.entry(cluster, 100)));

    assertEquals(
        List.of(Samples.entry(cluster, 10), Samples.entry(cluster, 100)),
        journal().newest(cluster, 2));
  }

  @Test
  void concurrentlyAppendedDuplicatesAppearOnce() throws Exception {
    String cluster = freshName();
    Callable<Boolean> append =
        () -> {
          journal().append(entries(cluster, 1, 5));
          return true;
        };

    Together.run(List.of(append, append, append, append));

    assertEquals(entries(cluster, 1, 5), journal().newest(cluster, 100));
  }

  private static List<JournalEntry> oneEachMinute(String cluster, int count) {
    return LongStream.rangeClosed(1, count).mapToObj(n -> entryAt(cluster, n, n)).toList();
  }

  private static JournalEntry entryAt(String cluster, long number, long minute) {
    return JournalEntry.withoutIncident(
        cluster, number, Samples.NOON.plusSeconds(60 * minute), new ClusterEvent.NodeReturned("a"));
  }

  private static List<JournalEntry> entries(String cluster, long from, long to) {
    return LongStream.rangeClosed(from, to).mapToObj(n -> Samples.entry(cluster, n)).toList();
  }
}
