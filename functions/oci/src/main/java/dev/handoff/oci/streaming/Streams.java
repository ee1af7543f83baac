package dev.handoff.oci.streaming;

import com.oracle.bmc.streaming.model.StreamSummary;
import com.oracle.bmc.streaming.requests.ListStreamsRequest;
import dev.handoff.oci.attempt.RetryingCaller;
import dev.handoff.oci.client.OciClients;
import dev.handoff.oci.client.OciSettings;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds streams by name and caches them. An IAM policy lets each node write only to its own stream,
 * so the stream identifies the sender of a heartbeat.
 */
final class Streams {

  private final OciClients clients;
  private final RetryingCaller calls;
  private final Map<String, Partition> partitionsByName = new ConcurrentHashMap<>();

  Streams(OciClients clients, RetryingCaller calls) {
    this.clients = clients;
    this.calls = calls;
  }

  /**
   * Returns the name of a node's stream, {@code installation.cluster.node}. The name is
   * unambiguous, because cluster names contain no dots.
   */
  String streamName(String cluster, String node) {
    return clients.settings().name() + "." + cluster + "." + node;
  }

  /**
   * Returns the stream's only partition, or empty if the stream is missing or forbidden.
   *
   * @throws dev.handoff.controller.port.CloudUnavailableException if the lookup fails
   */
  Optional<Partition> findPartition(String name) {
    Partition cached = partitionsByName.get(name);
    if (cached != null) {
      return Optional.of(cached);
    }
    Optional<Partition> result = lookUpPartition(name);
    result.ifPresent(partition -> partitionsByName.put(name, partition));
    return result;
  }

  /** Removes a stream from the cache, for example because the stream may have been deleted. */
  void evictFromCache(String name) {
    partitionsByName.remove(name);
  }

  private Optional<Partition> lookUpPartition(String streamName) {
    ListStreamsRequest request =
        ListStreamsRequest.builder()
            .compartmentId(clients.settings().compartment())
            .name(streamName)
            .lifecycleState(com.oracle.bmc.streaming.model.Stream.LifecycleState.Active)
            .build();
    return calls
        .callWithRetries(
            "looking for the stream " + streamName,
            () -> clients.streamAdmin().listStreams(request).getItems())
        .stream()
        .filter(stream -> stream.getName().equals(streamName))
        .findFirst()
        .map(stream -> toPartition(streamName, stream));
  }

  private Partition toPartition(String name, StreamSummary stream) {
    OciSettings settings = clients.settings();
    String endpoint =
        settings.messagesEndpoint() == null
            ? stream.getMessagesEndpoint()
            : settings.messagesEndpoint().toString();
    return new Partition(clients.stream(endpoint), name, stream.getId(), calls);
  }
}
