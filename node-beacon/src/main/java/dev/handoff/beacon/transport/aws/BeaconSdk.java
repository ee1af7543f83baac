package dev.handoff.beacon.transport.aws;

import dev.handoff.beacon.config.BeaconConfig.Credentials;
import dev.handoff.beacon.config.BeaconConfig.TransportConfig;
import dev.handoff.beacon.transport.RenewedCredentials;
import dev.handoff.beacon.transport.StoreHttp;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.slf4j.Logger;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.endpoints.AccountIdEndpointMode;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;

/** Builds the beacon's DynamoDB client. Its retries and timeouts are set here, not by defaults. */
final class BeaconSdk {

  /** Longer than the two tries of {@link StoreHttp}, so it ends only an answer that trickles in. */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(7);

  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  /** The SDK makes three requests to the metadata service, and waits a second for each. */
  private static final Duration CREDENTIALS_TIMEOUT = Duration.ofSeconds(20);

  private static final String PROFILE_NAME = "default";

  /**
   * Replaces root's {@code ~/.aws/config}, which belongs to the machine's administrator. It also
   * forbids version 1 of the metadata service.
   */
  private static final ProfileFile PROFILE =
      ProfileFile.builder()
          .type(ProfileFile.Type.CONFIGURATION)
          .content("[default]\nec2_metadata_v1_disabled = true\n")
          .build();

  private BeaconSdk() {}

  /**
   * Builds the client without sending any request.
   *
   * @param log receives problems with the renewal of credentials
   */
  static DynamoDbClient createDynamoDbClient(TransportConfig.DynamoDb config, Logger log) {
    DynamoDbClientBuilder builder =
        DynamoDbClient.builder()
            .region(Region.of(config.region()))
            .credentialsProvider(createCredentialsProvider(config.credentials(), log))
            .httpClient(new SdkOverStoreHttp(new StoreHttp(config.paths())))
            // Keeps the name dynamodb.REGION, which a firewall may list.
            .accountIdEndpointMode(AccountIdEndpointMode.DISABLED)
            .overrideConfiguration(
                ClientOverrideConfiguration.builder()
                    .defaultProfileFile(PROFILE)
                    .defaultProfileName(PROFILE_NAME)
                    .retryStrategy(createRetryStrategy())
                    .apiCallAttemptTimeout(ATTEMPT_TIMEOUT)
                    .apiCallTimeout(CALL_TIMEOUT)
                    .scheduledExecutorService(createTimeoutScheduler())
                    .build());
    URI endpoint = config.endpoint();
    return (endpoint == null ? builder : builder.endpointOverride(endpoint)).build();
  }

  /**
   * The loop follows a failed beat with a newer one, so the SDK does not repeat the old one. The
   * exception is a wrong clock: the SDK learns DynamoDB's time from the refusal, and signs again.
   */
  private static RetryStrategy createRetryStrategy() {
    return DefaultRetryStrategy.standardStrategyBuilder()
        .useClientDefaults(false)
        .maxAttempts(2)
        .retryOnException(e -> e instanceof AwsServiceException aws && aws.isClockSkewException())
        .backoffStrategy(BackoffStrategy.retryImmediately())
        .circuitBreakerEnabled(false)
        .build();
  }

  /** One thread for the timeouts, where the SDK would start five. */
  private static ScheduledThreadPoolExecutor createTimeoutScheduler() {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("timer").factory());
    timer.setRemoveOnCancelPolicy(true);
    return timer;
  }

  private static AwsCredentialsProvider createCredentialsProvider(Credentials config, Logger log) {
    return switch (config) {
      case Credentials.Static(String key, String secret, String token) ->
          StaticCredentialsProvider.create(
              token == null
                  ? AwsBasicCredentials.create(key, secret)
                  : AwsSessionCredentials.create(key, secret, token));
      case Credentials.Instance(URI metadataUrl) -> createInstanceRoleProvider(metadataUrl, log);
    };
  }

  private static AwsCredentialsProvider createInstanceRoleProvider(URI metadataUrl, Logger log) {
    AwsCredentialsProvider roleProvider =
        InstanceProfileCredentialsProvider.builder()
            .endpoint(metadataUrl.toString())
            .profileFile(PROFILE)
            .profileName(PROFILE_NAME)
            .build();
    RenewedCredentials<AwsCredentials> renewed =
        new RenewedCredentials<>(
            () -> fetchCredentials(roleProvider, metadataUrl),
            null,
            CREDENTIALS_TIMEOUT,
            System::nanoTime,
            log);
    return () -> {
      try {
        return renewed.get();
      } catch (IOException e) {
        throw SdkClientException.create(e.getMessage());
      }
    };
  }

  private static AwsCredentials fetchCredentials(
      AwsCredentialsProvider roleProvider, URI metadataUrl) throws IOException {
    try {
      return roleProvider.resolveCredentials();
    } catch (SdkException e) {
      throw new IOException(
          "the metadata service at %s gave none (%s); check that the instance has an instance profile"
              .formatted(metadataUrl, RenewedCredentials.rootCauseMessage(e)),
          e);
    }
  }
}
