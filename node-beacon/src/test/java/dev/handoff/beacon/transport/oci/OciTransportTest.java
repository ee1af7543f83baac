package dev.handoff.beacon.transport.oci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.OciConfig;
import dev.handoff.beacon.log.RecordedLog;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.transport.Beats;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.beacon.transport.Transport.Reply;
import dev.handoff.beacon.transport.TransportContract;
import dev.handoff.beacon.transport.oci.FakeOci.Call;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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

  private static final String OWN = "ocid1.stream.oc1.a";
  private static final String PEER = "ocid1.stream.oc1.b";
  private static final Orders ORDERS = new Orders("boot", 3, "v1", List.of());

  @TempDir Path folder;

  private final BlockingQueue<String> log = new LinkedBlockingQueue<>();
  private FakeOci oci;
  private OciTransport transport;

  @BeforeEach
  void opensTheCloud() throws IOException {
    oci = new FakeOci();
    Path key = folder.resolve("key.pem");
    Files.writeString(key, Pems.of("PRIVATE KEY", FakeOci.KEYS.getPrivate().getEncoded()));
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
    return oci.messages(OWN).getLast();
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
  protected String silentPeer() {
    return "ocid1.stream.oc1.c";
  }

  @Test
  void aBeatIsAMessageOfTheNodesOwnStream() {
    Beat beat = Beats.beat(1, false);

    assertEquals(new Reply.Acknowledged(null), transport.publish(beat));

    assertEquals(List.of(Json.write(beat)), oci.messages(OWN));
    Call call = oci.calls("POST", "/messages").getFirst();
    String key =
        call.json().getAsJsonArray("messages").get(0).getAsJsonObject().get("key").getAsString();
    assertEquals("a", FakeOci.decoded(key));
    assertTrue(call.header("authorization").contains("keyId=\"ocid1.tenancy.t/ocid1.user.u/f\""));
  }

  @Test
  void rejectedMessageFailsDespiteStatus200() {
    oci.fault(
        1,
        call -> call.has("POST", "/messages"),
        new FakeOci.Reply(
            200,
            "{\"failures\": 1, \"entries\": [{\"error\": \"throttled\","
                + " \"errorMessage\": \"too fast\"}]}",
            Map.of()));

    assertEquals(
        new Reply.Failed("PutMessages rejected the beat: throttled: too fast"),
        transport.publish(Beats.beat(1, false)));
    assertEquals(List.of(), oci.messages(OWN));
  }

  @Test
  void responseWithoutResultFails() {
    for (String answer : List.of("{}", "{\"entries\": []}", "{\"entries\": [{}]}", "well", "")) {
      oci.fault(1, call -> call.has("POST", "/messages"), new FakeOci.Reply(200, answer, Map.of()));

      assertInstanceOf(Reply.Failed.class, transport.publish(Beats.beat(1, false)), answer);
    }
  }

  @Test
  void aBeatIsNotAcknowledgedWhileTheOrdersCannotBeRead() {
    oci.put("nodes/web/a/orders", Json.write(ORDERS));
    transport.publish(Beats.beat(1, false));
    oci.fault(1, call -> call.has("GET", "/o/"), FakeOci.Reply.error(503, "ServiceUnavailable"));

    Reply.Failed reply =
        assertInstanceOf(Reply.Failed.class, transport.publish(Beats.beat(2, false)));

    assertTrue(reply.detail().endsWith("503 ServiceUnavailable: played"), reply::detail);
    assertEquals(2, oci.messages(OWN).size());
  }

  @Test
  void anUrgentBeatCallsTheFunctionOnceItIsStored() throws Exception {
    BlockingQueue<Integer> stored = new LinkedBlockingQueue<>();
    oci.afterReply(call -> {
      if (call.has("POST", "/actions/invoke")) {
        stored.add(oci.messages(OWN).size());
      }
    });

    transport.publish(Beats.beat(1, false));
    transport.publish(Beats.beat(2, true));

    assertEquals(2, stored.poll(30, TimeUnit.SECONDS));
    assertEquals(1, oci.calls("POST", "/actions/invoke").size());
  }

  @Test
  void acknowledgesBeatsDuringFunctionOutage() throws Exception {
    oci.fault(
        1,
        call -> call.has("POST", "/actions/invoke"),
        FakeOci.Reply.error(503, "ServiceUnavailable"));

    assertEquals(new Reply.Acknowledged(null), transport.publish(Beats.beat(1, true)));

    String output = String.valueOf(log.poll(30, TimeUnit.SECONDS));
    assertTrue(output.startsWith("the call of the function failed: 503"), output);
  }

  @Test
  void theLastBeatOfANodeThatLeavesWaitsForTheFunction() {
    oci.fault(
        1,
        call -> call.has("POST", "/actions/invoke"),
        FakeOci.Reply.error(503, "ServiceUnavailable"));
    Beat last = Beats.leaving(1);

    assertEquals(
        new Reply.Failed("the call of the function failed: 503 ServiceUnavailable: played"),
        transport.publish(last));
    assertEquals(new Reply.Acknowledged(null), transport.publish(last));
    assertEquals(2, oci.calls("POST", "/actions/invoke").size());
  }

  @Test
  void unstoredBeatTriggersNoCall() {
    oci.fault(
        1, call -> call.has("POST", "/messages"), FakeOci.Reply.error(500, "InternalServerError"));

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

    assertEquals(List.of(new PeerBeat(PEER, "boot", 7)), transport.peers(both));
    assertEquals(List.of(new PeerBeat(PEER, "boot", 7)), transport.peers(both));

    assertEquals(
        "node c is not watched: the beats of ocid1.stream.oc1.c cannot be read:"
            + " 404 NotAuthorizedOrNotFound: played",
        log.poll());
    assertEquals(null, log.poll());
  }

  @Test
  void reportsMissingPlan() {
    StoreUnavailableException thrown =
        assertThrows(StoreUnavailableException.class, transport::plan);

    assertEquals(
        "there is no plan of this node yet: "
            + oci.url()
            + "/n/ns/b/handoff/o/nodes%2Fweb%2Fa%2Fplan",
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
        new BeaconConfig("web", "a", null, null, folder, List.of(), null, Allowed.NOTHING, config);
    return OciTransport.open(beacon, config, RecordedLog.into(log));
  }

  private static OciConfig config(URI url, Path key) {
    return new OciConfig(
        new OciConfig.Stream(url, OWN),
        new OciConfig.Bucket(url, "ns", "handoff"),
        new OciConfig.Function(url, "ocid1.fnfunc.oc1.f", Duration.ZERO),
        new OciConfig.Identity.ApiKey("ocid1.tenancy.t", "ocid1.user.u", "f", key),
        List.of());
  }
}
