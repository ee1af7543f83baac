package dev.handoff.beacon.transport.oci;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.config.OciConfig;
import dev.handoff.beacon.log.RecordedLog;
import dev.handoff.beacon.transport.RenewedCredentials;
import dev.handoff.testing.Slow;
import dev.handoff.testing.oci.InstanceIdentity;
import dev.handoff.testing.oci.InstanceKeys;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.OciMetadata;
import dev.handoff.testing.oci.Principal;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Oracle's SDK against the fake metadata service and the emulator's identity service. */
@Slow
class InstancePrincipalTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir static Path folder;
  private static InstanceKeys keys;

  private final List<String> log = new CopyOnWriteArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  @TempDir Path state;
  private final LocalOci oci = LocalOci.start();
  private final InstanceIdentity identity = oci.identity();

  @SuppressWarnings("NullAway") // The keys are made before the first test.
  private final OciMetadata metadata = new OciMetadata(keys);

  @BeforeAll
  static void makesACertificate() throws Exception {
    keys = InstanceKeys.generate(folder.resolve("instance.p12"), "ocid1.instance.oc1.i");
  }

  @AfterEach
  void closesTheServices() {
    metadata.close();
    oci.close();
  }

  @Test
  void signsWithTheKeyForWhichItGotTheToken() throws Exception {
    SigningKey key = first(principal("boot-1"));

    Map<String, List<String>> headers =
        key.sign(OciRequest.get(URI.create("https://store.example:443/n?a=b")), Instant.EPOCH);

    String authorization = requireNonNull(headers.get("authorization")).getFirst();
    assertTrue(authorization.contains("keyId=\"ST$" + identity.tokens().getLast() + "\""));
    Signature check = Signature.getInstance("SHA256withRSA");
    var asked = oci.faults().calls(InstanceIdentity::asksForToken).getLast();
    byte[] sessionKey = Base64.getDecoder().decode(asked.json().get("publicKey").getAsString());
    check.initVerify(
        KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(sessionKey)));
    check.update(
        "date: Thu, 01 Jan 1970 00:00:00 GMT\n(request-target): get /n?a=b\nhost: store.example"
            .getBytes(StandardCharsets.UTF_8));
    String signature = authorization.replaceAll(".*signature=\"([^\"]+)\".*", "$1");
    assertTrue(check.verify(Base64.getDecoder().decode(signature)));
    assertEquals(
        Principal.TENANCY + "/fed-x509-sha256/" + keys.fingerprint(),
        asked.header("authorization").orElseThrow().replaceAll(".*keyId=\"([^\"]+)\".*", "$1"));
  }

  @Test
  void keepsATokenThatIsFarFromItsEnd() throws Exception {
    InstancePrincipal principal = principal("boot-1");
    SigningKey first = first(principal);

    nanos.addAndGet(RenewedCredentials.CHECK_INTERVAL.toNanos());
    boolean _ = principal.replaceRejectedKey(NodeOnOci.KEY); // Waits for the check.

    assertEquals(first, principal.get());
    assertEquals(1, identity.tokens().size());
  }

  @Test
  void renewsATokenBeforeItEnds() throws Exception {
    identity.issueTokensFor(InstancePrincipal.RENEWAL_MARGIN.minusSeconds(1));
    InstancePrincipal principal = principal("boot-1");

    awaitAnotherKey(principal, first(principal));
  }

  @Test
  void replacesATokenThatWasRefused() throws Exception {
    InstancePrincipal principal = principal("boot-1");
    SigningKey first = first(principal);

    assertFalse(principal.replaceRejectedKey(first), "not at once, because the token is brand new");

    awaitAnotherKey(principal, first);
  }

  @Test
  void givesUpARenewalThatHangsAndTriesAgain() throws Exception {
    identity.issueTokensFor(InstancePrincipal.RENEWAL_MARGIN.minusSeconds(1));
    InstancePrincipal principal = principal("boot-1", Duration.ofSeconds(10));
    SigningKey first = first(principal);
    metadata.ignoreNextRequest();

    awaitAnotherKey(principal, first);

    assertTrue(
        log.stream().anyMatch(line -> line.endsWith("no answer within 10 s")), log::toString);
  }

  @Test
  void saysWhyTheIdentityServiceGaveNoToken() {
    oci.faults().always(InstanceIdentity::asksForToken, NodeOnOci.error(401, "NotAuthenticated"));
    InstancePrincipal principal = principal("boot-1");

    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertEquals(
                "the instance has no credentials yet: %s gave no token: 401 NotAuthenticated: played"
                    .formatted(oci.endpoint()),
                assertThrows(IOException.class, principal::get).getMessage()));
  }

  @Test
  void toStringHidesToken() {
    assertEquals("SigningKey[ST$…]", NodeOnOci.key("ST$secret").toString());
  }

  @Test
  void aRestartedBeaconSignsAtOnceWithTheSavedToken() throws Exception {
    SigningKey left = first(principal("boot-1"));
    metadata.breakDown();

    assertEquals(left, principal("boot-1").get());
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file())));
  }

  @Test
  void aTokenOfAnotherBootIsNotUsed() throws Exception {
    new SessionTokenCache(file(), "boot-1").write(NodeOnOci.KEY);
    metadata.breakDown();

    assertThrows(IOException.class, principal("boot-2")::get);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{", "{}", "{\"boot\": \"boot-1\", \"id\": \"a\", \"pem\": \"b\"}"})
  void logsADamagedCache(String damage) throws Exception {
    Files.writeString(file(), damage);

    var _ = principal("boot-1");

    assertLinesMatch(List.of("the cached instance token cannot be used: .*"), log);
  }

  private static SigningKey first(InstancePrincipal principal) {
    return await().atMost(PATIENCE).ignoreExceptions().until(principal::get, _ -> true);
  }

  private void awaitAnotherKey(InstancePrincipal principal, SigningKey old) {
    await()
        .atMost(PATIENCE)
        .until(() -> {
          nanos.addAndGet(RenewedCredentials.CHECK_INTERVAL.toNanos());
          return !principal.get().equals(old);
        });
  }

  private Path file() {
    return state.resolve("session.json");
  }

  private InstancePrincipal principal(String boot) {
    return principal(boot, InstancePrincipal.FETCH_TIMEOUT);
  }

  private InstancePrincipal principal(String boot, Duration fetchTimeout) {
    return new InstancePrincipal(
        new OciConfig.Identity.Instance(metadata.endpoint(), oci.endpoint()),
        new SessionTokenCache(file(), boot),
        fetchTimeout,
        new HostEnvironment(nanos::get, Runnable::run, RecordedLog.into(log)));
  }
}
