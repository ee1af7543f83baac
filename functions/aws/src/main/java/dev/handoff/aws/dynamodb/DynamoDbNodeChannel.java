package dev.handoff.aws.dynamodb;

import static dev.handoff.aws.dynamodb.Items.numberValue;
import static dev.handoff.aws.dynamodb.Items.stringValue;

import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.dynamodb.NodeItems.ItemKey;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Parallel;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.Stamp;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.ReturnValuesOnConditionCheckFailure;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/**
 * Exchanges heartbeats, orders and plans with the nodes through a DynamoDB table.
 *
 * <p>A node's heartbeat is stored under its instance ARN, the only key that the node's role may
 * write. Orders and plans use a different key that only the controller may write, because any
 * process on a machine can get the role's credentials.
 *
 * <p>The controller sets {@code by = controller} on its items, so that the stream's filter drops
 * them. Otherwise the controller would trigger itself.
 */
public final class DynamoDbNodeChannel implements NodeChannel {

  /**
   * A condition expression that is true if the stored orders are older than the new orders: they
   * have the same incarnation and a lower revision. It is false if the item does not exist.
   */
  private static final String STORED_ORDERS_ARE_OLDER =
      "ordersIncarnation = :incarnation AND ordersRevision < :revision";

  private final DynamoDbClient client;
  private final String table;
  private final AwsSettings settings;
  private final Time time;

  /** Creates the channel. {@code time} is used to back off when a batch is throttled. */
  public DynamoDbNodeChannel(DynamoDbClient client, AwsSettings settings, Time time) {
    this.client = client;
    this.table = new Tables(settings.tables()).nodes();
    this.settings = settings;
    this.time = time;
  }

  @Override
  public Map<String, NodeReading> read(ClusterSpec spec) {
    List<ItemKey> keys =
        spec.nodes().stream()
            .flatMap(node ->
                Stream.of(beatItemKey(spec, node), controllerItemKey(spec, node, Tables.ORDERS)))
            .distinct()
            .toList();
    NodeItems items = NodeItems.read(client, table, keys, time);
    Map<String, NodeReading> readings = new LinkedHashMap<>();
    for (NodeSpec node : spec.nodes()) {
      readings.put(node.name(), toNodeReading(spec, node, items));
    }
    return readings;
  }

  private NodeReading toNodeReading(ClusterSpec spec, NodeSpec node, NodeItems items) {
    ItemKey beatKey = beatItemKey(spec, node);
    ItemKey ordersKey = controllerItemKey(spec, node, Tables.ORDERS);
    String failure = items.failures().getOrDefault(beatKey, items.failures().get(ordersKey));
    if (failure != null) {
      return new NodeReading.Unreadable(failure);
    }
    return NodeReading.of(
        spec,
        node,
        items.attribute(beatKey, Tables.BEAT),
        items.attribute(ordersKey, Tables.ORDERS));
  }

