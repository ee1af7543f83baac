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
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Builds the controller's AWS SDK clients. Their timeouts are short, because an evaluation that
 * hangs in a call cannot perform a failover. The caller must close each client.
 */
public final class AwsClients {

  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(6);

  /**
   * The maximum number of attempts of a DynamoDB call. Retries are safe, because every write is
   * conditional or idempotent.
   */
  private static final int DYNAMODB_ATTEMPTS = 6;

  /**
   * The maximum number of attempts to publish an alert. If all attempts fail, the alert stays in
   * the outbox, and the next evaluation tries again.
   */
  private static final int SNS_ATTEMPTS = 3;

  private final AwsSettings settings;
  private final AwsCredentialsProvider credentials;
  private final @Nullable SdkHttpClient transport;

  public AwsClients(AwsSettings settings, AwsCredentialsProvider credentials) {
    this(settings, credentials, null);
  }

  /**
   * Creates a factory whose clients send their requests through the given HTTP client.
   *
   * @param transport the HTTP client to use, or null to use the default client and the real network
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

  /**
   * Returns an Auto Scaling client that never retries, because the next evaluation repeats a failed
   * call.
   */
  public AutoScalingClient autoScaling() {
    return configureClient(
            AutoScalingClient.builder(),
            CallLimits.singleAttempt(ATTEMPT_TIMEOUT),
            settings.endpoints().autoScaling())
        .build();
  }

  /** Returns a Lambda client that never retries, because only the scheduled checks use it. */
  public LambdaClient lambda() {
    return configureClient(
            LambdaClient.builder(),
            CallLimits.singleAttempt(CALL_TIMEOUT),
            settings.endpoints().lambda())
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
   * Returns an EC2 client that never retries. A retry inside the SDK could not check that its
   * evaluation is still the newest, so it might undo an address move made by a newer evaluation.
   *
   * @param attemptTimeout the timeout of one call, including the time to connect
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
