package dev.handoff.aws.client;

import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Builds the controller's SDK clients. Their limits are short, because a hung evaluation cannot
 * fail over. The caller closes each client.
 */
public final class AwsClients {

  private static final Duration ATTEMPT = Duration.ofSeconds(2);
  private static final Duration CALL = Duration.ofSeconds(6);

  /** Every write is conditional or idempotent, so it is safe to repeat. */
  private static final int DYNAMODB_ATTEMPTS = 6;

  /** An alert that still fails stays in the outbox for the next evaluation. */
  private static final int SNS_ATTEMPTS = 3;

  private final AwsSettings settings;
  private final AwsCredentialsProvider credentials;

  public AwsClients(AwsSettings settings, AwsCredentialsProvider credentials) {
    this.settings = settings;
    this.credentials = credentials;
  }

  public DynamoDbClient dynamoDb() {
    return CallLimits.retrying(DYNAMODB_ATTEMPTS, ATTEMPT, CALL)
        .configure(
            DynamoDbClient.builder(),
            settings.region(),
            settings.endpoints().dynamoDb(),
            credentials)
        .build();
  }

  public SnsClient sns() {
    return CallLimits.retrying(SNS_ATTEMPTS, ATTEMPT, CALL)
        .configure(SnsClient.builder(), settings.region(), settings.endpoints().sns(), credentials)
        .build();
  }

  /**
   * Returns a client that never retries. A retry inside the SDK could not check that its evaluation
   * is still the newest, and might undo the move of a newer one.
   *
   * @param attempt limit for one call, including the connect
   */
  public Ec2Client ec2(Duration attempt) {
    return CallLimits.once(attempt)
        .configure(Ec2Client.builder(), settings.region(), settings.endpoints().ec2(), credentials)
        .build();
  }
}
