package dev.handoff.beacon.transport.oci;

import static dev.handoff.beacon.transport.oci.NodeOnOci.OWN;
import static dev.handoff.beacon.transport.oci.NodeOnOci.PEER;
import static dev.handoff.beacon.transport.oci.NodeOnOci.USER;
import static dev.handoff.beacon.transport.oci.NodeOnOci.error;
import static dev.handoff.beacon.transport.oci.NodeOnOci.reply;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.beacon.config.OciConfig;
import dev.handoff.beacon.log.RecordedLog;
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
import dev.handoff.testing.oci.Fault;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.OciRequest;
import dev.handoff.testing.oci.Principal;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the transport as built from a configuration with an API key. */
class OciTransportTest extends TransportContract {

  private static final Orders ORDERS = Plans.orders("boot", 3, "v1", List.of());

  @TempDir Path folder;

  private final BlockingQueue<String> log = new LinkedBlockingQueue<>();
  private NodeOnOci oci;
  private OciTransport transport;

  @BeforeEach
  void opensTheCloud() throws IOException {
    oci = new NodeOnOci();
    Path key = folder.resolve("key.pem");
    Files.writeString(key, USER.privateKey());
    transport = open(config(oci.url(), key));
  }

  @AfterEach
  void closesTheCloud() {
    oci.close();
  }

  @Override
  protected Transport transport() {
    return transport;
  }

  @Override
  protected Transport cutOff() {
    oci.close();
    return transport;
  }

  @Override
  protected String storedBeat() {
    return oci.streaming.texts(OWN).getLast();
  }

  @Override
  protected void storeOrders(Orders orders) {
    oci.put("nodes/web/a/orders", Json.write(orders));
  }

  @Override
  protected void storePlan(Plan plan) {
    oci.put("nodes/web/a/plan", Json.write(plan));
  }

  @Override
  protected void storeNewerPlan(Plan plan) {
    oci.put("nodes/web/a/plan", newer(plan));
  }

  @Override
  protected String storePeerBeat(Beat beat) {
    oci.append(PEER, beat);
    return PEER;
  }

  @Override
  protected String unreachablePeer() {
    return "ocid1.stream.oc1.c";
  }

  @Test
  void aBeatIsAMessageOfTheNodesOwnStream() {
    Beat beat = Beats.beat(1, false);

    assertEquals(new Reply.Acknowledged(null, null), transport.publish(beat));

    assertEquals(List.of(Json.write(beat)), oci.streaming.texts(OWN));
    OciRequest call = oci.calls("POST", "/messages").getFirst();
    String key =
        call.json().getAsJsonArray("messages").get(0).getAsJsonObject().get("key").getAsString();
    assertEquals("a", new String(Base64.getDecoder().decode(key), StandardCharsets.UTF_8));
    assertTrue(call.header("authorization").orElse("").contains("keyId=\"" + USER.keyId() + "\""));
  }

  @Test
  void rejectedMessageFailsDespiteStatus200() {
    oci.fault(
        1,
        call -> call.has("POST", "/messages"),
        reply(
            200,
            "{\"failures\": 1, \"entries\": [{\"error\": \"throttled\","
                + " \"errorMessage\": \"too fast\"}]}",
            Map.of()));

    assertEquals(
        new Reply.Failed("PutMessages rejected the heartbeat: throttled: too fast"),
        transport.publish(Beats.beat(1, false)));
    assertEquals(List.of(), oci.streaming.texts(OWN));
  }

  @Test
  void responseWithoutResultFails() {
    for (String answer : List.of("{}", "{\"entries\": []}", "{\"entries\": [{}]}", "well", "")) {
      oci.fault(1, call -> call.has("POST", "/messages"), reply(200, answer, Map.of()));

      assertInstanceOf(Reply.Failed.class, transport.publish(Beats.beat(1, false)), answer);
    }
  }

  @Test
  void aBeatIsNotAcknowledgedWhileTheOrdersCannotBeRead() {
    oci.put("nodes/web/a/orders", Json.write(ORDERS));
    transport.publish(Beats.beat(1, false));
    oci.fault(1, call -> call.has("GET", "/o/"), error(503, "ServiceUnavailable"));

    Reply.Failed reply =
        assertInstanceOf(Reply.Failed.class, transport.publish(Beats.beat(2, false)));

    assertTrue(reply.detail().endsWith("503 ServiceUnavailable: played"), reply::detail);
    assertEquals(2, oci.streaming.texts(OWN).size());
  }

