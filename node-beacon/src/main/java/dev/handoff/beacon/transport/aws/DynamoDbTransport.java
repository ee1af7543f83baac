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
 * Stores beats in a DynamoDB table. The node's role may write only under the node's key. Orders and
 * plan use another key, which only the controller may write:
 *
 * <ul>
 *   <li>{@code KEY | beat}: {@code beat} as JSON; {@code by}, which is {@code node}; {@code urgent}
 *       only while the latest beat is urgent, so that the stream filter passes nothing else to the
 *       controller.
 *   <li>{@code controller/KEY | orders}: {@code orders} as JSON.
 *   <li>{@code controller/KEY | plan}: {@code plan} as JSON.
 * </ul>
 *
 * <p>A beat takes two calls: an update, then a read of the orders and optionally the peers' beats.
 * It is acknowledged once the orders are read, because a node that cannot read them is effectively
 * self-fenced.
 */
public final class DynamoDbTransport implements Transport {

  private static final String CONTROLLER = "controller/";

  private final NodeTable table;
  private final NodeKey key;

  /** Nearly every read finds the same orders as the one before, so they are parsed only once. */
  private volatile @Nullable ParsedOrders parsed;

  private record ParsedOrders(String json, Orders orders) {}

  /**
   * Creates a transport over a table.
   *
   * @param key of this node's items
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
        BeaconSdk.dynamoDb(dynamo, log), dynamo.table(), key(config, dynamo));
  }

  private static NodeKey key(BeaconConfig config, TransportConfig.DynamoDb dynamo) {
    String given = config.key();
    if (given != null) {
      return () -> given;
    }
    return dynamo.credentials() instanceof BeaconConfig.Credentials.Instance instance
        ? NodeKey.ofInstance(new InstanceMetadata(instance.metadata()))
        : () -> config.cluster() + "/" + config.node();
  }

  @Override
  public Reply publish(Beat beat) {
    return send(beat, List.of());
  }

  @Override
  public Optional<Reply> exchange(Beat beat, List<Plan.Peer> peers) {
    return Optional.of(send(beat, peers));
  }

  private Reply send(Beat beat, List<Plan.Peer> peers) {
    try {
      String own = key.get();
      table.update(new ItemKey(own, "beat"), beat);
      return acknowledged(new ItemKey(CONTROLLER + own, "orders"), peers);
    } catch (StoreUnavailableException e) {
      return new Reply.Failed(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Reads the orders together with the peers' beats. If that fails for any reason, reads only the
   * orders: a peer controls its item, and must not be able to cut this node off with it.
   */
  private Reply acknowledged(ItemKey orders, List<Plan.Peer> peers)
      throws StoreUnavailableException {
    if (peers.isEmpty()) {
      return new Reply.Acknowledged(orders(orders, table.read(List.of(orders))), null);
    }
    List<ItemKey> keys = keys(peers);
    keys.add(orders);
    Batch batch;
    try {
      batch = table.read(keys);
    } catch (StoreUnavailableException _) {
      return acknowledged(orders, List.of());
    }
    if (batch.unread().contains(orders)) {
      return acknowledged(orders, List.of());
    }
    Orders found = orders(orders, batch);
    return new Reply.Acknowledged(found, batch.unread().isEmpty() ? beats(peers, batch) : null);
  }

  private @Nullable Orders orders(ItemKey key, Batch batch) throws StoreUnavailableException {
    if (batch.unread().contains(key)) {
      throw new StoreUnavailableException(
          "BatchGetItem left the orders out: the table is throttled");
    }
    String json = batch.text(key, "orders");
    try {
      return json == null ? null : parse(json);
    } catch (MalformedMessageException e) {
      throw new StoreUnavailableException("the store's orders are malformed: " + e.getMessage(), e);
    }
  }

  private Orders parse(String json) throws MalformedMessageException {
    ParsedOrders last = parsed;
    if (last == null || !last.json.equals(json)) {
      last = new ParsedOrders(json, Json.read(json, Orders.class));
      parsed = last;
    }
    return last.orders;
  }

  @Override
  public List<PeerBeat> peers(List<Plan.Peer> peers) throws StoreUnavailableException {
    Batch batch = table.read(keys(peers));
    if (!batch.unread().isEmpty()) {
      throw new StoreUnavailableException("BatchGetItem left keys out: the table is throttled");
    }
    return beats(peers, batch);
  }

  private static List<ItemKey> keys(List<Plan.Peer> peers) {
    List<ItemKey> keys = new ArrayList<>();
    peers.forEach(peer -> keys.add(new ItemKey(peer.key(), "beat")));
    return keys;
  }

  /** Skips malformed beats. They prove nothing and must not hide the others. */
  private static List<PeerBeat> beats(List<Plan.Peer> peers, Batch batch) {
    List<PeerBeat> beats = new ArrayList<>();
    for (Plan.Peer peer : peers) {
      String json = batch.text(new ItemKey(peer.key(), "beat"), "beat");
      PeerBeat beat = json == null ? null : PeerBeats.read(peer.key(), json);
      if (beat != null) {
        beats.add(beat);
      }
    }
    return beats;
  }

  @Override
  public @Nullable Orders orders() throws StoreUnavailableException {
    ItemKey item = new ItemKey(CONTROLLER + key.get(), "orders");
    return orders(item, table.read(List.of(item)));
  }

  @Override
  public StoredPlan plan() throws StoreUnavailableException {
    String own = key.get();
    String plan = table.read(new ItemKey(CONTROLLER + own, "plan"), "plan");
    if (plan == null) {
      throw new StoreUnavailableException("table " + table.name() + " holds no plan of " + own);
    }
    return new StoredPlan(plan);
  }
}
