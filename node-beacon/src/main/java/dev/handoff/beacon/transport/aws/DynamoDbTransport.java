package dev.handoff.beacon.transport.aws;

import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.BeaconConfig.TransportConfig;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.transport.PeerBeats;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.beacon.transport.StoredPlan;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.beacon.transport.aws.NodeTable.Batch;
import dev.handoff.beacon.transport.aws.NodeTable.ItemKey;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Stores heartbeats in a DynamoDB table. The node's role may write only under the node's key. The
 * orders and the plan use another key, which only the controller may write. The items, by partition
 * and sort key, are:
 *
 * <ul>
 *   <li>{@code KEY | beat} has the attribute {@code beat} as JSON, and {@code by} with the value
 *       {@code node}. It has {@code urgent} only while the latest heartbeat is urgent, so that the
 *       stream filter passes no other heartbeats to the controller.
 *   <li>{@code controller/KEY | orders} has {@code orders} as JSON.
 *   <li>{@code controller/KEY | plan} has {@code plan} as JSON.
 * </ul>
 *
 * <p>A heartbeat takes two calls: an update, and then a read of the orders and optionally the
 * peers' heartbeats. The heartbeat is acknowledged only once the orders are read, because a node
 * that cannot read its orders is effectively cut off.
 */
public final class DynamoDbTransport implements Transport {

  private static final String CONTROLLER_KEY_PREFIX = "controller/";

  private final NodeTable table;
  private final NodeKey key;

  /**
   * The orders that were parsed last, with their JSON. They are cached because nearly every read
   * returns unchanged orders.
   */
  private volatile @Nullable ParsedOrders cachedOrders;

  private record ParsedOrders(String json, Orders orders) {}

  /**
   * Creates a transport over a table.
   *
   * @param key supplies the partition key of this node's items
   */
  DynamoDbTransport(DynamoDbClient client, String table, NodeKey key) {
    this.table = new NodeTable(client, table);
    this.key = key;
  }

  /**
   * Opens the transport without sending any request.
   *
   * @param config the configuration that contains {@code dynamo}
   * @param log receives problems that are not returned to the caller, from many threads
   */
  public static DynamoDbTransport open(
      BeaconConfig config, TransportConfig.DynamoDb dynamo, Logger log) {
    return new DynamoDbTransport(
        BeaconSdk.createDynamoDbClient(dynamo, log), dynamo.table(), createNodeKey(config, dynamo));
  }

  private static NodeKey createNodeKey(BeaconConfig config, TransportConfig.DynamoDb dynamo) {
    String configuredKey = config.key();
    if (configuredKey != null) {
      return () -> configuredKey;
    }
    return dynamo.credentials() instanceof BeaconConfig.Credentials.Instance instance
        ? NodeKey.ofInstance(new InstanceMetadata(instance.metadata()))
        : () -> config.cluster() + "/" + config.node();
  }

  @Override
  public Reply publish(Beat beat) {
    return writeBeatAndReadReply(beat, List.of());
  }

  @Override
  public Optional<Reply> publishAndReadPeers(Beat beat, List<Plan.Peer> peers) {
    return Optional.of(writeBeatAndReadReply(beat, peers));
  }

  private Reply writeBeatAndReadReply(Beat beat, List<Plan.Peer> peers) {
    try {
      String ownKey = key.get();
      table.writeBeat(new ItemKey(ownKey, "beat"), beat);
      return readOrdersAndPeerBeats(new ItemKey(CONTROLLER_KEY_PREFIX + ownKey, "orders"), peers);
    } catch (StoreUnavailableException e) {
      return new Reply.Failed(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Reads the orders together with the peers' heartbeats, and returns the acknowledgement. If the
   * combined read fails, reads only the orders, so that a peer cannot cut this node off by writing
   * a bad item.
   */
  private Reply readOrdersAndPeerBeats(ItemKey ordersKey, List<Plan.Peer> peers)
      throws StoreUnavailableException {
    if (peers.isEmpty()) {
      return new Reply.Acknowledged(
          extractOrders(ordersKey, table.readBatch(List.of(ordersKey))), null);
    }
    List<ItemKey> keys = heartbeatKeysOf(peers);
    keys.add(ordersKey);
    Batch batch;
    try {
      batch = table.readBatch(keys);
    } catch (StoreUnavailableException _) {
      return readOrdersAndPeerBeats(ordersKey, List.of());
    }
    if (batch.unprocessedKeys().contains(ordersKey)) {
      return readOrdersAndPeerBeats(ordersKey, List.of());
    }
    Orders found = extractOrders(ordersKey, batch);
    return new Reply.Acknowledged(
        found, batch.unprocessedKeys().isEmpty() ? extractPeerBeats(peers, batch) : null);
  }

  private @Nullable Orders extractOrders(ItemKey key, Batch batch)
      throws StoreUnavailableException {
    if (batch.unprocessedKeys().contains(key)) {
      throw new StoreUnavailableException(
          "BatchGetItem left the orders out: the table is throttled");
    }
    String json = batch.stringAttribute(key, "orders");
    try {
      return json == null ? null : parseOrdersCached(json);
    } catch (MalformedMessageException e) {
      throw new StoreUnavailableException("the store's orders are malformed: " + e.getMessage(), e);
    }
  }

  private Orders parseOrdersCached(String json) throws MalformedMessageException {
    ParsedOrders last = cachedOrders;
    if (last == null || !last.json.equals(json)) {
      last = new ParsedOrders(json, Json.read(json, Orders.class));
      cachedOrders = last;
    }
    return last.orders;
  }

  @Override
  public List<PeerBeat> readPeers(List<Plan.Peer> peers) throws StoreUnavailableException {
    Batch batch = table.readBatch(heartbeatKeysOf(peers));
    if (!batch.unprocessedKeys().isEmpty()) {
      throw new StoreUnavailableException("BatchGetItem left keys out: the table is throttled");
    }
    return extractPeerBeats(peers, batch);
  }

  private static List<ItemKey> heartbeatKeysOf(List<Plan.Peer> peers) {
    List<ItemKey> keys = new ArrayList<>();
    peers.forEach(peer -> keys.add(new ItemKey(peer.key(), "beat")));
    return keys;
  }

  /**
   * Returns the peers' heartbeats in a batch. Skips a malformed heartbeat, because it does not show
   * whether the peer is alive and must not hide the other heartbeats.
   */
  private static List<PeerBeat> extractPeerBeats(List<Plan.Peer> peers, Batch batch) {
    List<PeerBeat> beats = new ArrayList<>();
    for (Plan.Peer peer : peers) {
      String json = batch.stringAttribute(new ItemKey(peer.key(), "beat"), "beat");
      PeerBeat beat = json == null ? null : PeerBeats.read(peer.key(), json);
      if (beat != null) {
        beats.add(beat);
      }
    }
    return beats;
  }

  @Override
  public @Nullable Orders readOrders() throws StoreUnavailableException {
    ItemKey item = new ItemKey(CONTROLLER_KEY_PREFIX + key.get(), "orders");
    return extractOrders(item, table.readBatch(List.of(item)));
  }

  @Override
  public StoredPlan readPlan() throws StoreUnavailableException {
    String ownKey = key.get();
    String plan = table.readAttribute(new ItemKey(CONTROLLER_KEY_PREFIX + ownKey, "plan"), "plan");
    if (plan == null) {
      throw new StoreUnavailableException("table " + table.name() + " holds no plan of " + ownKey);
    }
    return new StoredPlan(plan);
  }
}
