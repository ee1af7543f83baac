package dev.handoff.lab.cloud;

import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.memory.MemoryAddresses;
import dev.handoff.controller.memory.MemoryClusterStore;
import dev.handoff.controller.memory.MemoryJournal;
import dev.handoff.controller.memory.MemoryNodeChannel;
import dev.handoff.controller.port.Notifier;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.Alert;
import dev.handoff.events.Beat;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.lab.net.LabLink;
import dev.handoff.ui.http.LocalHttpServer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The lab's built-in cloud. It consists of the in-memory implementations of the controller's cloud
 * interfaces, which the tests also use.
 */
public final class EmbeddedCloud implements LabCloud {

  /**
   * The placeholder alert topic for a spec that has none, so that the lab still shows the alerts.
   */
  private static final String DEFAULT_TOPIC = "arn:aws:sns:lab:000000000000:lab";

  private final Ports ports;
  private final BeatEndpoint beats;
  private final EmbeddedPools pools;
  private final LocalHttpServer server;

  /**
   * Creates an in-memory cloud.
   *
   * @param server the HTTP server through which beacons reach the cloud
   * @param alerts receives the alerts that a real cloud would send by mail
   * @param urgentBeats receives urgent heartbeats
   * @param machines finds a node's machine by name, so that fencing can power it off
   */
  public EmbeddedCloud(
      LocalHttpServer server,
      Consumer<Alert> alerts,
      Consumer<Beat> urgentBeats,
      Function<String, Optional<EmbeddedFence.Machine>> machines) {

    this.server = server;
    var store = new MemoryClusterStore();
    var channel = new MemoryNodeChannel();
    beats = new BeatEndpoint(server, channel, urgentBeats);
    pools = new EmbeddedPools(server);
    Notifier notifier =
        (_, alert) -> {
          alerts.accept(alert);
          return new Notifier.Delivery.Delivered();
        };
    ports =
        new Ports(
            store,
            channel,
            new MemoryAddresses(),
            new MemoryJournal(),
            notifier,
            new EmbeddedFence(machines),
            new SystemTime(),
            pools);
  }

  @Override
  public ClusterSpec prepare(ClusterSpec spec) {
    return spec.topic() == null ? spec.withTopic(DEFAULT_TOPIC) : spec;
  }

  @Override
  public Ports ports() {
    return ports;
  }

  @Override
  public Map<String, String> transportConfig(ClusterSpec spec, String node) {
    String token = beats.registerNode(spec.cluster(), node);
    String key = MemoryNodeChannel.key(spec.cluster(), node);
    Map<String, String> transport =
        new HashMap<>(Map.of("type", "http", "url", server.url(), "token", token, "key", key));
    if (spec.node(node).filter(NodeSpec::isPoolMember).isPresent()) {
      transport.put("metadata", pools.metadataUrl(node));
    }
    return transport;
  }

  @Override
  public Optional<EmbeddedPools> pools() {
    return Optional.of(pools);
  }

  @Override
  public void setConnected(String node, LabLink link, boolean connected) {
    beats.setConnected(node, link, connected);
  }

  @Override
  public List<String> notes() {
    return List.of();
  }

  @Override
  public void close() {}
}
