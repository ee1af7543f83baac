package dev.handoff.beacon.transport.oci;

import static dev.handoff.beacon.transport.oci.NodeOnOci.error;
import static dev.handoff.beacon.transport.oci.NodeOnOci.reply;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.ServerClock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OciCallTest {

  private static final Duration SKEW = Duration.ofMinutes(20);

  private static final String MESSAGE = "{\"messages\": [{\"value\": \"\"}]}";

  private NodeOnOci oci;
  private CachedSignatureGet request;

  @BeforeEach
  void opensTheCloud() {
    oci = new NodeOnOci();
    oci.put("nodes/web/a/orders", "content");
    request = new CachedSignatureGet(oci.object("nodes%2Fweb%2Fa%2Forders"));
  }

  @AfterEach
  void closesTheCloud() {
    oci.close();
  }

  @Test
  void signsRepeatedRequestOnce() throws Exception {
    OciCall call = oci.call();

    call.sendWithCachedSignature(request, Map.of());
    call.sendWithCachedSignature(request, Map.of());

    assertEquals(1, signatures().distinct().count());
    assertEquals(2, signatures().count());
  }

  @Test
  void signsAgainAfterTtl() throws Exception {
    Instant[] now = {Instant.now()};
    OciCall call = oci.call(() -> now[0]);
    call.sendWithCachedSignature(request, Map.of());
    // The response sets the clock, so only elapsed time matters.
    now[0] = now[0].plus(CachedSignatureGet.SIGNATURE_TTL);

    call.sendWithCachedSignature(request, Map.of());

    assertEquals(2, signatures().distinct().count());
  }

  @Test
  void stopsReusingSignaturesAfterRejection() throws Exception {
    Set<String> seen = new HashSet<>();
    oci.faults.always(
        call -> !seen.add(call.header("authorization").orElse("")), error(401, "NotAuthenticated"));
    Instant[] now = {Instant.now()};
    OciCall call = oci.call(() -> now[0]);
    call.sendWithCachedSignature(request, Map.of());
    now[0] =
        now[0].plusSeconds(1); // Dates have whole seconds, and RSA signatures are deterministic.

    assertEquals(200, call.sendWithCachedSignature(request, Map.of()).status());
    assertEquals(3, oci.calls("GET", "/o/nodes").size());
    now[0] = now[0].plusSeconds(1);

    assertEquals(200, call.sendWithCachedSignature(request, Map.of()).status());
    assertEquals(4, oci.calls("GET", "/o/nodes").size());
  }

  @Test
  void rejectionCorrectsClockSkew() throws Exception {
    InstantSource wrong = () -> Instant.now().minus(SKEW);
    OciCall call = oci.call(wrong);

    Response answer =
        call.send(OciRequest.post(oci.stream("ocid1.stream.oc1.a/messages"), MESSAGE));

    assertEquals(200, answer.status());
    assertTrue(Duration.between(Instant.now(), call.clock().instant()).abs().compareTo(SKEW) < 0);
  }

  @Test
  void replacesRejectedKeyIfPossible() throws Exception {
    SigningKey better = NodeOnOci.key("better");
    oci.server.key("better", NodeOnOci.USER.publicKey(), NodeOnOci.USER.ocid());
    SigningKey[] current = {NodeOnOci.KEY};
    OciCredentials credentials =
        new OciCredentials() {
          @Override
          public SigningKey get() {
            return current[0];
          }

          @Override
          public boolean replaceRejectedKey(SigningKey key) {
            current[0] = better;
            return true;
          }
        };
    oci.fault(
        9,
        call -> call.header("authorization").orElse("").contains(NodeOnOci.KEY.id()),
        error(401, "NotAuthenticated"));
    OciCall call =
        new OciCall(NodeOnOci.http(), credentials, new ServerClock(InstantSource.system()));

    assertEquals(200, call.send(OciRequest.get(oci.object("nodes%2Fweb%2Fa%2Forders"))).status());
    assertEquals(200, call.sendWithCachedSignature(request, Map.of()).status());
  }

  @Test
  void reportsServiceErrorMessage() throws Exception {
    oci.fault(
        1,
        call -> true,
        reply(
            429,
            "{\"code\": \"TooManyRequests\", \"message\": \"slow down\"}",
            Map.of("opc-request-id", "4711")));
    oci.fault(1, call -> true, reply(502, "<html>bad gateway</html>", Map.of()));
    OciCall call = oci.call();

    Response throttled = call.send(OciRequest.get(oci.object("nodes%2Fweb%2Fa%2Forders")));
    Response proxy = call.send(OciRequest.get(oci.object("nodes%2Fweb%2Fa%2Forders")));

    assertEquals(
        "429 TooManyRequests: slow down (opc-request-id 4711)", OciCall.describeError(throttled));
    assertEquals("502", OciCall.describeError(proxy));
  }

  private Stream<String> signatures() {
    return oci.calls("GET", "/o/nodes").stream()
        .map(call -> call.header("authorization").orElse(""));
  }
}