  /**
   * Returns the age of an instance's last heartbeat, based on the timestamp that the node wrote
   * into the heartbeat.
   *
   * @param instance the EC2 instance id
   * @return the age, or empty if there is no heartbeat or it cannot be read
   */
  public Optional<Duration> beatAge(String instance) {
    ItemKey key = new ItemKey(settings.instanceArn(instance), Tables.BEAT);
    String json = NodeItems.read(client, table, List.of(key), time).attribute(key, Tables.BEAT);
    try {
      return json == null
          ? Optional.empty()
          : Optional.of(Duration.between(Json.read(json, Beat.class).sent(), time.now()));
    } catch (MalformedMessageException e) {
      return Optional.empty();
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>Replacing an earlier revision of the orders takes one conditional write. If the condition
   * fails, DynamoDB returns the stored orders. If {@link Stamp#mayReplace} allows it, a second
   * write then replaces them, on the condition that they have not changed in the meantime.
   */
  @Override
  public Sent send(ClusterSpec spec, NodeSpec node, Orders orders, @Nullable Stamp seen) {
    ItemKey key = controllerItemKey(spec, node, Tables.ORDERS);
    try {
      try {
        writeOrdersConditionally(
            key, orders, seen == null ? "attribute_not_exists(orders)" : null, Map.of());
      } catch (ConditionalCheckFailedException e) {
        AttributeValue text = e.item().get(Tables.ORDERS);
        Orders stored = NodeReading.parseOrders(text == null ? null : text.s());
        if (text == null
            || !orders.stamp().mayReplace(stored == null ? null : stored.stamp(), seen)) {
          throw e;
        }
        writeOrdersConditionally(key, orders, "orders = :stored", Map.of(":stored", text));
      }
      return new Sent.Done();
    } catch (ConditionalCheckFailedException e) {
      // Report success if our orders are already stored. This can happen if the write succeeded but
      // its response was lost: the SDK then retries, and the retry fails the condition.
      boolean alreadyStored = stringValue(Json.write(orders)).equals(e.item().get(Tables.ORDERS));
      return alreadyStored ? new Sent.Done() : new Sent.Superseded();
    } catch (SdkException e) {
      return new Sent.Failed("orders for node " + node.name() + ": " + e.getMessage());
    }
  }

  /**
   * Writes a node's orders, on the condition that the stored orders are older or that the optional
   * expression {@code alternativeCondition} is true.
   */
  private void writeOrdersConditionally(
      ItemKey key,
      Orders orders,
      @Nullable String alternativeCondition,
      Map<String, AttributeValue> conditionValues) {
    Map<String, AttributeValue> values = new HashMap<>(conditionValues);
    values.put(":orders", stringValue(Json.write(orders)));
    values.put(":incarnation", stringValue(orders.stamp().incarnation()));
    values.put(":revision", numberValue(orders.revision()));
    values.put(":by", stringValue(Tables.BY_CONTROLLER));
    client.updateItem(
        UpdateItemRequest.builder()
            .tableName(table)
            .key(key.attributes())
            .updateExpression(
                "SET orders = :orders, ordersIncarnation = :incarnation, ordersRevision = :revision, #by = :by")
            .conditionExpression(
                alternativeCondition == null
                    ? STORED_ORDERS_ARE_OLDER
                    : STORED_ORDERS_ARE_OLDER + " OR " + alternativeCondition)
            .expressionAttributeNames(Map.of("#by", Tables.BY))
            .expressionAttributeValues(values)
            .returnValuesOnConditionCheckFailure(ReturnValuesOnConditionCheckFailure.ALL_OLD)
            .build());
  }

  @Override
  public Map<NodeSpec, Sent> sendAll(ClusterSpec spec, Map<NodeSpec, Write> writes) {
    return Parallel.mapValues(
        writes, (node, write) -> send(spec, node, write.orders(), write.expectedStamp()));
  }

  @Override
  public Sent publish(ClusterSpec spec, NodeSpec node, Plan plan) {
    String json = Json.write(plan);
    if (!Items.fitsInItem(json)) {
      return new Sent.Failed(
          "the plan of node %s has %d bytes; the DynamoDB item limit is %d"
              .formatted(node.name(), Items.utf8Length(json), Tables.MAX_ITEM_BYTES));
    }
    Map<String, AttributeValue> item =
        new LinkedHashMap<>(controllerItemKey(spec, node, Tables.PLAN).attributes());
    item.put(Tables.PLAN, stringValue(json));
    item.put("planVersion", stringValue(plan.version()));
    item.put(Tables.BY, stringValue(Tables.BY_CONTROLLER));
    try {
      client.putItem(put -> put.tableName(table).item(item));
      return new Sent.Done();
    } catch (SdkException e) {
      return new Sent.Failed("the plan of node " + node.name() + ": " + e.getMessage());
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>The key is the ARN of the node's instance. If the spec names no instance for the node (in
   * the test lab, or outside EC2), the key is {@code cluster/node}, and the node's write access
   * does not depend on an instance identity.
   */
  @Override
  public String key(ClusterSpec spec, NodeSpec node) {
    String instance = node.instance();
    return instance == null ? spec.cluster() + "/" + node.name() : settings.instanceArn(instance);
  }

  @Override
  public Sent forget(ClusterSpec spec, NodeSpec node) {
    List<ItemKey> keys =
        List.of(
            controllerItemKey(spec, node, Tables.ORDERS),
            controllerItemKey(spec, node, Tables.PLAN),
            beatItemKey(spec, node));
    try {
      for (ItemKey key : keys) {
        client.deleteItem(d -> d.tableName(table).key(key.attributes()));
      }
      return new Sent.Done();
    } catch (SdkException e) {
      return new Sent.Failed("forgetting node " + node.name() + ": " + e.getMessage());
    }
  }

  /** Returns the key of the item to which the node writes its heartbeats. */
  private ItemKey beatItemKey(ClusterSpec spec, NodeSpec node) {
    return new ItemKey(key(spec, node), Tables.BEAT);
  }

  /**
   * Returns the key of an item that the controller writes for a node: the node's orders or its
   * plan.
   */
  private ItemKey controllerItemKey(ClusterSpec spec, NodeSpec node, String kind) {
    return new ItemKey(Tables.CONTROLLER_KEY_PREFIX + key(spec, node), kind);
  }
}
