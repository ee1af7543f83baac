package dev.handoff.oci.objectstorage;

import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.MalformedRecord;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.oci.objectstorage.Bucket.Stored;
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
  private record Known(long version, String etag) {}

  private final Bucket bucket;
  private final Time time;
  private final Map<String, Known> newest = new ConcurrentHashMap<>();

  /** Creates a store. Versions derive from {@code time}. */
  public ObjectStorageClusterStore(Bucket bucket, Time time) {
    this.bucket = bucket;
    this.time = time;
  }

  @Override
  public Reading read(String cluster) {
    try {
      return reading(cluster, bucket.get(key(cluster)));
    } catch (CloudUnavailableException e) {
      return new Reading.Unreadable(message(e));
    }
  }

  private Reading reading(String cluster, Optional<Stored> stored) {
    if (stored.isEmpty()) {
      newest.remove(cluster);
      return new Reading.Absent();
    }
    Versioned parsed;
    try {
      parsed = parse(stored.get());
    } catch (MalformedMessageException e) {
      return MalformedRecord.reading(cluster, stored.get().text(), e);
    }
    String named = parsed.record().spec().cluster();
    if (!named.equals(cluster)) {
      return new Reading.Unreadable("the record of cluster " + cluster + " is that of " + named);
    }
    newest.put(cluster, new Known(parsed.version(), stored.get().etag()));
    return new Reading.Found(parsed.version(), parsed.record());
  }

  private static Versioned parse(Stored stored) throws MalformedMessageException {
    Versioned parsed = Json.read(stored.text(), Versioned.class);
    if (parsed.version() < 1) {
      throw new MalformedMessageException("its version is " + parsed.version());
    }
    return parsed;
  }

  @Override
  public Commit commit(String cluster, long expected, ClusterRecord next) {
    long version = ClusterStore.versionAfter(expected, time.now());
    String writer = UUID.randomUUID().toString();
    String json = Json.write(new Versioned(version, writer, next));
    if (json.length() > Json.MAX_CHARS) {
      return new Commit.TooLarge(
          "the record of cluster %s has %d characters; no more than %d can be read back"
              .formatted(cluster, json.length(), Json.MAX_CHARS));
    }
    try {
      Optional<String> etag = write(cluster, expected, json);
      if (etag.isEmpty() && !isOurs(cluster, writer)) {
        newest.remove(cluster);
        return new Commit.Conflict();
      }
      etag.ifPresent(known -> newest.put(cluster, new Known(version, known)));
      return new Commit.Committed(version);
    } catch (CloudUnavailableException e) {
      newest.remove(cluster);
      return new Commit.Unknown(message(e));
    }
  }

  /** Returns the new ETag, or empty on a conflict. */
  private Optional<String> write(String cluster, long expected, String json) {
    if (expected == 0) {
      return bucket.create(key(cluster), json);
    }
    String etag = etag(cluster, expected);
    return etag == null ? Optional.empty() : bucket.replace(key(cluster), etag, json);
  }

  /** Returns a version's ETag, or null if that version is not stored. */
  private @Nullable String etag(String cluster, long version) {
    Known known = newest.get(cluster);
    if (known == null || known.version() != version) {
      reading(cluster, bucket.get(key(cluster)));
      known = newest.get(cluster);
    }
    return known != null && known.version() == version ? known.etag() : null;
  }

  private boolean isOurs(String cluster, String writer) {
    Optional<Stored> current = bucket.get(key(cluster));
    try {
      return current.isPresent() && parse(current.get()).writer().equals(writer);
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
  public Commit remove(String cluster, long expected) {
    try {
      String etag = etag(cluster, expected);
      boolean removed = etag != null && bucket.delete(key(cluster), etag);
      return removed ? new Commit.Committed(expected + 1) : new Commit.Conflict();
    } catch (CloudUnavailableException e) {
      return new Commit.Unknown(message(e));
    } finally {
      newest.remove(cluster);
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
        .map(Bucket.Listed::name)
        .filter(name -> name.endsWith(SUFFIX))
        .map(name -> name.substring(PREFIX.length(), name.length() - SUFFIX.length()))
        .toList();
  }

  @Override
  public Optional<String> readSpecText(String cluster) {
    return bucket.get(SPECS + cluster).map(Stored::text);
  }

  @Override
  public void writeSpecText(String cluster, String text) {
    bucket.put(SPECS + cluster, text, "application/yaml");
  }

  @Override
  public void removeSpecText(String cluster) {
    bucket.delete(SPECS + cluster, null);
  }

  private static String key(String cluster) {
    return PREFIX + cluster + SUFFIX;
  }

  private static String message(CloudUnavailableException e) {
    return String.valueOf(e.getMessage());
  }
}
