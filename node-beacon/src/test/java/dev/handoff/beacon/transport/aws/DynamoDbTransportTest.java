package dev.handoff.beacon.transport.aws;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.beacon.Plans;
import dev.handoff.beacon.config.BeaconConfig.Credentials;
import dev.handoff.beacon.config.BeaconConfig.TransportConfig;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.transport.Beats;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.beacon.transport.Transport.Reply;
import dev.handoff.beacon.transport.TransportContract;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.testing.requests.AwsRequestRecorder;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.slf4j.helpers.NOPLogger;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ResourceInUseException;

/** Against DynamoDB Local, with the table that the controller uses too. */
class DynamoDbTransportTest extends TransportContract {

  /** The test's own credentials. Its requests are not recorded. */
  private static final Credentials TEST =
      new Credentials.Static(AwsRequestRecorder.TEST, "secret", null);

  private static final String INSTANCES = "arn:aws:ec2:eu-central-1:1:instance/";

  private static DynamoDbLocalServer dynamo;
  private static DynamoDbClient client;

  private String node;

  /** With the credentials of the node's instance. */
  private DynamoDbClient nodeClient;

  private DynamoDbTransport transport;

  @BeforeAll
  static void opensTheStore() throws Exception {
    dynamo = DynamoDbLocalServer.start();
    client = client(dynamo.endpoint(), TEST);
    createTable();
  }

  @AfterAll
  static void closesTheStore() throws Exception {
    dynamo.close();
  }

  @BeforeEach
  void takesANodeOfItsOwn(TestInfo test) {
    node = INSTANCES + test.getDisplayName();
    nodeClient = client(dynamo.endpoint(), new Credentials.Static("node", "secret", node));
    transport = new DynamoDbTransport(nodeClient, "nodes", () -> node);
  }

  @Override
  protected Transport transport() {
    return transport;
  }

  @Override
  protected Transport cutOff() {
    return new DynamoDbTransport(
        client(URI.create("http://127.0.0.1:1"), TEST), "nodes", () -> node);
  }

  @Override
  protected String storedBeat() {
    return text(item("beat"), "beat");
  }

  @Override
  protected void storeOrders(Orders orders) {
    put("controller/" + node, "orders", "orders", Json.write(orders));
  }

  @Override
  protected void storePlan(Plan plan) {
    put("controller/" + node, "plan", "plan", Json.write(plan));
  }

  @Override
  protected void storeNewerPlan(Plan plan) {
    put("controller/" + node, "plan", "plan", newer(plan));
  }

  @Override
  protected String storePeerBeat(Beat beat) {
    put(INSTANCES + "other", "beat", "beat", Json.write(beat));
    return INSTANCES + "other";
  }

  @Override
  protected String unreachablePeer() {
    return INSTANCES + "unreachable";
  }

  @Test
  void pollSeesAChangeThatKeepsTheRevision() throws Exception {
    put(
        "controller/" + node,
        "orders",
        "orders",
        Json.write(Plans.orders("boot", 3, "v1", List.of(), List.of())));
    transport.readOrders();
    Orders changed = Plans.orders("boot", 3, "v2", List.of(), List.of());

    put("controller/" + node, "orders", "orders", Json.write(changed));

    assertEquals("v2", requireNonNull(transport.readOrders()).planVersion());
  }

  @Test
  void retriesUntilNodeKeyIsKnown() {
    AtomicBoolean known = new AtomicBoolean();
    DynamoDbTransport early =
        new DynamoDbTransport(
            nodeClient,
            "nodes",
            () -> {
              if (!known.getAndSet(true)) {
                throw new StoreUnavailableException("the node key is unknown");
              }
              return node;
            });

    assertEquals(new Reply.Failed("the node key is unknown"), early.publish(Beats.beat(1, false)));
    assertInstanceOf(Reply.Acknowledged.class, early.publish(Beats.beat(1, false)));
  }

  @Test
  void marksABeatAsWrittenByTheNode() throws Exception {
    Beat beat = Beats.beat(1, false);

    assertEquals(new Reply.Acknowledged(null, null), transport.publish(beat));

    Map<String, AttributeValue> item = item("beat");
    assertEquals(Json.write(beat), text(item, "beat"));
    assertEquals("node", text(item, "by"));
    assertTrue(!item.containsKey("urgent"), item::toString);
  }

  @Test
  void marksOnlyTheNewestBeatAsUrgent() throws Exception {
    transport.publish(Beats.beat(1, true));
    assertEquals("1", text(item("beat"), "urgent"));

    transport.publish(Beats.beat(2, false));

    assertTrue(!item("beat").containsKey("urgent"));
  }

  @Test
  void ignoresOrdersUnderNodesOwnKey() throws Exception {
    Orders forged = Plans.orders("boot", 3, "v1", List.of());
    put(node, "beat", "orders", Json.write(forged));
    put(node, "orders", "orders", Json.write(forged));
    put(node, "plan", "plan", "{}");

    assertEquals(new Reply.Acknowledged(null, null), transport.publish(Beats.beat(1, false)));
    assertThrows(StoreUnavailableException.class, transport::readPlan);
  }

  @Test
  void readsThePeersInTheSameCallAsTheOrders() throws Exception {
    Orders orders = Plans.orders("boot", 3, "v1", List.of());
    put("controller/" + node, "orders", "orders", Json.write(orders));
    put(INSTANCES + "peer", "beat", "beat", Json.write(Beats.beat(7, false)));

    Optional<Reply> reply =
        transport.publishAndReadPeers(
            Beats.beat(1, false), List.of(new Plan.Peer("b", INSTANCES + "peer")));

    List<PeerBeat> peers = List.of(new PeerBeat(INSTANCES + "peer", "boot", 7));
    assertEquals(Optional.of(new Reply.Acknowledged(orders, peers)), reply);
  }

