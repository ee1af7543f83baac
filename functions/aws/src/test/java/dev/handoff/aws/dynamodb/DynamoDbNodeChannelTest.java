package dev.handoff.aws.dynamodb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.client.LocalSettings;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.port.NodeChannel.Sent;
import dev.handoff.controller.port.NodeChannelContract;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.aws.AwsFaults;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DynamoDbNodeChannelTest extends NodeChannelContract {

  private final DynamoDbTables dynamoDb = new DynamoDbTables("channel");
  private final NodeChannel channel = dynamoDb.channel();
  private final AtomicInteger names = new AtomicInteger();
  private final AwsFaults front = AwsFaults.before(DynamoDbLocalServer.shared().endpoint());
  private final DynamoDbClient frontClient =
      new AwsClients(LocalSettings.of("channel", front.endpoint()), DynamoDbLocalServer.CREDENTIALS)
          .dynamoDb();
  private final NodeChannel throughFront =
      new DynamoDbNodeChannel(frontClient, dynamoDb.settings, new SystemTime());

  @AfterAll
  void close() {
    frontClient.close();
    front.close();
    dynamoDb.close();
  }

  @Override
  protected NodeChannel channel() {
    return channel;
  }

  @Override
  protected ClusterSpec freshSpec(int nodes) {
    int number = names.incrementAndGet();
    List<NodeSpec> fresh =
        IntStream.rangeClosed(1, nodes)
            .mapToObj(i ->
                NodeSpec.declared("n" + i, "i-%08x%09x".formatted(number, i), "eni-1", Map.of()))
            .toList();
    return Samples.spec("c" + number, fresh, List.of());
  }

  @Override
  protected void beat(ClusterSpec spec, NodeSpec node, Beat beat) {
    dynamoDb.beat(channel.key(spec, node), beat);
  }

  @Override
  protected void poisonBeat(ClusterSpec spec, NodeSpec node, String text) {
    dynamoDb.set(channel.key(spec, node), "beat", "beat", text);
  }

  @Override
  protected void poisonOrders(ClusterSpec spec, NodeSpec node, String text) {
    dynamoDb.set(written(spec, node), "orders", "orders", text);
  }

  @Override
  protected Optional<Plan> plan(ClusterSpec spec, NodeSpec node) {
    return dynamoDb
        .member(written(spec, node), "plan", "plan")
        .map(json -> parsed(json, Plan.class));
  }

  @Override
  protected Optional<Orders> orders(ClusterSpec spec, NodeSpec node) {
    return dynamoDb
        .member(written(spec, node), "orders", "orders")
        .map(json -> parsed(json, Orders.class));
  }

  /** The partition key of what the controller writes for a node. */
  private String written(ClusterSpec spec, NodeSpec node) {
    return "controller/" + channel.key(spec, node);
  }

  private static <T> T parsed(String json, Class<T> type) {
    try {
      return Json.read(json, type);
    } catch (MalformedMessageException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void onlyAnInstanceThatHasWrittenABeatHasABeatAge() {
    ClusterSpec spec = freshSpec(2);
    NodeSpec heard = spec.nodes().getFirst();
    beat(spec, heard, Samples.beat(spec.cluster(), heard.name(), 1));
    Duration hour = Duration.ofHours(1);
    var later =
        new DynamoDbNodeChannel(
            dynamoDb.client, dynamoDb.settings, new VirtualTime(Samples.NOON.plus(hour)));

    assertEquals(Optional.of(hour), later.beatAge(String.valueOf(heard.instance())));
    assertEquals(
        Optional.empty(), later.beatAge(String.valueOf(spec.nodes().getLast().instance())));
  }

  @Test
  void theKeyIsTheInstanceArn() {
    ClusterSpec spec = Samples.spec("web", 1);

    assertEquals(
        "arn:aws:ec2:eu-central-1:123456789012:instance/i-00000000000000001",
        channel.key(spec, Samples.node(spec, "n1")));
  }

  @Test
  void nodeWithoutInstanceIsKeyedByName() {
    NodeSpec bare = NodeSpec.declared("n1", null, null, Map.of());

    assertEquals("web/n1", channel.key(Samples.spec("web", List.of(bare), List.of()), bare));
  }

  @Test
  void theControllerWritesNothingUnderTheNodesOwnKey() {
    ClusterSpec spec = freshSpec(1);
    NodeSpec node = Samples.node(spec, "n1");
    beat(spec, node, Samples.beat(spec.cluster(), "n1", 2));
    var before = dynamoDb.node(channel.key(spec, node), "beat");

    channel.send(spec, node, Samples.orders(4), null);
    channel.publish(spec, node, Samples.plan("p1", spec, node));

    assertEquals(List.of(before), dynamoDb.items(channel.key(spec, node)));
    assertEquals(2, dynamoDb.items(written(spec, node)).size());
  }

  @Test
  void ignoresOrdersInNodesOwnItems() {
    ClusterSpec spec = freshSpec(1);
    NodeSpec node = Samples.node(spec, "n1");
    beat(spec, node, Samples.beat(spec.cluster(), "n1", 2));
    for (String kind : List.of("beat", "orders")) {
      dynamoDb.set(channel.key(spec, node), kind, "orders", Json.write(Samples.orders(99)));
      dynamoDb.set(channel.key(spec, node), kind, "ordersRevision", AttributeValue.fromN("1E+30"));
    }

    assertNull(assertInstanceOf(NodeReading.Heard.class, channel.read(spec).get("n1")).orders());
    assertEquals(new Sent.Done(), channel.send(spec, node, Samples.orders(4), null));
  }

  @Test
  void ordersDoNotLookLikeAnUrgentBeat() {
    ClusterSpec spec = freshSpec(1);
    NodeSpec node = Samples.node(spec, "n1");

    channel.send(spec, node, Samples.orders(4), null);

    var item = dynamoDb.node(written(spec, node), "orders");
    assertFalse(item.containsKey("urgent"));
    assertEquals("controller", Items.readString(item, "by"));
  }

  @Test
  void nothingIsLeftOfAForgottenNode() {
    ClusterSpec spec = freshSpec(1);
    NodeSpec node = Samples.node(spec, "n1");
    beat(spec, node, Samples.beat(spec.cluster(), "n1", 2));
    channel.send(spec, node, Samples.orders(4), null);
    channel.publish(spec, node, Samples.plan("p1", spec, node));

    channel.forget(spec, node);

    assertEquals(List.of(), dynamoDb.items(channel.key(spec, node)));
    assertEquals(List.of(), dynamoDb.items(written(spec, node)));
  }

  @Test
  void ordersWhoseReplyWasLostAreDone() {
    ClusterSpec spec = freshSpec(1);
    NodeSpec node = Samples.node(spec, "n1");
    front.next("UpdateItem", AwsFaults.Fault.LOSE_REPLY);

    assertEquals(new Sent.Done(), throughFront.send(spec, node, Samples.orders(4), null));
    assertEquals(Optional.of(Samples.orders(4)), orders(spec, node));
  }

  @Test
  void nodesAreUnreadableWhenDynamoDbRefuses() {
    ClusterSpec spec = freshSpec(2);
    front.always("BatchGetItem", AwsFaults.Fault.FORBID_JSON);
    try {
      throughFront
          .read(spec)
          .values()
          .forEach(reading -> assertInstanceOf(NodeReading.Unreadable.class, reading));
    } finally {
      front.heal();
    }
  }

  @Test
  void writesThatDynamoDbRefusesHaveFailed() {
    ClusterSpec spec = freshSpec(1);
    NodeSpec node = Samples.node(spec, "n1");
    List.of("UpdateItem", "PutItem", "DeleteItem")
        .forEach(call -> front.always(call, AwsFaults.Fault.FORBID_JSON));
    try {
      Plan plan = Samples.plan("p1", spec, node);
      assertInstanceOf(Sent.Failed.class, throughFront.send(spec, node, Samples.orders(1), null));
      assertInstanceOf(Sent.Failed.class, throughFront.publish(spec, node, plan));
      assertInstanceOf(Sent.Failed.class, throughFront.forget(spec, node));
    } finally {
      front.heal();
    }
  }

  @Test
  void handlesAnyContentInNodesItem() {
    List<AttributeValue> values =
        List.of(
            AttributeValue.fromN("1E+30"),
            AttributeValue.fromN("1.5"),
            AttributeValue.fromN("-9223372036854775809"),
            AttributeValue.fromS(""),
            AttributeValue.fromNul(true),
            AttributeValue.fromBool(true),
            AttributeValue.fromL(List.of()),
            AttributeValue.fromM(Map.of("S", AttributeValue.fromS("x"))),
            AttributeValue.fromB(SdkBytes.fromUtf8String("{}")));
    for (AttributeValue value : values) {
      for (String member : List.of("beat", "orders", "ordersRevision", "by", "urgent")) {
        ClusterSpec spec = freshSpec(2);
        NodeSpec poison = Samples.node(spec, "n2");
        NodeSpec healthy = Samples.node(spec, "n1");
        beat(spec, healthy, Samples.beat(spec.cluster(), "n1", 1));
        beat(spec, poison, Samples.beat(spec.cluster(), "n2", 1));
        dynamoDb.set(channel.key(spec, poison), "beat", member, value);

        assertEquals(2, channel.read(spec).size());
        assertInstanceOf(NodeReading.Heard.class, channel.read(spec).get("n1"));
        assertNotNull(channel.send(spec, poison, Samples.orders(5), null), member + value);
        assertEquals(new Sent.Done(), channel.send(spec, healthy, Samples.orders(5), null));
      }
    }
  }

  @Test
  void readsUnprocessedKeys() {
    // 60 beats of 300 KB exceed the 16 MB of one BatchGetItem, so some keys stay unprocessed.
    ClusterSpec spec = freshSpec(60);
    Map<String, String> bulk = new TreeMap<>();
    IntStream.range(0, 1_200).forEach(i -> bulk.put("bulk" + i, "x".repeat(Beat.MAX_LENGTH)));
    for (NodeSpec node : spec.nodes()) {
      Beat small = Samples.beat(spec.cluster(), node.name(), 1);
      beat(spec, node, withAttributes(small, bulk));
    }

    // No timeouts: this much data may take seconds on a busy machine.
    try (DynamoDbClient patient =
        DynamoDbClient.builder()
            .region(DynamoDbLocalServer.REGION)
            .credentialsProvider(DynamoDbLocalServer.CREDENTIALS)
            .endpointOverride(DynamoDbLocalServer.shared().endpoint())
            .httpClient(
                UrlConnectionHttpClient.builder().socketTimeout(Duration.ofMinutes(1)).build())
            .build()) {
      new DynamoDbNodeChannel(patient, dynamoDb.settings, new SystemTime())
          .read(spec)
          .forEach((name, reading) -> {
            Beat beat = assertInstanceOf(NodeReading.Heard.class, reading, name).beat();
            assertEquals(bulk, beat.attributes());
          });
    }
  }

  private static Beat withAttributes(Beat beat, Map<String, String> bulk) {
    return beat.toBuilder().attributes(bulk).build();
  }
}
