package dev.handoff.oci.objectstorage;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.MalformedRecord;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.oci.objectstorage.Bucket.StoredObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores one object per cluster, with writes conditional on the ETag. Reads cache the ETag, so a
 * commit takes one call. Each commit has a unique id. If its reply is lost, the retry conflicts,
 * and the stored id shows whether the write was ours.
 */
public final class ObjectStorageClusterStore implements ClusterStore {

  private static final String PREFIX = "clusters/";
  private static final String SUFFIX = "/record";
  private static final String SPECS = "specs/";

  /** The stored format. */
  private record Versioned(long version, String writer, ClusterRecord record) {}

  /** The ETag of a version. */
  private record VersionEtag(long version, String etag) {}

  private final Bucket bucket;
  private final Time time;
  private final Map<String, VersionEtag> cachedEtags = new ConcurrentHashMap<>();

  /** Creates a store. Versions derive from {@code time}. */
  public ObjectStorageClusterStore(Bucket bucket, Time time) {
    this.bucket = bucket;
    this.time = time;
  }

  @Override
  public Reading read(String cluster) {
    try {
      return parseRecordAndCacheEtag(cluster, bucket.get(recordObjectName(cluster)));
    } catch (CloudUnavailableException e) {
      return new Reading.Unreadable(errorMessage(e));
    }
  }

  private Reading parseRecordAndCacheEtag(String cluster, Optional<StoredObject> stored) {
    if (stored.isEmpty()) {
      cachedEtags.remove(cluster);
      return new Reading.Absent();
    }
    Versioned parsed;
    try {
      parsed = parseVersionedRecord(stored.get());
    } catch (MalformedMessageException e) {
      return MalformedRecord.toUnreadable(cluster, stored.get().text(), e);
    }
    String clusterInRecord = parsed.record().spec().cluster();
    if (!clusterInRecord.equals(cluster)) {
      return new Reading.Unreadable(
          "the record of cluster " + cluster + " is that of " + clusterInRecord);
    }
    cachedEtags.put(cluster, new VersionEtag(parsed.version(), stored.get().etag()));
    return new Reading.Found(parsed.version(), parsed.record());
  }

  private static Versioned parseVersionedRecord(StoredObject stored)
      throws MalformedMessageException {
    Versioned parsed = Json.read(stored.text(), Versioned.class);
    if (parsed.version() < 1) {
      throw new MalformedMessageException("its version is " + parsed.version());
    }
    return parsed;
  }

  @Override
  public Commit commit(String cluster, long expectedVersion, ClusterRecord next) {
    long version = ClusterStore.versionAfter(expectedVersion, time.now());
    String commitId = UUID.randomUUID().toString();
    String json = Json.write(new Versioned(version, commitId, next));
    if (json.length() > Json.MAX_CHARS) {
      return new Commit.TooLarge(
          "the record of cluster %s has %d characters; no more than %d can be read back"
              .formatted(cluster, json.length(), Json.MAX_CHARS));
    }
    try {
      Optional<String> etag = writeIfVersionMatches(cluster, expectedVersion, json);
      if (etag.isEmpty() && !wasWrittenByCommit(cluster, commitId)) {
        cachedEtags.remove(cluster);
        return new Commit.Conflict();
      }
      etag.ifPresent(newEtag -> cachedEtags.put(cluster, new VersionEtag(version, newEtag)));
      return new Commit.Committed(version);
    } catch (CloudUnavailableException e) {
      cachedEtags.remove(cluster);
      return new Commit.Unknown(errorMessage(e));
    }
  }

  /** Returns the new ETag, or empty on a conflict. */
  private Optional<String> writeIfVersionMatches(
      String cluster, long expectedVersion, String json) {
    if (expectedVersion == 0) {
      return bucket.create(recordObjectName(cluster), json);
    }
    String etag = findEtagOfVersion(cluster, expectedVersion);
    return etag == null ? Optional.empty() : bucket.replace(recordObjectName(cluster), etag, json);
  }

  /** Returns a version's ETag, or null if that version is not stored. */
  private @Nullable String findEtagOfVersion(String cluster, long version) {
    VersionEtag cached = cachedEtags.get(cluster);
    if (cached == null || cached.version() != version) {
      parseRecordAndCacheEtag(cluster, bucket.get(recordObjectName(cluster)));
      cached = cachedEtags.get(cluster);
    }
    return cached != null && cached.version() == version ? cached.etag() : null;
  }

  private boolean wasWrittenByCommit(String cluster, String commitId) {
    Optional<StoredObject> current = bucket.get(recordObjectName(cluster));
    try {
      return current.isPresent() && parseVersionedRecord(current.get()).writer().equals(commitId);
    } catch (MalformedMessageException e) {
      return false;
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>A retry after a lost reply reports a conflict, because a deleted object has no writer id.
   * The caller then finds the cluster absent.
   */
  @Override
  public Commit remove(String cluster, long expectedVersion) {
    try {
      String etag = findEtagOfVersion(cluster, expectedVersion);
      boolean removed = etag != null && bucket.delete(recordObjectName(cluster), etag);
      return removed ? new Commit.Committed(expectedVersion + 1) : new Commit.Conflict();
    } catch (CloudUnavailableException e) {
      return new Commit.Unknown(errorMessage(e));
    } finally {
      cachedEtags.remove(cluster);
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>Lists 1,000 per call. Journals use another prefix, because a listing cannot skip them.
   */
  @Override
  public List<String> clusters() {
    return bucket.list(PREFIX, Integer.MAX_VALUE).stream()
        .map(Bucket.ListedObject::name)
        .filter(name -> name.endsWith(SUFFIX))
        .map(name -> name.substring(PREFIX.length(), name.length() - SUFFIX.length()))
        .toList();
  }

  @Override
  public Optional<String> readSpecText(String cluster) {
    return bucket.get(SPECS + cluster).map(StoredObject::text);
  }

  @Override
  public void writeSpecText(String cluster, String text) {
    bucket.put(SPECS + cluster, text, "application/yaml");
  }

  @Override
  public void removeSpecText(String cluster) {
    bucket.delete(SPECS + cluster, null);
  }

  private static String recordObjectName(String cluster) {
    return PREFIX + cluster + SUFFIX;
  }

  private static String errorMessage(CloudUnavailableException e) {
    return String.valueOf(e.getMessage());
  }
}
