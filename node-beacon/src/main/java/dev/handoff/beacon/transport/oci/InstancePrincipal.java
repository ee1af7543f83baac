package dev.handoff.beacon.transport.oci;

import com.oracle.bmc.auth.InstancePrincipalsAuthenticationDetailsProvider;
import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.util.CircuitBreakerUtils;
import dev.handoff.beacon.config.OciConfig;
import dev.handoff.beacon.transport.HttpCall;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.RenewedCredentials;
import dev.handoff.beacon.transport.ServerClock;
import dev.handoff.beacon.transport.StoreLookups;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The instance's own identity. Oracle's SDK exchanges the instance's certificate for a token and a
 * session key; {@link RenewedCredentials} keeps that off the path of beats. The token survives a
 * restart of the beacon.
 */
final class InstancePrincipal implements OciCredentials {

  /** How long before its end a token is renewed. */
  static final Duration RENEWAL_MARGIN = Duration.ofMinutes(5);

  /** Leaves a slow machine time for a key pair, and the margin time for several attempts. */
  static final Duration FETCH_TIMEOUT = Duration.ofMinutes(1);

  /** A margin longer than any token lasts, so that the SDK renews the token. */
  private static final Duration FORCE_RENEWAL_MARGIN = Duration.ofDays(365);

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);
  private static final int NOT_AUTHENTICATED = 401;

  /**
   * The SDK's HTTP client would warn that the beacon's runtime has no classes for images. The field
   * keeps the logger, and with it its level, from being collected.
   */
  private static final java.util.logging.Logger JERSEY_LOGGER =
      java.util.logging.Logger.getLogger("org.glassfish.jersey.message.internal.MessagingBinders");

  static {
    JERSEY_LOGGER.setLevel(Level.SEVERE);
  }

  private final OciConfig.Identity.Instance config;
  private final @Nullable SessionTokenCache cache;
  private final Logger log;
  private final RenewedCredentials<SigningKey> keys;

  private volatile @Nullable InstancePrincipalsAuthenticationDetailsProvider sdkProvider;
  private volatile @Nullable SigningKey lastFetchedKey;
  private volatile @Nullable SigningKey rejectedKey;

  /** Whether the SDK has a key pair for which it got no token. A new one costs a second of CPU. */
  private volatile boolean hasUnusedKeyPair;

  /**
   * Creates the principal without sending any request.
   *
   * @param cache keeps the token for the next beacon; null: none
   * @param fetchTimeout after this time a renewal is given up, and later tried again
   */
  InstancePrincipal(
      OciConfig.Identity.Instance config,
      @Nullable SessionTokenCache cache,
      Duration fetchTimeout,
      HostEnvironment host) {
    this.config = config;
    this.cache = cache;
    this.log = host.log();
    this.keys =
        new RenewedCredentials<>(
            this::fetchSigningKey, readCachedKey(), fetchTimeout, host.nanoClock(), log);
  }

  @Override
  public SigningKey get() throws IOException {
    return keys.get();
  }

  /** Has the next fetch replace a token that may have been revoked. */
  @Override
  public boolean replaceRejectedKey(SigningKey key) throws IOException {
    rejectedKey = key;
    return !keys.awaitFetch().equals(key);
  }

  private SigningKey fetchSigningKey() throws IOException {
    SigningKey previousKey = lastFetchedKey;
    try {
      InstancePrincipalsAuthenticationDetailsProvider provider = getOrCreateSdkProvider();
      Duration margin =
          previousKey != null && previousKey.equals(rejectedKey)
              ? FORCE_RENEWAL_MARGIN
              : RENEWAL_MARGIN;
      boolean needsNewKeyPair = !hasUnusedKeyPair;
      hasUnusedKeyPair = true;
      String id = "ST$" + provider.refreshIfExpiringWithin(margin, needsNewKeyPair);
      hasUnusedKeyPair = false;
      if (previousKey != null && previousKey.id().equals(id)) {
        return previousKey;
      }
      try (InputStream pem = provider.getPrivateKey()) {
        return cacheKey(new SigningKey(id, new String(pem.readAllBytes(), StandardCharsets.UTF_8)));
      }
    } catch (BmcException e) {
      throw new IOException(config.federation() + " gave no token: " + describeFailure(e), e);
    } catch (RuntimeException e) {
      throw new IOException(
          "Oracle's SDK got no token: " + RenewedCredentials.rootCauseMessage(e), e);
    }
  }

  private InstancePrincipalsAuthenticationDetailsProvider getOrCreateSdkProvider()
      throws IOException {
    InstancePrincipalsAuthenticationDetailsProvider provider = sdkProvider;
    if (provider == null) {
      requireMetadataService();
      StoreLookups.registerHostWithCloudFallback(config.federation().getHost());
      provider =
          InstancePrincipalsAuthenticationDetailsProvider.builder()
              .metadataBaseUrl(config.metadata() + "/opc/v2/")
              .federationEndpoint(config.federation().toString())
              .detectEndpointRetries(0)
              .timeoutForEachRetry(Math.toIntExact(TIMEOUT.toMillis()))
              .circuitBreakerConfigurator(CircuitBreakerUtils.getNoCircuitBreakerConfiguration())
              .build();
      sdkProvider = provider;
    }
    return provider;
  }

  /**
   * At boot the beacon may start before the metadata service can be reached. The SDK would then
   * sleep for 30 s, and the node would send no beat for that long.
   */
  private void requireMetadataService() throws IOException {
    URI url = URI.create(config.metadata() + "/opc/v2/identity/cert.pem");
    Map<String, List<String>> headers = Map.of("Authorization", List.of("Bearer Oracle"));
    Response response;
    try {
      response = HttpCall.send("GET", url, headers, "", TIMEOUT);
    } catch (IOException e) {
      throw new IOException("the metadata service at " + url + " does not answer: " + e, e);
    }
    if (!response.isOk()) {
      throw new IOException("the metadata service at " + url + " answered " + response.status());
    }
  }

  private String describeFailure(BmcException failure) {
    if (failure.getStatusCode() < 0) {
      return RenewedCredentials.rootCauseMessage(failure);
    }
    return failure.getStatusCode()
        + (" " + failure.getServiceCode() + ": " + failure.getUnmodifiedMessage())
        + (failure.getStatusCode() == NOT_AUTHENTICATED ? describeClockSkew() : "");
  }

  /**
   * The SDK dates its request for a token by the machine's clock, and offers no way to correct it.
   * The refusal does not name that cause, so this compares the clock with the service's.
   */
  private String describeClockSkew() {
    ServerClock serviceClock = new ServerClock(InstantSource.system());
    try {
      serviceClock.adjust(
          HttpCall.send("GET", config.federation(), Map.of(), "", TIMEOUT).header("date"));
    } catch (IOException _) {
      return "";
    }
    Duration skew = Duration.between(Instant.now(), serviceClock.instant()).abs();
    return skew.compareTo(MAX_CLOCK_SKEW) < 0
        ? ""
        : "; this machine's clock is %d s off: synchronize it".formatted(skew.toSeconds());
  }

  private @Nullable SigningKey readCachedKey() {
    try {
      return cache == null ? null : cache.read();
    } catch (IOException e) {
      log.warn("the cached instance token cannot be used: {}", e.getMessage());
      return null;
    }
  }

  private SigningKey cacheKey(SigningKey key) {
    lastFetchedKey = key;
    try {
      if (cache != null) {
        cache.write(key);
      }
    } catch (IOException e) {
      log.warn("the instance's token cannot be kept for the next start", e);
    }
    return key;
  }
}
