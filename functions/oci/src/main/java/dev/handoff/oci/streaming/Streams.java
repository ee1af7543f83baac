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
 * Finds streams by name and caches them. A policy restricts each node to its own stream, so the
 * stream identifies the sender.
 */
final class Streams {

  private final OciClients clients;
  private final RetryingCaller calls;
  private final Map<String, Partition> found = new ConcurrentHashMap<>();

  Streams(OciClients clients, RetryingCaller calls) {
    this.clients = clients;
    this.calls = calls;
  }

  /** Returns the name of a node's stream. Cluster names contain no dots. */
  String name(String cluster, String node) {
    return clients.settings().name() + "." + cluster + "." + node;
  }

  /**
   * Returns the stream's only partition, or empty if the stream is missing or forbidden.
   *
   * @throws dev.handoff.controller.port.CloudUnavailableException if the lookup fails
   */
  Optional<Partition> find(String name) {
    Partition known = found.get(name);
    if (known != null) {
      return Optional.of(known);
    }
    Optional<Partition> result = lookUp(name);
    result.ifPresent(partition -> found.put(name, partition));
    return result;
  }

  /** Removes a deleted stream from the cache. */
  void forget(String name) {
    found.remove(name);
  }

  private Optional<Partition> lookUp(String name) {
    ListStreamsRequest request =
        ListStreamsRequest.builder()
            .compartmentId(clients.settings().compartment())
            .name(name)
            .lifecycleState(com.oracle.bmc.streaming.model.Stream.LifecycleState.Active)
            .build();
    return calls
        .make(
            "looking for the stream " + name,
            () -> clients.streamAdmin().listStreams(request).getItems())
        .stream()
        .filter(stream -> stream.getName().equals(name))
        .findFirst()
        .map(stream -> partition(name, stream));
  }

  private Partition partition(String name, StreamSummary stream) {
    OciSettings settings = clients.settings();
    String endpoint =
        settings.messages() == null ? stream.getMessagesEndpoint() : settings.messages().toString();
    return new Partition(clients.stream(endpoint), name, stream.getId(), calls);
  }
}
