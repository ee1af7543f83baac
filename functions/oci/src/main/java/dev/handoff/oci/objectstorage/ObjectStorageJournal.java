package dev.handoff.oci.objectstorage;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Journal;
import dev.handoff.dispatch.Parallel;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.oci.objectstorage.Bucket.StoredObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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

  private static final Comparator<JournalEntry> OLDEST_FIRST =
      Comparator.comparingLong(JournalEntry::number).thenComparing(JournalEntry::at);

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
    return bucket.create(objectNameOf(entry), Json.write(entry)).map(tag -> entry);
  }

  private static String objectNameOf(JournalEntry entry) {
    return "%s%s/%013d-%010d"
        .formatted(
            PREFIX,
            entry.cluster(),
            MAX_EPOCH_MILLIS - entry.at().toEpochMilli(),
            MAX_ENTRY_NUMBER - entry.number());
  }

  @Override
  public List<JournalEntry> newest(String cluster, int limit) {
    List<String> names =
        bucket.list(PREFIX + cluster + "/", limit).stream().map(Bucket.ListedObject::name).toList();
    return Parallel.map(names, this::readEntry).stream()
        .flatMap(Optional::stream)
        .sorted(OLDEST_FIRST)
        .toList();
  }

  /**
   * Reads a journal entry. Returns empty if the bucket's lifecycle rule has deleted the entry since
   * it was listed.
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
