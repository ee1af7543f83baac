package dev.handoff.oci.beacon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.beacon.transport.StoredPlan;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.beacon.transport.Transport.Reply;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.testing.Slow;
import dev.handoff.testing.oci.Fault;
import dev.handoff.testing.oci.OciRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests both directions between beacon and controller, through services that verify signatures. The
 * services use a test clock, and the beacon uses the system clock.
 */
@Slow
class BeaconByOciTest {

  @TempDir Path folder;

  private Duration ahead = Duration.ZERO;
  private TestNodes test;
  private Transport beacon;
  private NodeChannel channel;

  @BeforeEach
  void opensTheCloud() throws IOException {
    ahead = Duration.ofMinutes(-10);
    test = new TestNodes(folder, () -> Instant.now().plus(ahead));
    ahead = Duration.ZERO;
    beacon = test.beacon("n1");
    channel = test.channel();
  }

  @AfterEach
  void closesTheCloud() {
    test.close();
  }

  @Test
  void controllerReadsBeats() {
    Beat beat = beat("n1", 1);

    assertEquals(new Reply.Acknowledged(null, null), beacon.publish(beat));

    NodeReading reading = channel.read(test.spec).get("n1");
    assertEquals(beat, assertInstanceOf(NodeReading.Heard.class, reading).beat());
  }

  @Test
  void beaconReadsOrders() {
    Orders first = Samples.orders(4);
    Orders second = Samples.orders(5);
    channel.send(test.spec, test.node("n1"), first, null);

    assertEquals(new Reply.Acknowledged(first, null), beacon.publish(beat("n1", 1)));
    assertEquals(new Reply.Acknowledged(first, null), beacon.publish(beat("n1", 2)));
    channel.send(test.spec, test.node("n1"), second, null);
    assertEquals(new Reply.Acknowledged(second, null), beacon.publish(beat("n1", 3)));
    channel.forget(test.spec, test.node("n1"));
    assertEquals(new Reply.Acknowledged(null, null), beacon.publish(beat("n1", 4)));
  }

  @Test
  void aBeaconGetsThePlanThatTheControllerMade() throws Exception {
    Plan plan = plan();
    assertThrows(StoreUnavailableException.class, beacon::readPlan);

    channel.publish(test.spec, test.node("n1"), plan);

    assertEquals(new StoredPlan(Json.write(plan)), beacon.readPlan());
    assertEquals(new StoredPlan(Json.write(plan)), beacon.readPlan());
  }

  @Test
  void beaconSeesPeerBeatsAdvanceAndStop() throws Exception {
    Transport other = test.beacon("n2");

    assertEquals(List.of(), readPeer());
    other.publish(beat("n2", 1));
    assertEquals(seen(1), readPeer());
    assertEquals(seen(1), readPeer());
    other.publish(beat("n2", 2));
    assertEquals(seen(2), readPeer());
  }

  @Test
  void aBeaconThatStartsFindsABeatOfSomeMinutesAgo() throws Exception {
    ahead = Duration.ofMinutes(-5);
    test.beacon("n2").publish(beat("n2", 1));
    ahead = Duration.ZERO;

    List<PeerBeat> found = readPeer();
    for (int i = 0; i < 3 && found.isEmpty(); i++) {
      found = readPeer();
    }

    assertEquals(seen(1), found);
  }

  @Test
  void aForgottenCursorIsReplacedAndNothingIsMissed() throws Exception {
    Transport other = test.beacon("n2");
    other.publish(beat("n2", 1));
    readPeer();
    ahead = Duration.ofMinutes(6);
    other.publish(beat("n2", 2));

    assertEquals(seen(2), readPeer());

    List<OciRequest> cursors =
        test.oci
            .faults()
            .calls(call -> call.isExactly("POST", "20180418", "streams", "*", "cursors"));
    assertTrue(cursors.getLast().text().contains("AT_TIME"), cursors::toString);
  }

  @Test
  void eachPeerCheckIsOneRead() throws Exception {
    test.beacon("n2").publish(beat("n2", 1));
    beacon.readPeers(peers());
    ahead = Duration.ofSeconds(2);
    List<Plan.Peer> peers = peers();
    test.oci.faults().heal();
    for (int i = 0; i < 5; i++) {
      beacon.readPeers(peers);
    }

    assertEquals(5, test.oci.faults().calls(call -> true).size());
  }

