package dev.handoff.oci.streaming;

import com.oracle.bmc.model.BmcException;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.Parallel.Both;
import dev.handoff.events.json.Json;
import dev.handoff.oci.objectstorage.Bucket.StoredObject;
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
  private final Map<String, Scan> lastScanByStream = new ConcurrentHashMap<>();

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
    String streamName = streams.streamName(cluster, node);
    Partition partition =
        streams
            .findPartition(streamName)
            .orElseThrow(() ->
                new CloudUnavailableException(
                    "node %s has no stream %s, or it may not be seen; create it and allow it"
                        .formatted(node, streamName)));
    ObjectKey key = new ObjectKey(cluster, node, Kind.HEARD);
    Instant now = time.now();
    try {
      Both<Optional<StoredObject>, Scan> both =
          Parallel.both(
              () -> objects.get(key), () -> scanRecentMessages(partition, streamName, now));
      Optional<StoredBeat> storedBeat = StoredBeat.parse(both.first());
      Scan scan = scanOlderMessagesIfNeeded(partition, streamName, both.second(), storedBeat, now);
      return pickNewestBeatAndSaveIfOld(key, partition, scan, both.first(), storedBeat, now);
    } catch (CloudUnavailableException e) {
      if (e.getCause() instanceof BmcException refusal
          && isPermanentError(refusal.getStatusCode())) {
        // The stream was deleted and perhaps recreated, or the cursor is invalid. Start over.
        streams.evictFromCache(streamName);
        lastScanByStream.remove(streamName);
      }
      throw e;
    }
  }

  private static boolean isPermanentError(int httpStatus) {
    return httpStatus >= 400 && httpStatus < 500 && httpStatus != 429;
  }

  private Scan scanRecentMessages(Partition partition, String streamName, Instant now) {
    return new StreamTail(partition)
        .scanRecent(lastScanByStream.get(streamName), now, time.nanos());
  }

  private Scan scanOlderMessagesIfNeeded(
      Partition partition,
      String streamName,
      Scan recentScan,
      Optional<StoredBeat> storedBeat,
      Instant now) {
    Scan scan =
        recentScan.isConclusive()
            ? recentScan
            : new StreamTail(partition)
                .searchOlderMessages(
                    newestKnownMessage(partition, recentScan.newest(), storedBeat),
                    now,
                    time.nanos());
    lastScanByStream.put(streamName, scan);
    return scan;
  }

  /** Returns the newest known message of this stream. */
  private static @Nullable Message newestKnownMessage(
      Partition partition, @Nullable Message scannedMessage, Optional<StoredBeat> storedBeat) {
    Message storedMessage =
        storedBeat
            .filter(copy -> copy.stream().equals(partition.streamId()))
            .map(StoredBeat::toMessage)
            .orElse(null);
    return storedMessage == null
            || (scannedMessage != null && scannedMessage.offset() >= storedMessage.offset())
        ? scannedMessage
        : storedMessage;
  }

  private Optional<Message> pickNewestBeatAndSaveIfOld(
      ObjectKey key,
      Partition partition,
      Scan scan,
      Optional<StoredObject> stored,
      Optional<StoredBeat> storedBeat,
      Instant now) {
    Message newest = scan.newest();
    if (newest == null) {
      // A recreated stream is empty. The last beat from the old stream still applies.
      return storedBeat.filter(copy -> copy.text() != null).map(StoredBeat::toMessage);
    }
    if (storedBeat.isPresent() && storedBeat.get().isTombstoneFor(partition.streamId(), newest)) {
      return Optional.empty();
    }
    boolean isOld =
        Duration.between(newest.arrivedAt(), now).compareTo(StreamTail.RECENT_WINDOW) > 0;
    if (isOld
        && (storedBeat.isEmpty() || !storedBeat.get().isCopyOf(partition.streamId(), newest))) {
      trySaveBeatCopy(key, stored, StoredBeat.of(partition.streamId(), newest));
    }
    return Optional.of(newest);
  }

  /** Stores the beat. Losing a race against another store or a forget is harmless. */
  private void trySaveBeatCopy(
      ObjectKey key, Optional<StoredObject> expectedObject, StoredBeat storedBeat) {
    String json = Json.write(storedBeat);
    if (json.length() > Json.MAX_CHARS) {
      return; // Too large to read back.
    }
    try {
      objects.compareAndSwap(key, expectedObject, json);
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
    String streamName = streams.streamName(cluster, node);
    Optional<Partition> partition = streams.findPartition(streamName);
    if (partition.isPresent()) {
      Instant now = time.now();
      Optional<StoredBeat> storedBeat = StoredBeat.parse(objects.get(key));
      Scan scan =
          scanOlderMessagesIfNeeded(
              partition.get(),
              streamName,
              scanRecentMessages(partition.get(), streamName, now),
              storedBeat,
              now);
      if (scan.newest() != null) {
        objects.put(
            key, Json.write(StoredBeat.tombstoneFor(partition.get().streamId(), scan.newest())));
        return;
      }
    }
    objects.delete(key);
  }
}
