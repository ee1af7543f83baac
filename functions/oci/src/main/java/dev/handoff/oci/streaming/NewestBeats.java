package dev.handoff.oci.streaming;

import com.oracle.bmc.model.BmcException;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.Parallel.Both;
import dev.handoff.events.json.Json;
import dev.handoff.oci.objectstorage.Bucket.Stored;
import dev.handoff.oci.objectstorage.NodeObjects;
import dev.handoff.oci.objectstorage.NodeObjects.Kind;
import dev.handoff.oci.objectstorage.NodeObjects.ObjectKey;
import dev.handoff.oci.streaming.StreamTail.Scan;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads each node's newest message from its stream or from the stored copy. A warm function resumes
 * from its cursor, which takes one read per node.
 */
final class NewestBeats {

  private final Streams streams;
  private final NodeObjects objects;
  private final Time time;
  private final Map<String, Scan> scans = new ConcurrentHashMap<>();

  NewestBeats(Streams streams, NodeObjects objects, Time time) {
    this.streams = streams;
    this.objects = objects;
    this.time = time;
  }

  /**
   * Reads a node's newest message.
   *
   * @return empty if the node never sent one, or was forgotten since
   * @throws CloudUnavailableException if the read fails or the node has no stream
   */
  Optional<Message> read(String cluster, String node) {
    String name = streams.name(cluster, node);
    Partition partition =
        streams
            .find(name)
            .orElseThrow(() ->
                new CloudUnavailableException(
                    "node %s has no stream %s, or it may not be seen; create it and allow it"
                        .formatted(node, name)));
    ObjectKey key = new ObjectKey(cluster, node, Kind.HEARD);
    Instant now = time.now();
    try {
      Both<Optional<Stored>, Scan> both =
          Parallel.both(() -> objects.get(key), () -> recentScan(partition, name, now));
      Optional<StoredBeat> storedBeat = StoredBeat.read(both.first());
      Scan scan = completeScan(partition, name, both.second(), storedBeat, now);
      return newest(key, partition, scan, both.first(), storedBeat, now);
    } catch (CloudUnavailableException e) {
      if (e.getCause() instanceof BmcException refusal && isPermanent(refusal.getStatusCode())) {
        // The stream was deleted and perhaps recreated, or the cursor is invalid. Start over.
        streams.forget(name);
        scans.remove(name);
      }
      throw e;
    }
  }

  private static boolean isPermanent(int status) {
    return status >= 400 && status < 500 && status != 429;
  }

  private Scan recentScan(Partition partition, String name, Instant now) {
    return new StreamTail(partition).scanRecent(scans.get(name), now, time.nanos());
  }

  private Scan completeScan(
      Partition partition,
      String name,
      Scan recentScan,
      Optional<StoredBeat> storedBeat,
      Instant now) {
    Scan scan =
        recentScan.whole()
            ? recentScan
            : new StreamTail(partition)
                .search(base(partition, recentScan.newest(), storedBeat), now, time.nanos());
    scans.put(name, scan);
    return scan;
  }

  /** Returns the newest known message of this stream. */
  private static @Nullable Message base(
      Partition partition, @Nullable Message seen, Optional<StoredBeat> storedBeat) {
    Message kept =
        storedBeat
            .filter(known -> known.stream().equals(partition.stream()))
            .map(StoredBeat::message)
            .orElse(null);
    return kept == null || (seen != null && seen.offset() >= kept.offset()) ? seen : kept;
  }

  private Optional<Message> newest(
      ObjectKey key,
      Partition partition,
      Scan scan,
      Optional<Stored> stored,
      Optional<StoredBeat> storedBeat,
      Instant now) {
    Message newest = scan.newest();
    if (newest == null) {
      // A recreated stream is empty. The last beat from the old stream still applies.
      return storedBeat.filter(known -> known.text() != null).map(StoredBeat::message);
    }
    if (storedBeat.isPresent() && storedBeat.get().forgets(partition.stream(), newest)) {
      return Optional.empty();
    }
    boolean old = Duration.between(newest.at(), now).compareTo(StreamTail.RECENT) > 0;
    if (old && (storedBeat.isEmpty() || !storedBeat.get().keeps(partition.stream(), newest))) {
      store(key, stored, StoredBeat.of(partition.stream(), newest));
    }
    return Optional.of(newest);
  }

  /** Stores the beat. Losing a race against another store or a forget is harmless. */
  private void store(ObjectKey key, Optional<Stored> stored, StoredBeat storedBeat) {
    String json = Json.write(storedBeat);
    if (json.length() > Json.MAX_CHARS) {
      return; // Too large to read back.
    }
    try {
      objects.replace(key, stored, json);
    } catch (CloudUnavailableException e) {
      // The result is still valid. The next read retries the write.
    }
  }

  /**
   * Forgets all messages that a node has sent so far.
   *
   * @throws CloudUnavailableException if that may have failed
   */
  void forget(String cluster, String node) {
    ObjectKey key = new ObjectKey(cluster, node, Kind.HEARD);
    String name = streams.name(cluster, node);
    Optional<Partition> partition = streams.find(name);
    if (partition.isPresent()) {
      Instant now = time.now();
      Optional<StoredBeat> storedBeat = StoredBeat.read(objects.get(key));
      Scan scan =
          completeScan(
              partition.get(), name, recentScan(partition.get(), name, now), storedBeat, now);
      if (scan.newest() != null) {
        objects.put(key, Json.write(StoredBeat.forgotten(partition.get().stream(), scan.newest())));
        return;
      }
    }
    objects.delete(key);
  }
}