  @Test
  void throttledReadIsNotEvidenceAboutPeer() throws Exception {
    test.beacon("n2").publish(beat("n2", 1));

    StoreUnavailableException thrown =
        assertThrows(
            StoreUnavailableException.class,
            () -> {
              for (int i = 0; i < 20; i++) {
                beacon.readPeers(peers());
              }
            });

    assertTrue(String.valueOf(thrown.getMessage()).contains("429"), thrown::getMessage);
    ahead = Duration.ofSeconds(2);
    assertEquals(seen(1), beacon.readPeers(peers()));
  }

  @Test
  void urgentBeatInvokesTheFunction() throws Exception {
    beacon.publish(urgent(beat("n1", 1)));

    assertEquals("{\"beat\":{\"cluster\":\"web\"}}", invocation().text());
  }

  @Test
  void wrongKeyIsRefused() {
    test.oci.revoke(TestNodes.user("n1").keyId());

    Reply.Failed reply = assertInstanceOf(Reply.Failed.class, beacon.publish(beat("n1", 1)));

    assertTrue(reply.detail().contains("401 NotAuthenticated"), reply::detail);
  }

  @Test
  void nodeCannotImpersonateAnother() throws Exception {
    String own = test.stream("n1");
    test.oci.policy(call -> !call.is("POST", "20180418", "streams") || call.path().contains(own));

    assertInstanceOf(Reply.Acknowledged.class, beacon.publish(beat("n1", 1)));
    Reply.Failed reply =
        assertInstanceOf(Reply.Failed.class, test.beacon("n2").publish(beat("n2", 1)));

    assertTrue(reply.detail().contains("404 NotAuthorizedOrNotFound"), reply::detail);
  }

  @Test
  void recoversAfterOneFailure() {
    for (Fault fault :
        List.of(Fault.THROTTLE, Fault.SERVER_ERROR, Fault.UNAVAILABLE, Fault.CUT, Fault.GARBAGE)) {
      test.oci.faults().next(call -> call.is("POST", "20180418", "streams"), fault);

      Reply failed = beacon.publish(beat("n1", 1));

      // Java retries once if the connection closes before a response.
      assertTrue(failed instanceof Reply.Failed || fault.equals(Fault.CUT), fault::toString);
      assertEquals(
          new Reply.Acknowledged(null, null), beacon.publish(beat("n1", 2)), fault::toString);
    }
  }

  @Test
  void lostReplyDuplicatesTheBeat() {
    test.oci.faults().next(call -> call.is("POST", "20180418", "streams"), Fault.LOSE_REPLY);
    beacon.publish(beat("n1", 1));

    beacon.publish(beat("n1", 1));

    NodeReading reading = channel.read(test.spec).get("n1");
    assertEquals(1, assertInstanceOf(NodeReading.Heard.class, reading).beat().sequence());
  }

  @Test
  void signatureMatchesTheSdk() throws Exception {
    beacon.publish(beat("n1", 1));

    for (OciRequest call : test.oci.faults().calls(call -> !TestNodes.isInvocation(call))) {
      assertEquals(
          Sdk.signature(test.oci.endpoint(), call, TestNodes.user("n1")),
          Sdk.actualSignature(call));
    }
    assertEquals(2, test.oci.faults().calls(call -> true).size());
  }

  private OciRequest invocation() {
    return await("an invocation")
        .until(() -> test.oci.faults().calls(TestNodes::isInvocation), calls -> !calls.isEmpty())
        .getFirst();
  }

  /** Reads the peer a few seconds after the previous read. */
  private List<PeerBeat> readPeer() throws StoreUnavailableException {
    ahead = ahead.plusSeconds(2);
    return beacon.readPeers(peers());
  }

  private List<Plan.Peer> peers() {
    return List.of(new Plan.Peer("n2", channel.key(test.spec, test.node("n2"))));
  }

  private List<PeerBeat> seen(long sequence) {
    return List.of(new PeerBeat(test.stream("n2"), beat("n2", sequence).boot(), sequence));
  }

  private static Beat beat(String node, long sequence) {
    return Samples.beat(TestNodes.CLUSTER, node, sequence);
  }

  private static Beat urgent(Beat beat) {
    return beat.toBuilder().urgent(true).build();
  }

  private static Plan plan() {
    return new Plan(
        "v1",
        TestNodes.CLUSTER,
        "n1",
        BeatSpec.DEFAULT,
        SelfFencing.IGNORE,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Map.of());
  }
}
