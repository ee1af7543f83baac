package dev.handoff.installation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.client.AwsSettings.Endpoints;
import dev.handoff.aws.dynamodb.DynamoDbNodeChannel;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.beacon.config.ConfigReader;
import dev.handoff.beacon.config.ConfigResult;
import dev.handoff.beacon.host.Transports;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.transport.StoredPlan;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.beacon.transport.Transport.Reply;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.orders.Plans;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.installation.iam.GuardedDynamoDb;
import dev.handoff.installation.iam.GuardedDynamoDb.Caller;
import dev.handoff.testing.aws.Ec2Metadata;
import dev.handoff.testing.requests.AwsRequestRecorder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.KeysAndAttributes;
import software.amazon.awssdk.services.dynamodb.model.TransactGetItem;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/**
 * Every process on a machine can get its role's credentials. Checks the shipped policy against
 * DynamoDB Local: a beacon works, but cannot change its orders or plan, or read another node's
 * plan.
 */
class NodeCredentialsTest {

  /** The access key of the role's session. Its requests are judged here, and so not recorded. */
  private static final String ACCESS_KEY = AwsRequestRecorder.TEST;

  private static final String ACCOUNT = "111122223333";
  private static final String TABLE = "handoff-nodes";
  private static final String ARN = "arn:aws:ec2:eu-central-1:" + ACCOUNT + ":instance/";
  private static final AtomicInteger CLUSTERS = new AtomicInteger();
  private static final Orders ORDERS =
      new Orders("web", "", 3, "boot", "v1", List.of(), null, false);

  private final ClusterSpec spec = spec(CLUSTERS.incrementAndGet());
  private final NodeSpec node = spec.nodes().getFirst();
  private final NodeSpec peer = spec.nodes().getLast();
  private final String self = ARN + node.instance();
  private final String other = ARN + peer.instance();
  private final List<Plan.Peer> peers = List.of(new Plan.Peer("b", other));
  private final DynamoDbLocalServer server = DynamoDbLocalServer.shared();

  private DynamoDbClient controller;
  private NodeChannel channel;
  private GuardedDynamoDb guarded;
  private Ec2Metadata instance;
  private Transport beacon;
  private DynamoDbClient process;

  @TempDir private Path folder;

  @BeforeEach
  void startsANode() throws IOException {
    controller = server.client("handoff");
    Endpoints endpoints =
        new Endpoints(
            server.endpoint(),
            server.endpoint(),
            server.endpoint(),
            server.endpoint(),
            server.endpoint());
    channel =
        new DynamoDbNodeChannel(
            controller,
            new AwsSettings(Region.EU_CENTRAL_1, ACCOUNT, "handoff", endpoints),
            new SystemTime());
    guarded =
        new GuardedDynamoDb(
            server.endpoint(),
            "arn:aws:dynamodb:eu-central-1:" + ACCOUNT + ":table/",
            "node",
            Map.of(
                ACCESS_KEY,
                new Caller(Policies.policy("node"), Map.of("ec2:SourceInstanceARN", self))));
    instance = new Ec2Metadata(ACCOUNT, self.substring(ARN.length()), ACCESS_KEY);
    beacon = beacon(guarded.endpoint());
    process = process(guarded.endpoint());
  }

  @AfterEach
  void stopsAll() {
    process.close();
    instance.close();
    guarded.close();
    controller.close();
  }

  @Test
  void allowAllBeaconCalls() throws Exception {
    Plan plan = plan(node);
    channel.publish(spec, node, plan);
    channel.send(spec, node, ORDERS, null);
    putBeat(other, beat());

    assertEquals(new Reply.Acknowledged(ORDERS, null), beacon.publish(beat()));
    assertEquals(
        Optional.of(new Reply.Acknowledged(ORDERS, List.of(new PeerBeat(other, "boot", 1)))),
        beacon.publishAndReadPeers(beat(), peers));
    assertEquals(List.of(new PeerBeat(other, "boot", 1)), beacon.readPeers(peers));
    assertEquals(new StoredPlan(Json.write(plan)), beacon.readPlan());
    var reading = assertInstanceOf(NodeReading.Heard.class, channel.read(spec).get("a"));
    assertEquals(ORDERS, reading.orders());
  }

  @Test
  void aBeatTakesTwoCalls() {
    beacon.publishAndReadPeers(beat(), peers);

    assertEquals(List.of("UpdateItem", "BatchGetItem"), guarded.allowed());
  }

  @Test
  void cannotWriteOrdersOrPlans() {
    for (String victim : List.of(self, other)) {
      for (String kind : List.of("orders", "plan")) {
        var key = key("controller/" + victim, kind);
        refused(() -> process.putItem(put -> put.tableName(TABLE).item(key)));
        refused(() -> process.deleteItem(delete -> delete.tableName(TABLE).key(key)));
        refused(() -> update(key, kind));
        TransactWriteItem update =
            TransactWriteItem.builder()
                .update(u -> u.tableName(TABLE).key(key).updateExpression("REMOVE orders"))
                .build();
        refused(() -> process.transactWriteItems(all -> all.transactItems(List.of(update))));
      }
    }
    refused(() -> update(key(other, "beat"), "beat"));
  }

