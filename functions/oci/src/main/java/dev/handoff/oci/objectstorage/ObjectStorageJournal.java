package dev.handoff.oci.objectstorage;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.dispatch.Parallel;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.oci.objectstorage.Bucket.StoredObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores each journal entry as an immutable object. The object names sort newest first, because
 * Object Storage lists names in ascending order, and users want the most recent entries.
 */
public final class ObjectStorageJournal implements Journal {

  private static final String PREFIX = "journal/";

  /**
   * The value from which an entry's time in epoch milliseconds is subtracted, so that newer entries
   * sort first. It is the largest 13-digit number, which is enough until the year 2286.
   */
  private static final long MAX_EPOCH_MILLIS = 9_999_999_999_999L;

  private static final long MAX_ENTRY_NUMBER = 9_999_999_999L;

  /** The end of an entry's object name: its inverted time and its inverted number. */
  private static final Pattern NAME_END = Pattern.compile("/(\\d{13})-(\\d{10})$");

  /**
   * The size of the first listing of a query that ends at a time or a number. Such a query usually
   * needs only a few names.
   */
  private static final int FIRST_LISTING_SIZE = 32;

  private final Bucket bucket;

  public ObjectStorageJournal(Bucket bucket) {
    this.bucket = bucket;
  }

  @Override
  public List<JournalEntry> append(List<JournalEntry> entries) {
    return Parallel.map(entries, this::appendIfAbsent).stream().flatMap(Optional::stream).toList();
  }

  /**
   * Writes a journal entry and returns it. Returns empty if the entry was already written by an
   * earlier evaluation, or by an attempt whose response was lost.
   */
  private Optional<JournalEntry> appendIfAbsent(JournalEntry entry) {
    return bucket
        .create(objectNameOf(entry.cluster(), entry.link()), Json.write(entry))
        .map(tag -> entry);
  }

  private static String objectNameOf(String cluster, JournalEntry.Link entry) {
    return "%s%s/%013d-%010d"
        .formatted(
            PREFIX,
            cluster,
            MAX_EPOCH_MILLIS - entry.at().toEpochMilli(),
            MAX_ENTRY_NUMBER - entry.number());
  }

  /** Returns the number and the time that an object's name holds. */
  private JournalEntry.Link linkOf(String objectName) {
    Matcher name = NAME_END.matcher(objectName);
    if (!name.find()) {
      throw new CloudUnavailableException(
          objectName + " in the bucket " + bucket.name() + ": not the name of a journal entry");
    }
    return new JournalEntry.Link(
        MAX_ENTRY_NUMBER - Long.parseLong(name.group(2)),
        Instant.ofEpochMilli(MAX_EPOCH_MILLIS - Long.parseLong(name.group(1))));
  }

  /** Selects the entries by their names, and then downloads only those. */
  @Override
  public JournalPage read(String cluster, JournalQuery query) {
    List<String> matching = listMatchingNames(cluster, query);
    List<String> names = matching.stream().limit(query.limit()).toList();
    return new JournalPage(
        Parallel.map(names, this::readEntry).stream()
            .flatMap(Optional::stream)
            .sorted(JournalQuery.OLDEST_FIRST)
            .toList(),
        names.size() < matching.size() ? linkOf(names.getLast()) : null);
  }

  /**
   * Lists the names within a query's bounds, newest first. If entries are left out, the result has
   * more names than the query's limit.
   */
  private List<String> listMatchingNames(String cluster, JournalQuery query) {
    String start = null;
    if (query.before() != null) {
      start = nameAfter(objectNameOf(cluster, query.before()));
    } else if (query.until() != null) {
      start = objectNameOf(cluster, new JournalEntry.Link(MAX_ENTRY_NUMBER, query.until()));
    }
    boolean isBounded = query.since() != null || query.afterNumber() > 0;
    int size = Math.min(query.limit() + 1, isBounded ? FIRST_LISTING_SIZE : Integer.MAX_VALUE);
    List<String> matching = new ArrayList<>();
    while (size > 0) {
      List<String> names =
          bucket.list(PREFIX + cluster + "/", start, size).stream()
              .map(Bucket.ListedObject::name)
              .toList();
      List<String> found = names.stream().filter(name -> query.matches(linkOf(name))).toList();
      matching.addAll(found);
      if (found.size() < size) {
        break;
      }
      start = nameAfter(names.getLast());
      size = query.limit() + 1 - matching.size();
    }
    return matching;
  }

  /** Returns the start of a listing that continues after a name. A listing includes its start. */
  private static String nameAfter(String objectName) {
    return objectName + "0";
  }

  /** Follows the links, because each holds an object's name. This needs no listing. */
  @Override
  public List<JournalEntry> readLinked(String cluster, JournalEntry.Link newest, Instant since) {
    List<JournalEntry> entries = new ArrayList<>();
    JournalEntry.Link link = newest;
    while (link != null && !link.at().isBefore(since)) {
      JournalEntry entry = readEntry(objectNameOf(cluster, link)).orElse(null);
      if (entry == null) {
        break;
      }
      entries.add(entry);
      link = entry.previous();
    }
    return entries;
  }

  /**
   * Reads a journal entry. Returns empty if the bucket's lifecycle rule has deleted the entry since
   * it was listed or linked.
   */
  private Optional<JournalEntry> readEntry(String objectName) {
    Optional<StoredObject> stored = bucket.get(objectName);
    return stored.map(object -> parseEntry(objectName, object.text()));
  }

  private JournalEntry parseEntry(String objectName, String json) {
    try {
      return Json.read(json, JournalEntry.class);
    } catch (MalformedMessageException e) {
      throw new CloudUnavailableException(
          objectName + " in the bucket " + bucket.name() + ": " + e.getMessage(), e);
    }
  }
}
