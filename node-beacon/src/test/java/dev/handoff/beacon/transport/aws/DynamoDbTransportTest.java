package dev.handoff.beacon.transport.aws;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.beacon.Plans;
import dev.handoff.beacon.loop.PeerBeat;
import dev.handoff.beacon.transport.Beats;
import dev.handoff.beacon.transport.ServerClock;
import dev.handoff.beacon.transport.StoreHttp;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.beacon.transport.Transport.Reply;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkPeer;
import dev.handoff.events.requests.AwsRequestRecorder;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Against DynamoDB Local, with the table that the controller uses too. */
class DynamoDbTransportTest {

  /** The test's own credentials. Its requests are not recorded. */
  private static final Credentials TEST =
      () -> new AwsKeys(AwsRequestRecorder.TEST, "secret", null);

  private static final String INSTANCES = "arn:aws:ec2:eu-central-1:1:instance/";

  private static LocalDynamoDb dynamo;
  private static DynamoDbCall call;

  private String node;

  /** With the credentials of the node's instance. */
  private DynamoDbCall nodeCall;

  private DynamoDbTransport transport;

  @BeforeAll
  static void opensTheStore() throws Exception {
    dynamo = new LocalDynamoDb();
    call = call(dynamo.endpoint(), new ServerClock(InstantSource.system()));
    createTable(
        """
        {"TableName": "nodes", "BillingMode": "PAY_PER_REQUEST",
         "AttributeDefinitions": [{"AttributeName": "node", "AttributeType": "S"},
                                  {"AttributeName": "kind", "AttributeType": "S"}],
         "KeySchema": [{"AttributeName": "node", "KeyType": "HASH"},
                       {"AttributeName": "kind", "KeyType": "RANGE"}]}\
        """);
  }

  @AfterAll
  static void closesTheStore() throws Exception {
    dynamo.close();
  }

  @BeforeEach
  void takesANodeOfItsOwn(TestInfo test) {
    node = INSTANCES + test.getDisplayName();
    nodeCall =
        call(
            dynamo.endpoint(),
            new ServerClock(InstantSource.system()),
            () -> new AwsKeys("node", "secret", node));
    transport = new DynamoDbTransport(nodeCall, "nodes", () -> node);
  }

  @Test
  void pollsOrdersWithTheirPeers() throws Exception {
    var peer =
        new LinkPeer(
            "b", "boot-b", new LinkEndpoint("10.0.0.6:7447", "a+/="), new BeatId("boot-b", 7));
    Orders orders = new Orders("boot", 3, "v1", List.of(), List.of(peer));
    assertNull(transport.orders());

    put("controller/" + node, "orders", "orders", Json.write(orders));

    assertEquals(orders, transport.orders());
  }

  @Test
  void pollSeesAChangeThatKeepsTheRevision() throws Exception {
    put(
        "controller/" + node,
        "orders",
        "orders",
        Json.write(new Orders("boot", 3, "v1", List.of(), List.of())));
    transport.orders();
    Orders changed = new Orders("boot", 3, "v2", List.of(), List.of());

    put("controller/" + node, "orders", "orders", Json.write(changed));

    assertEquals("v2", requireNonNull(transport.orders()).planVersion());
  }

