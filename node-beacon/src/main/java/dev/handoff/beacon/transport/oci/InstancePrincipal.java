package dev.handoff.beacon.transport.oci;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.ServerClock;
import dev.handoff.beacon.transport.StoreHttp;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Instance principal authentication. Uses the certificate from the metadata service to get a token
 * for a session key from the identity service, and signs calls with that key.
 *
 * <p>The token is renewed in the background {@link #RENEWAL_MARGIN} before it expires, so no beat
 * waits for it. A failed renewal is retried, and the old token is used while it is valid. The token
 * survives a beacon restart.
 */
final class InstancePrincipal implements OciCredentials {

  static final Duration RENEWAL_MARGIN = Duration.ofMinutes(5);
  static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  private static final int BITS = 2048;
  private static final Base64.Encoder BASE64 = Base64.getEncoder();

  private final Sources sources;
  private final ServerClock clock;
  private final Executor executor;
  private final Logger log;
  private final AtomicReference<@Nullable KeyPair> unused = new AtomicReference<>();
  private volatile @Nullable Session session;
  private volatile Attempt last = new Attempt(Instant.MIN, null);
  private boolean renewing;
  private boolean cacheChecked;

  /**
   * Dependencies.
   *
   * @param metadata the instance metadata service
   * @param federation the identity service, for example {@code
   *     https://auth.eu-frankfurt-1.oraclecloud.com}
   * @param pairs generates key pairs
   * @param kept persists tokens across restarts; null: no cache
   */
  record Sources(
      URI metadata,
      URI federation,
      StoreHttp http,
      Supplier<KeyPair> pairs,
      @Nullable SessionTokenCache kept) {}

  /** A token with its key and renewal time. */
  private record Session(SigningKey key, Instant renewal, Instant end) {}

  /** The latest attempt to get a token. The failure is null on success. */
  private record Attempt(Instant at, @Nullable IOException failure) {}

  /**
   * @param clock decides when a token expires; corrected by responses
   * @param host runs background renewals and logs their errors
   */
  InstancePrincipal(Sources sources, ServerClock clock, HostEnvironment host) {
    this.sources = sources;
    this.clock = clock;
    this.executor = host.background();
    this.log = host.log();
  }

  @Override
  public SigningKey get() throws IOException {
    Session known = session;
    Instant now = clock.instant();
    if (known == null || !now.isBefore(known.end)) {
      return renewedNow(known, last);
    }
    if (!now.isBefore(known.renewal) && tryBeginRenewal(now)) {
      executor.execute(this::renewInBackground);
    }
    return known.key;
  }

  /** Renews a token that may have been revoked, unless it was just issued. */
  @Override
  public synchronized boolean refused(SigningKey key) {
    Session known = session;
    if (known == null || !known.key.equals(key)) {
      return true;
    }
    if (isTooSoon(clock.instant())) {
      return false;
    }
    try {
      renew();
      return true;
    } catch (IOException e) {
      log.warn("the instance's token was refused, and there is no other: " + e.getMessage());
      return false;
    }
  }

  /** Renews one at a time. A caller that waited for a failed attempt does not retry. */
  private synchronized SigningKey renewedNow(@Nullable Session before, Attempt seen)
      throws IOException {
    Session known = session;
    if (known != null && !known.equals(before)) {
      return known.key;
    }
    Session found = known == null ? found() : null;
    if (found != null) {
      session = found;
      return found.key;
    }
    Attempt newest = last;
    if (!newest.equals(seen) && newest.failure != null) {
      throw new IOException(newest.failure.getMessage(), newest.failure);
    }
    return renew().key;
  }

  /** Returns the previous beacon's session if it is still valid, or null. */
  private @Nullable Session found() {
    SessionTokenCache kept = sources.kept;
    if (kept == null || cacheChecked) {
      return null;
    }
    cacheChecked = true;
    try {
      SessionTokenCache.Content content = kept.read();
      return content == null || !clock.instant().isBefore(content.token().expires())
          ? null
          : session(content.token(), content.key());
    } catch (IOException e) {
      log.warn("the cached instance token cannot be used: " + e.getMessage());
      return null;
    }
  }

  private void keep(SecurityToken token, PrivateKey key) {
    if (sources.kept != null) {
      try {
        sources.kept.write(new SessionTokenCache.Content(token, key));
      } catch (IOException e) {
        log.warn("the instance's token cannot be kept for the next start: " + e);
      }
    }
  }

  private synchronized boolean tryBeginRenewal(Instant now) {
    if (renewing || isTooSoon(now)) {
      return false;
    }
    renewing = true;
    return true;
  }

  private boolean isTooSoon(Instant now) {
    return now.isBefore(last.at.plus(RETRY_INTERVAL));
  }

  private void renewInBackground() {
    try {
      renew();
    } catch (IOException e) {
      log.warn("the instance's token is not renewed yet: " + e.getMessage());
    } finally {
      ended();
    }
  }

  private synchronized void ended() {
    renewing = false;
  }

  private Session renew() throws IOException {
    KeyPair given = unused.getAndSet(null);
    KeyPair keys = given == null ? sources.pairs.get() : given;
    try {
      SecurityToken token = token(keys);
      Session fresh = session(token, keys.getPrivate());
      session = fresh;
      last = new Attempt(clock.instant(), null);
      keep(token, keys.getPrivate());
      return fresh;
    } catch (IOException e) {
      unused.set(keys); // Generating a key pair costs a second of CPU.
      last = new Attempt(clock.instant(), e);
      throw e;
    }
  }

  private SecurityToken token(KeyPair keys) throws IOException {
    InstanceCertificate certificate = InstanceCertificate.of(sources.metadata);
    OciRequest request =
        OciRequest.post(
            URI.create(sources.federation + "/v1/x509"), requestBody(certificate, keys));
    OciCall call = new OciCall(sources.http, OciCredentials.fixed(certificate.key()), clock);
    Response answer = call.send(request);
    if (!answer.isOk()) {
      throw new IOException(
          "the identity service gave no token: " + request.url() + ": " + OciCall.refusal(answer));
    }
    return SecurityToken.of(answer.body());
  }

  private Session session(SecurityToken token, PrivateKey key) {
    Instant now = clock.instant();
    Duration lifetime = Duration.between(now, token.expires());
    Duration half = lifetime.dividedBy(2);
    Duration early = RENEWAL_MARGIN.compareTo(half) < 0 ? RENEWAL_MARGIN : half;
    return new Session(
        new SigningKey("ST$" + token.text(), key), token.expires().minus(early), token.expires());
  }

  private static String requestBody(InstanceCertificate certificate, KeyPair keys) {
    JsonArray intermediates = new JsonArray();
    intermediates.add(certificate.intermediate());
    JsonObject requestBody = new JsonObject();
    requestBody.addProperty("certificate", certificate.certificate());
    requestBody.addProperty("publicKey", BASE64.encodeToString(keys.getPublic().getEncoded()));
    requestBody.add("intermediateCertificates", intermediates);
    requestBody.addProperty("purpose", "DEFAULT");
    requestBody.addProperty("fingerprintAlgorithm", "SHA256");
    return requestBody.toString();
  }

  /** Generates a key pair for the identity service. */
  static KeyPair pair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(BITS);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("RSA is not available", e);
    }
  }
}
