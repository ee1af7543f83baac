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
 * @param attempt limit for one attempt; half of it, at most 5 s, is allowed for the connect
 * @param call limit for all attempts of a call and the pauses between them
 */
public record CallLimits(Duration attempt, Duration call, RetryStrategy retries) {

  private static final Duration MAX_CONNECT = Duration.ofSeconds(5);

  /** The five pauses between six attempts add up to between 0.8 and 1.6 s. */
  private static final BackoffStrategy BACKOFF =
      BackoffStrategy.exponentialDelayHalfJitter(Duration.ofMillis(50), Duration.ofSeconds(1));

  /** Makes one attempt of each call. */
  public static CallLimits once(Duration attempt) {
    return new CallLimits(attempt, attempt, AwsRetryStrategy.doNotRetry());
  }

  /**
   * Retries what the SDK knows as temporary: throttling, server errors, and no answer. Only for
   * calls that are safe to repeat.
   *
   * @param attempts the maximum, including the first
   */
  public static CallLimits retrying(int attempts, Duration attempt, Duration call) {
    return new CallLimits(
        attempt,
        call,
        strategy(AwsRetryStrategy.standardRetryStrategy().toBuilder(), attempts, BACKOFF));
  }

  /**
   * Retries only throttled calls, which certainly had no effect.
   *
   * @param attempts the maximum, including the first
   */
  public static CallLimits retryingThrottled(
      int attempts, BackoffStrategy backoff, Duration attempt, Duration call) {
    StandardRetryStrategy.Builder throttled =
        StandardRetryStrategy.builder()
            .useClientDefaults(false)
            .retryOnException(
                e -> e instanceof AwsServiceException aws && aws.isThrottlingException());
    return new CallLimits(attempt, call, strategy(throttled, attempts, backoff));
  }

  private static RetryStrategy strategy(
      StandardRetryStrategy.Builder builder, int attempts, BackoffStrategy backoff) {
    // The store fails for a minute, which empties the SDK's budget of retries. With the circuit
    // breaker, the warm function would then give up at the first error of the failover that
    // follows.
    return builder
        .circuitBreakerEnabled(false)
        .maxAttempts(attempts)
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
    Duration half = attempt.dividedBy(2);
    builder
        .region(region)
        .credentialsProvider(shared)
        .overrideConfiguration(
            o -> o.apiCallAttemptTimeout(attempt).apiCallTimeout(call).retryStrategy(retries))
        .httpClientBuilder(
            UrlConnectionHttpClient.builder()
                // The SDK would use HTTP_PROXY even for https. This leaves the choice to the JDK.
                .proxyConfiguration(proxy ->
                    proxy.useSystemPropertyValues(false).useEnvironmentVariablesValues(false))
                .connectionTimeout(half.compareTo(MAX_CONNECT) < 0 ? half : MAX_CONNECT)
                // Once an answer has begun, only this timeout ends a blocked read.
                .socketTimeout(attempt));
    return endpoint == null ? builder : builder.endpointOverride(endpoint);
  }
}
