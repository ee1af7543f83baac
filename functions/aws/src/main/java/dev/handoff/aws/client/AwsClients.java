package dev.handoff.aws.client;

import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.core.client.builder.SdkSyncClientBuilder;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Builds the controller's SDK clients. Their limits are short, because a hung evaluation cannot
 * fail over. The caller closes each client.
 */
public final class AwsClients {

  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(6);

  /** Every write is conditional or idempotent, so it is safe to repeat. */
  private static final int DYNAMODB_ATTEMPTS = 6;

  /** An alert that still fails stays in the outbox for the next evaluation. */
  private static final int SNS_ATTEMPTS = 3;

  private final AwsSettings settings;
  private final AwsCredentialsProvider credentials;
  private final @Nullable SdkHttpClient transport;

  public AwsClients(AwsSettings settings, AwsCredentialsProvider credentials) {
    this(settings, credentials, null);
  }

  /**
   * Prepares clients with another transport.
   *
   * @param transport null for the network
   */
  public AwsClients(
      AwsSettings settings, AwsCredentialsProvider credentials, @Nullable SdkHttpClient transport) {
    this.settings = settings;
    this.credentials = credentials;
    this.transport = transport;
  }

  public DynamoDbClient dynamoDb() {
    return configureClient(
            DynamoDbClient.builder(),
            CallLimits.retrying(DYNAMODB_ATTEMPTS, ATTEMPT_TIMEOUT, CALL_TIMEOUT),
            settings.endpoints().dynamoDb())
        .build();
  }

  /** Returns a client that makes one attempt, because the next evaluation repeats the call. */
  public AutoScalingClient autoScaling() {
    return configureClient(
            AutoScalingClient.builder(),
            CallLimits.singleAttempt(ATTEMPT_TIMEOUT),
            settings.endpoints().autoScaling())
        .build();
  }

  public SnsClient sns() {
    return configureClient(
            SnsClient.builder(),
            CallLimits.retrying(SNS_ATTEMPTS, ATTEMPT_TIMEOUT, CALL_TIMEOUT),
            settings.endpoints().sns())
        .build();
  }

  /**
   * Returns a client that never retries. A retry inside the SDK could not check that its evaluation
   * is still the newest, and might undo the move of a newer one.
   *
   * @param attemptTimeout limit for one call, including the connect
   */
  public Ec2Client ec2(Duration attemptTimeout) {
    return configureClient(
            Ec2Client.builder(),
            CallLimits.singleAttempt(attemptTimeout),
            settings.endpoints().ec2())
        .build();
  }

  private <B extends AwsClientBuilder<B, ?> & SdkSyncClientBuilder<B, ?>> B configureClient(
      B builder, CallLimits limits, @Nullable URI endpoint) {
    B configured = limits.configure(builder, settings.region(), endpoint, credentials);
    SdkHttpClient customTransport = transport;
    return customTransport == null
        ? configured
        : configured.httpClientBuilder(_ -> customTransport);
  }
}