  @Test
  void beaconObeysOnlyTheController() throws Exception {
    Plan plan = plan(node);
    channel.publish(spec, node, plan);
    channel.send(spec, node, ORDERS, null);
    for (String kind : List.of("beat", "orders", "plan")) {
      for (String attribute : List.of("orders", "plan", "ordersRevision")) {
        update(key(self, kind), attribute);
      }
    }

    assertEquals(new Reply.Acknowledged(ORDERS, null), beacon.publish(beat()));
    assertEquals(new StoredPlan(Json.write(plan)), beacon.readPlan());
    Orders newer = new Orders("web", "", 4, "boot", "v1", List.of(), null, false);
    assertEquals(new NodeChannel.Sent.Done(), channel.send(spec, node, newer, null));
    assertEquals(new Reply.Acknowledged(newer, null), beacon.publish(beat()));
  }

  @Test
  void cannotReadAnotherNodesPlan() {
    channel.publish(spec, peer, plan(peer));
    var secret = key("controller/" + other, "plan");

    refused(() -> process.getItem(one -> one.tableName(TABLE).key(secret)));
    refused(() -> batch(List.of(secret)));
    refused(() -> batch(List.of(key(self, "beat"), secret)));
    TransactGetItem get =
        TransactGetItem.builder().get(one -> one.tableName(TABLE).key(secret)).build();
    refused(() -> process.transactGetItems(all -> all.transactItems(List.of(get))));
    refused(() -> process.scan(scan -> scan.tableName(TABLE)));
    refused(() ->
        process.query(query ->
            query
                .tableName(TABLE)
                .keyConditionExpression("node = :node")
                .expressionAttributeValues(Map.of(":node", text("controller/" + other)))));
    assertEquals(List.of(), guarded.allowed());
    // The plan's key in another layout.
    var elsewhere = key(other, "plan");
    assertFalse(process.getItem(one -> one.tableName(TABLE).key(elsewhere)).hasItem());
  }

  private static void refused(Executable call) {
    DynamoDbException thrown = assertThrows(DynamoDbException.class, call);
    assertEquals("AccessDeniedException", thrown.awsErrorDetails().errorCode());
  }

  private void batch(List<Map<String, AttributeValue>> keys) {
    KeysAndAttributes wanted = KeysAndAttributes.builder().keys(keys).build();
    process.batchGetItem(batch -> batch.requestItems(Map.of(TABLE, wanted)));
  }

  private void update(Map<String, AttributeValue> key, String attribute) {
    process.updateItem(update ->
        update
            .tableName(TABLE)
            .key(key)
            .updateExpression("SET #attribute = :text")
            .expressionAttributeNames(Map.of("#attribute", attribute))
            .expressionAttributeValues(Map.of(":text", text("{}"))));
  }

  private void putBeat(String node, Beat beat) {
    Map<String, AttributeValue> item = new HashMap<>(key(node, "beat"));
    item.put("beat", text(Json.write(beat)));
    controller.putItem(put -> put.tableName(TABLE).item(item));
  }

  private Plan plan(NodeSpec of) {
    return Plans.of(spec, of, each -> channel.key(spec, each));
  }

  private static ClusterSpec spec(int number) {
    String yaml =
        """
        cluster: web
        nodes:
          a: {instance: i-%1$07da, interface: eni-0000000a}
          b: {instance: i-%1$07db, interface: eni-0000000b}
        groups:
          web:
            resources:
              httpd: {type: systemd, unit: httpd}
        """
            .formatted(number);
    return switch (SpecReader.read("cluster.yaml", yaml)) {
      case SpecResult.Valid valid -> valid.spec();
      case SpecResult.Invalid invalid -> throw new AssertionError(invalid.problems());
    };
  }

  private static Beat beat() {
    Duration uptime = Duration.ofSeconds(1);
    return Beat.builder("web", "a", "boot").sequence(1).uptime(uptime).sent(Instant.now()).build();
  }

  private static Map<String, AttributeValue> key(String node, String kind) {
    return Map.of("node", text(node), "kind", text(kind));
  }

  private static AttributeValue text(String text) {
    return AttributeValue.fromS(text);
  }

  /** The real transport of this machine's beacon. */
  private Transport beacon(URI store) throws IOException {
    String yaml =
        """
        cluster: web
        node: a
        state-directory: %s
        transport: {type: dynamodb, table: handoff-nodes, region: eu-central-1, endpoint: "%s",
                    metadata: "%s"}
        """
            .formatted(folder, store, instance.endpoint());
    Path file = Files.writeString(folder.resolve("beacon.yaml"), yaml);
    return switch (ConfigReader.read(file, Map.of())) {
      case ConfigResult.Valid valid -> Transports.open(valid.config(), NOPLogger.NOP_LOGGER);
      case ConfigResult.Invalid invalid -> throw new AssertionError(invalid.problems());
    };
  }

  /** Any other process of this machine, with AWS's own client. */
  private static DynamoDbClient process(URI store) {
    return DynamoDbClient.builder()
        .region(Region.EU_CENTRAL_1)
        .endpointOverride(store)
        .credentialsProvider(
            StaticCredentialsProvider.create(
                AwsSessionCredentials.create(ACCESS_KEY, "secret", "token")))
        .build();
  }
}