  @Test
  void anUrgentBeatCallsTheFunctionOnceItIsStored() throws Exception {
    BlockingQueue<Integer> stored = new LinkedBlockingQueue<>();
    oci.faults.always(
        call -> call.has("POST", "/actions/invoke"),
        new Fault.BeforeReply(() -> stored.add(oci.streaming.texts(OWN).size())));

    transport.publish(Beats.beat(1, false));
    transport.publish(Beats.beat(2, true));

    assertEquals(2, stored.poll(30, TimeUnit.SECONDS));
    assertEquals(1, oci.calls("POST", "/actions/invoke").size());
  }

  @Test
  void acknowledgesBeatsDuringFunctionOutage() throws Exception {
    oci.fault(1, call -> call.has("POST", "/actions/invoke"), error(503, "ServiceUnavailable"));

    assertEquals(new Reply.Acknowledged(null, null), transport.publish(Beats.beat(1, true)));

    String output = String.valueOf(log.poll(30, TimeUnit.SECONDS));
    assertTrue(output.startsWith("the call of the function failed: 503"), output);
  }

  @Test
  void theLastBeatOfANodeThatLeavesWaitsForTheFunction() {
    oci.fault(1, call -> call.has("POST", "/actions/invoke"), error(503, "ServiceUnavailable"));
    Beat last = Beats.leaving(1);

    assertEquals(
        new Reply.Failed("the call of the function failed: 503 ServiceUnavailable: played"),
        transport.publish(last));
    assertEquals(new Reply.Acknowledged(null, null), transport.publish(last));
    assertEquals(2, oci.calls("POST", "/actions/invoke").size());
  }

  @Test
  void unstoredBeatTriggersNoCall() {
    oci.fault(1, call -> call.has("POST", "/messages"), error(500, "InternalServerError"));

    assertEquals(
        new Reply.Failed("PutMessages was refused: 500 InternalServerError: played"),
        transport.publish(Beats.leaving(1)));
    assertEquals(List.of(), oci.calls("POST", "/actions/invoke"));
  }

  @Test
  void skipsInaccessiblePeerAndLogsOnce() throws Exception {
    oci.append(PEER, Beats.beat(7, false));
    List<Plan.Peer> both =
        List.of(new Plan.Peer("c", "ocid1.stream.oc1.c"), new Plan.Peer("b", PEER));

    assertEquals(List.of(new PeerBeat(PEER, "boot", 7)), transport.readPeers(both));
    assertEquals(List.of(new PeerBeat(PEER, "boot", 7)), transport.readPeers(both));

    String line = String.valueOf(log.poll());
    assertTrue(
        line.startsWith(
            "node c is not watched: the heartbeats of ocid1.stream.oc1.c cannot be read:"
                + " 404 NotAuthorizedOrNotFound: "),
        line);
    assertEquals(null, log.poll());
  }

  @Test
  void reportsMissingPlan() {
    StoreUnavailableException thrown =
        assertThrows(StoreUnavailableException.class, transport::readPlan);

    assertEquals(
        "there is no plan of this node yet: "
            + oci.url()
            + "/n/localns/b/handoff/o/nodes%2Fweb%2Fa%2Fplan",
        thrown.getMessage());
  }

  @Test
  void reportsAStoreThatDoesNotAnswer() {
    oci.close();

    Reply.Failed reply =
        assertInstanceOf(Reply.Failed.class, transport.publish(Beats.beat(1, false)));

    assertTrue(reply.detail().contains("Connection refused"), reply::detail);
  }

  private OciTransport open(OciConfig config) {
    BeaconConfig beacon =
        new BeaconConfig(
            "web",
            "a",
            null,
            null,
            folder,
            List.of(),
            null,
            Allowed.NOTHING,
            config,
            LinkConfig.DEFAULT);
    return OciTransport.open(beacon, config, RecordedLog.into(log));
  }

  private static OciConfig config(URI url, Path key) {
    return new OciConfig(
        new OciConfig.Stream(url, OWN),
        new OciConfig.Bucket(url, LocalOci.NAMESPACE, NodeOnOci.BUCKET),
        new OciConfig.Function(url, NodeOnOci.FUNCTION, Duration.ZERO),
        new OciConfig.Identity.ApiKey(Principal.TENANCY, USER.ocid(), USER.fingerprint(), key),
        List.of());
  }
}