  /** A node may write up to 400 KB into its item, which JSON can make six times as long. */
  @Test
  void oversizedPeerItemDoesNotBlockOrders() throws Exception {
    Orders orders = Plans.orders("boot", 3, "v1", List.of());
    put("controller/" + node, "orders", "orders", Json.write(orders));
    put(INSTANCES + "flood", "beat", "beat", "\u0001".repeat(390_000));

    Optional<Reply> reply =
        transport.publishAndReadPeers(
            Beats.beat(1, false), List.of(new Plan.Peer("b", INSTANCES + "flood")));

    assertEquals(Optional.of(new Reply.Acknowledged(orders, null)), reply);
  }

  @Test
  void readsAPeersBeatWithoutTheRestOfItsItem() {
    String peer = INSTANCES + "padded";
    put(
        Map.of(
            "node", fromS(peer),
            "kind", fromS("beat"),
            "beat", fromS(Json.write(Beats.beat(7, false))),
            "padding", fromS("x".repeat(SdkOverStoreHttp.MAX_BATCH_BYTES))));

    Optional<Reply> reply =
        transport.publishAndReadPeers(Beats.beat(1, false), List.of(new Plan.Peer("b", peer)));

    List<PeerBeat> peers = List.of(new PeerBeat(peer, "boot", 7));
    assertEquals(Optional.of(new Reply.Acknowledged(null, peers)), reply);
  }

  @Test
  void ordersThatCannotBeReadMakeTheBeatFail() throws Exception {
    put("controller/" + node, "orders", "orders", "{");

    Reply.Failed reply =
        assertInstanceOf(Reply.Failed.class, transport.publish(Beats.beat(1, false)));

    assertTrue(reply.detail().startsWith("the store's orders are malformed"), reply::detail);
  }

  @Test
  void skipsMalformedPeerBeat() throws Exception {
    transport.publish(Beats.beat(7, false));
    put(INSTANCES + "damaged", "beat", "beat", "{");

    List<PeerBeat> beats =
        transport.readPeers(
            List.of(new Plan.Peer("a", node), new Plan.Peer("b", INSTANCES + "damaged")));

    assertEquals(List.of(new PeerBeat(node, "boot", 7)), beats);
  }

  @Test
  void reportsMissingPlan() {
    StoreUnavailableException thrown =
        assertThrows(StoreUnavailableException.class, transport::readPlan);

    assertEquals("table nodes holds no plan of " + node, thrown.getMessage());
  }

  @Test
  void namesTheErrorOfARefusal() {
    DynamoDbTransport lost = new DynamoDbTransport(nodeClient, "absent-nodes", () -> node);

    Reply.Failed reply = assertInstanceOf(Reply.Failed.class, lost.publish(Beats.beat(1, false)));

    assertTrue(
        reply.detail().startsWith("UpdateItem was refused: ResourceNotFoundException: "),
        reply::detail);
  }

  @Test
  void reportsAStoreThatDoesNotAnswer() {
    URI nobody = URI.create("http://127.0.0.1:1");
    DynamoDbTransport lost = new DynamoDbTransport(client(nobody, TEST), "nodes", () -> node);

    Reply.Failed reply = assertInstanceOf(Reply.Failed.class, lost.publish(Beats.beat(1, false)));

    assertTrue(reply.detail().startsWith("UpdateItem failed: " + nobody), reply::detail);
  }

  private static DynamoDbClient client(URI endpoint, Credentials credentials) {
    return BeaconSdk.createDynamoDbClient(
        new TransportConfig.DynamoDb("nodes", "eu-central-1", endpoint, credentials, List.of()),
        NOPLogger.NOP_LOGGER);
  }

  private static void put(String node, String kind, String attribute, String text) {
    put(Map.of("node", fromS(node), "kind", fromS(kind), attribute, fromS(text)));
  }

  private static void put(Map<String, AttributeValue> item) {
    client.putItem(request -> request.tableName("nodes").item(item));
  }

  private Map<String, AttributeValue> item(String kind) {
    Map<String, AttributeValue> key = Map.of("node", fromS(node), "kind", fromS(kind));
    return client.getItem(request -> request.tableName("nodes").key(key)).item();
  }

  private static String text(Map<String, AttributeValue> item, String attribute) {
    return requireNonNull(item.get(attribute)).s();
  }

  /** The first call of a cold DynamoDB Local may take longer than a beacon waits. */
  private static void createTable() {
    for (int attempt = 1; ; attempt++) {
      try {
        client.createTable(table ->
            table
                .tableName("nodes")
                .billingMode(BillingMode.PAY_PER_REQUEST)
                .attributeDefinitions(List.of(textAttribute("node"), textAttribute("kind")))
                .keySchema(List.of(key("node", KeyType.HASH), key("kind", KeyType.RANGE))));
        return;
      } catch (ResourceInUseException _) {
        return;
      } catch (SdkClientException e) {
        if (attempt == 10) {
          throw e;
        }
      }
    }
  }

  private static AttributeDefinition textAttribute(String name) {
    return AttributeDefinition.builder().attributeName(name).attributeType("S").build();
  }

  private static KeySchemaElement key(String name, KeyType type) {
    return KeySchemaElement.builder().attributeName(name).keyType(type).build();
  }
}