  @Test
  void retriesUntilNodeKeyIsKnown() {
    AtomicBoolean known = new AtomicBoolean();
    DynamoDbTransport early =
        new DynamoDbTransport(
            nodeCall,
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
  void acknowledgesTheFirstBeatWithoutOrders() throws Exception {
    Beat beat = Beats.beat(1, false);

    assertEquals(new Reply.Acknowledged(null), transport.publish(beat));

    JsonObject item = item("beat");
    assertEquals(Json.write(beat), text(item, "beat"));
    assertEquals("node", text(item, "by"));
    assertTrue(!item.has("urgent"), item::toString);
  }

  @Test
  void marksOnlyTheNewestBeatAsUrgent() throws Exception {
    transport.publish(Beats.beat(1, true));
    assertEquals("1", text(item("beat"), "urgent"));

    transport.publish(Beats.beat(2, false));

    assertTrue(!item("beat").has("urgent"));
  }

  @Test
  void returnsControllerOrders() throws Exception {
    Orders orders = new Orders("boot", 3, "v1", List.of());
    put("controller/" + node, "orders", "orders", Json.write(orders));

    assertEquals(new Reply.Acknowledged(orders), transport.publish(Beats.beat(1, false)));
  }

  @Test
  void ignoresOrdersUnderNodesOwnKey() throws Exception {
    Orders forged = new Orders("boot", 3, "v1", List.of());
    put(node, "beat", "orders", Json.write(forged));
    put(node, "orders", "orders", Json.write(forged));
    put(node, "plan", "plan", "{}");

    assertEquals(new Reply.Acknowledged(null), transport.publish(Beats.beat(1, false)));
    assertThrows(StoreUnavailableException.class, () -> transport.plan("v1"));
  }

  @Test
  void readsThePeersInTheSameCallAsTheOrders() throws Exception {
    Orders orders = new Orders("boot", 3, "v1", List.of());
    put("controller/" + node, "orders", "orders", Json.write(orders));
    put(INSTANCES + "peer", "beat", "beat", Json.write(Beats.beat(7, false)));

    Optional<Reply> reply =
        transport.exchange(Beats.beat(1, false), List.of(new Plan.Peer("b", INSTANCES + "peer")));

    List<PeerBeat> peers = List.of(new PeerBeat(INSTANCES + "peer", "boot", 7));
    assertEquals(Optional.of(new Reply.Acknowledged(orders, peers)), reply);
  }

  /** A node may write up to 400 KB into its item, which JSON can make six times as long. */
  @Test
  void oversizedPeerItemDoesNotBlockOrders() throws Exception {
    Orders orders = new Orders("boot", 3, "v1", List.of());
    put("controller/" + node, "orders", "orders", Json.write(orders));
    put(INSTANCES + "flood", "beat", "beat", "\u0001".repeat(390_000));

    Optional<Reply> reply =
        transport.exchange(Beats.beat(1, false), List.of(new Plan.Peer("b", INSTANCES + "flood")));

    assertEquals(Optional.of(new Reply.Acknowledged(orders, null)), reply);
  }

  @Test
  void ordersThatCannotBeReadMakeTheBeatFail() throws Exception {
    put("controller/" + node, "orders", "orders", "{");

    Reply.Failed reply =
        assertInstanceOf(Reply.Failed.class, transport.publish(Beats.beat(1, false)));

    assertTrue(reply.detail().startsWith("the store's orders are malformed"), reply::detail);
  }

  @Test
  void readsThePeersThatHaveABeat() throws Exception {
    transport.publish(Beats.beat(7, false));

    List<PeerBeat> beats =
        transport.peers(
            List.of(new Plan.Peer("a", node), new Plan.Peer("b", INSTANCES + "silent")));

    assertEquals(List.of(new PeerBeat(node, "boot", 7)), beats);
  }

  @Test
  void skipsMalformedPeerBeat() throws Exception {
    transport.publish(Beats.beat(7, false));
    put(INSTANCES + "damaged", "beat", "beat", "{");

    List<PeerBeat> beats =
        transport.peers(
            List.of(new Plan.Peer("a", node), new Plan.Peer("b", INSTANCES + "damaged")));

    assertEquals(List.of(new PeerBeat(node, "boot", 7)), beats);
  }

  @Test
  void readsThePlan() throws Exception {
    Plan plan = Plans.of("v1", Plans.process("httpd", List.of("sleep", "1")));
    put("controller/" + node, "plan", "plan", Json.write(plan));

    assertEquals(plan, transport.plan("v1"));
  }

  @Test
  void reportsMissingPlan() {
    StoreUnavailableException thrown =
        assertThrows(StoreUnavailableException.class, () -> transport.plan("v1"));

    assertEquals("table nodes holds no plan of " + node, thrown.getMessage());
  }

  @Test
  void namesTheErrorOfARefusal() {
    DynamoDbTransport lost = new DynamoDbTransport(nodeCall, "absent-nodes", () -> node);

    Reply.Failed reply = assertInstanceOf(Reply.Failed.class, lost.publish(Beats.beat(1, false)));

    assertTrue(
        reply.detail().startsWith("UpdateItem was refused: ResourceNotFoundException: "),
        reply::detail);
  }

  @Test
  void reportsAStoreThatDoesNotAnswer() {
    URI nobody = URI.create("http://127.0.0.1:1");
    ServerClock clock = new ServerClock(InstantSource.system());
    DynamoDbTransport lost = new DynamoDbTransport(call(nobody, clock), "nodes", () -> node);

    Reply.Failed reply = assertInstanceOf(Reply.Failed.class, lost.publish(Beats.beat(1, false)));

    assertTrue(reply.detail().contains("UpdateItem at " + nobody), reply::detail);
  }

  private static DynamoDbCall call(URI endpoint, ServerClock clock) {
    return call(endpoint, clock, TEST);
  }

  private static DynamoDbCall call(URI endpoint, ServerClock clock, Credentials credentials) {
    return new DynamoDbCall(
        new CachedValue<>(() -> endpoint),
        "eu-central-1",
        credentials,
        new StoreHttp(List.of()),
        clock);
  }

  private static void put(String node, String kind, String attribute, String text)
      throws StoreUnavailableException {
    JsonObject item = new JsonObject();
    Map.of("node", node, "kind", kind, attribute, text)
        .forEach((name, value) -> {
          JsonObject string = new JsonObject();
          string.addProperty("S", value);
          item.add(name, string);
        });
    JsonObject input = new JsonObject();
    input.addProperty("TableName", "nodes");
    input.add("Item", item);
    call.send("PutItem", input);
  }

  private JsonObject item(String kind) throws StoreUnavailableException {
    return call.send("GetItem", key(kind)).getAsJsonObject("Item");
  }

  private JsonObject key(String kind) {
    JsonObject key = new JsonObject();
    JsonObject name = new JsonObject();
    name.addProperty("S", node);
    key.add("node", name);
    JsonObject sort = new JsonObject();
    sort.addProperty("S", kind);
    key.add("kind", sort);
    JsonObject input = new JsonObject();
    input.addProperty("TableName", "nodes");
    input.add("Key", key);
    return input;
  }

  private static String text(JsonObject item, String attribute) {
    return item.getAsJsonObject(attribute).get("S").getAsString();
  }

  /** The first call of a cold DynamoDB Local may take longer than a beacon waits. */
  private static void createTable(String json) throws StoreUnavailableException {
    JsonObject table = JsonParser.parseString(json).getAsJsonObject();
    for (int attempt = 1; ; attempt++) {
      try {
        call.send("CreateTable", table);
        return;
      } catch (Refusal e) {
        assertTrue(attempt > 1 && e.toString().contains("ResourceInUse"), e::toString);
        return;
      } catch (StoreUnavailableException e) {
        if (attempt == 10) {
          throw e;
        }
      }
    }
  }
}
