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
 * Stores each cluster's record as one object, and makes each write conditional on the object's
 * ETag. Reads cache the ETag, so a commit takes one call.
 *
 * <p>Every commit writes a unique id into the object. If a response is lost and the retry gets a
 * conflict, the stored id shows whether the first attempt succeeded.
 */
public final class ObjectStorageClusterStore implements ClusterStore {

  private static final String PREFIX = "clusters/";
  private static final String SUFFIX = "/record";
  private static final String SPECS = "specs/";

  /**
   * The JSON content of a cluster's object: the record, its version, and the unique id of the
   * commit that wrote it.
   */
  private record Versioned(long version, String writer, ClusterRecord record) {}

  /** A version of a cluster's record, and the ETag of the object that holds this version. */
  private record VersionEtag(long version, String etag) {}

  private final Bucket bucket;
  private final Time time;
  private final Map<String, VersionEtag> cachedEtags = new ConcurrentHashMap<>();

  /** Creates a store that derives the version numbers of records from the clock {@code time}. */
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

  /**
   * Writes a cluster's record if the stored version is the expected one. Returns the new ETag, or
   * empty on a conflict.
   */
  private Optional<String> writeIfVersionMatches(
      String cluster, long expectedVersion, String json) {
    if (expectedVersion == 0) {
      return bucket.create(recordObjectName(cluster), json);
    }
    String etag = findEtagOfVersion(cluster, expectedVersion);
    return etag == null ? Optional.empty() : bucket.replace(recordObjectName(cluster), etag, json);
  }

  /**
   * Returns the ETag of the given version of a cluster's record, from the cache or else from the
   * bucket. Returns null if neither has that version.
   */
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
   * <p>If the deletion succeeds but its response is lost, the retry is reported as a conflict,
   * because no object is left to show who deleted it. The caller then finds that the cluster no
   * longer exists.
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
   * <p>Lists the record objects, up to 1,000 per call. Journal entries are stored under a different
   * prefix, because this listing could not skip them otherwise.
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
