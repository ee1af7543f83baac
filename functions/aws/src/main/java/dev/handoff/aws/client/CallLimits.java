package dev.handoff.aws.client;

import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.client.builder.SdkSyncClientBuilder;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.StandardRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;

/**
 * The timeouts and the retry strategy of an SDK client. They are set explicitly on every client,
 * because the SDK's defaults have no overall call timeout, change between versions, and depend on
 * {@code AWS_MAX_ATTEMPTS}.
 *
 * @param attemptTimeout the timeout of one attempt. The connect timeout is half of this value, but
 *     at most 5 s
 * @param callTimeout the timeout of a whole call, including all attempts and the pauses between
 *     them
 */
public record CallLimits(Duration attemptTimeout, Duration callTimeout, RetryStrategy retries) {

  private static final Duration MAX_CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The backoff between retries. With six attempts, the five pauses add up to between 0.8 and 1.6
   * s.
   */
  private static final BackoffStrategy BACKOFF =
      BackoffStrategy.exponentialDelayHalfJitter(Duration.ofMillis(50), Duration.ofSeconds(1));

  /** Returns limits that allow a single attempt for each call, without retries. */
  public static CallLimits singleAttempt(Duration attemptTimeout) {
    return new CallLimits(attemptTimeout, attemptTimeout, AwsRetryStrategy.doNotRetry());
  }

  /**
   * Returns limits that retry the errors that the SDK considers temporary: throttling, server
   * errors and missing responses. Use them only for calls that are safe to repeat.
   *
   * @param maxAttempts the maximum number of attempts, including the first
   */
  public static CallLimits retrying(
      int maxAttempts, Duration attemptTimeout, Duration callTimeout) {
    return new CallLimits(
        attemptTimeout,
        callTimeout,
        buildRetryStrategy(
            AwsRetryStrategy.standardRetryStrategy().toBuilder(), maxAttempts, BACKOFF));
  }

  /**
   * Returns limits that retry only throttled calls, because a throttled call certainly had no
   * effect.
   *
   * @param maxAttempts the maximum number of attempts, including the first
   */
  public static CallLimits retryingThrottled(
      int maxAttempts, BackoffStrategy backoff, Duration attemptTimeout, Duration callTimeout) {
    StandardRetryStrategy.Builder throttled =
        StandardRetryStrategy.builder()
            .useClientDefaults(false)
            .retryOnException(
                e -> e instanceof AwsServiceException aws && aws.isThrottlingException());
    return new CallLimits(
        attemptTimeout, callTimeout, buildRetryStrategy(throttled, maxAttempts, backoff));
  }

  private static RetryStrategy buildRetryStrategy(
      StandardRetryStrategy.Builder builder, int maxAttempts, BackoffStrategy backoff) {
    // Disable the SDK's circuit breaker, because it stops retrying after many failed calls.
    // Otherwise, after a one-minute outage of the state store, the next failover would give up at
    // its first error.
    return builder
        .circuitBreakerEnabled(false)
        .maxAttempts(maxAttempts)
        .backoffStrategy(backoff)
        .throttlingBackoffStrategy(backoff)
        .build();
  }

  /**
   * Configures a client builder with these limits and the JDK's HTTP client. Closing the resulting
   * client does not close the credentials provider.
   *
   * @param endpoint the endpoint override, or null to use the service's default endpoint in the
   *     region
   */
  public <B extends AwsClientBuilder<B, ?> & SdkSyncClientBuilder<B, ?>> B configure(
      B builder, Region region, @Nullable URI endpoint, AwsCredentialsProvider credentials) {
    // Give the client a wrapper that cannot be closed. Otherwise, closing this client would also
    // close the credentials provider, which other clients share.
    @SuppressWarnings("UnnecessaryMethodReference")
    AwsCredentialsProvider shared = credentials::resolveCredentials;
    Duration halfTimeout = attemptTimeout.dividedBy(2);
    builder
        .region(region)
        .credentialsProvider(shared)
        .overrideConfiguration(o ->
            o.apiCallAttemptTimeout(attemptTimeout)
                .apiCallTimeout(callTimeout)
                .retryStrategy(retries))
        .httpClientBuilder(
            UrlConnectionHttpClient.builder()
                // Turn off the SDK's proxy detection and let the JDK choose the proxy, because the
                // SDK would use HTTP_PROXY even for https URLs.
                .proxyConfiguration(proxy ->
                    proxy.useSystemPropertyValues(false).useEnvironmentVariablesValues(false))
                .connectionTimeout(
                    halfTimeout.compareTo(MAX_CONNECT_TIMEOUT) < 0
                        ? halfTimeout
                        : MAX_CONNECT_TIMEOUT)
                // Set a socket timeout too, because the SDK's other timeouts do not interrupt a
                // response that stalls halfway.
                .socketTimeout(attemptTimeout));
    return endpoint == null ? builder : builder.endpointOverride(endpoint);
  }
}
