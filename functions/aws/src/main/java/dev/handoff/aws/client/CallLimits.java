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
 * The timeouts and retries of an SDK client. Every client gets them in code, because the SDK's
 * defaults have no limit for a call, change between versions, and follow {@code AWS_MAX_ATTEMPTS}.
 *
 * @param attemptTimeout limit for one attempt; half of it, at most 5 s, is allowed for the connect
 * @param callTimeout limit for all attempts of a call and the pauses between them
 */
public record CallLimits(Duration attemptTimeout, Duration callTimeout, RetryStrategy retries) {

  private static final Duration MAX_CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** The five pauses between six attempts add up to between 0.8 and 1.6 s. */
  private static final BackoffStrategy BACKOFF =
      BackoffStrategy.exponentialDelayHalfJitter(Duration.ofMillis(50), Duration.ofSeconds(1));

  /** Makes one attempt of each call. */
  public static CallLimits singleAttempt(Duration attemptTimeout) {
    return new CallLimits(attemptTimeout, attemptTimeout, AwsRetryStrategy.doNotRetry());
  }

  /**
   * Retries what the SDK knows as temporary: throttling, server errors, and no answer. Only for
   * calls that are safe to repeat.
   *
   * @param maxAttempts the maximum, including the first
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
   * Retries only throttled calls, which certainly had no effect.
   *
   * @param maxAttempts the maximum, including the first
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
    // The store fails for a minute, which empties the SDK's budget of retries. With the circuit
    // breaker, the warm function would then give up at the first error of the failover that
    // follows.
    return builder
        .circuitBreakerEnabled(false)
        .maxAttempts(maxAttempts)
        .backoffStrategy(backoff)
        .throttlingBackoffStrategy(backoff)
        .build();
  }

  /**
   * Configures a client with these limits and the JDK's HTTP. Closing the client leaves the
   * credentials open.
   *
   * @param endpoint null for the service's endpoint in the region
   */
  public <B extends AwsClientBuilder<B, ?> & SdkSyncClientBuilder<B, ?>> B configure(
      B builder, Region region, @Nullable URI endpoint, AwsCredentialsProvider credentials) {
    // A client closes its provider, so it gets a wrapper of the shared one.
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
                // The SDK would use HTTP_PROXY even for https. This leaves the choice to the JDK.
                .proxyConfiguration(proxy ->
                    proxy.useSystemPropertyValues(false).useEnvironmentVariablesValues(false))
                .connectionTimeout(
                    halfTimeout.compareTo(MAX_CONNECT_TIMEOUT) < 0
                        ? halfTimeout
                        : MAX_CONNECT_TIMEOUT)
                // Once an answer has begun, only this timeout ends a blocked read.
                .socketTimeout(attemptTimeout));
    return endpoint == null ? builder : builder.endpointOverride(endpoint);
  }
}
