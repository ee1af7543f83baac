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
 * Provides credentials from the instance's own identity. Oracle's SDK exchanges the instance's
 * certificate for a token and a session key. {@link RenewedCredentials} does that in the
 * background, so that it does not delay heartbeats. The token is cached across restarts of the
 * beacon.
 */
final class InstancePrincipal implements OciCredentials {

  /** How long before its expiry a token is renewed. */
  static final Duration RENEWAL_MARGIN = Duration.ofMinutes(5);

  /**
   * The timeout for fetching a token. It is long enough for a slow machine to generate a key pair,
   * and short enough for several attempts within {@link #RENEWAL_MARGIN}.
   */
  static final Duration FETCH_TIMEOUT = Duration.ofMinutes(1);

  /**
   * A renewal margin that exceeds any token's lifetime, which forces the SDK to renew the token.
   */
  private static final Duration FORCE_RENEWAL_MARGIN = Duration.ofDays(365);

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);
  private static final int NOT_AUTHENTICATED = 401;

  /**
   * The logger of the SDK's HTTP client, which is silenced because it would warn that the beacon's
   * Java runtime has no imaging classes. This reference keeps the logger and its level from being
   * garbage collected.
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

  /**
   * Whether the SDK has generated a key pair but failed to get a token for it. The next attempt
   * reuses that pair, because generating one costs a second of CPU.
   */
  private volatile boolean hasUnusedKeyPair;

  /**
   * Creates the principal without sending any request.
   *
   * @param cache saves the token across restarts of the beacon, or null to save nothing
   * @param fetchTimeout the time after which a renewal is abandoned, to be retried later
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

  /**
   * Marks a key as rejected, so that the next fetch replaces its token, which may have been
   * revoked. Returns whether a new key is available.
   */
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
   * Throws if the metadata service is not reachable, as can happen at boot. Without this check the
   * SDK would sleep for 30 s, and the node would send no heartbeat for that long.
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
   * Returns advice to synchronize the machine's clock if it is far off the identity service's
   * clock, and otherwise an empty string. The SDK always dates token requests by the machine's
   * clock, and the service's rejection does not mention clock skew.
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
