package dev.handoff.aws.client;

import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Builds SDK clients with the JDK's HTTP client and a timeout on every attempt and call. A hung
 * evaluation cannot fail over.
 */
public final class AwsClients {

  private static final Duration CONNECT = Duration.ofSeconds(1);
  private static final Duration ATTEMPT = Duration.ofSeconds(2);
  private static final Duration CALL = Duration.ofSeconds(6);

  private final AwsSettings settings;
  private final AwsCredentialsProvider credentials;

  public AwsClients(AwsSettings settings, AwsCredentialsProvider credentials) {
    this.settings = settings;
    this.credentials = credentials;
  }

  /** Returns an HTTP client with {@code attempt} as its socket timeout. */
  public static SdkHttpClient http(Duration attempt) {
    return UrlConnectionHttpClient.builder()
        .connectionTimeout(CONNECT)
        .socketTimeout(attempt)
        .build();
  }

  public DynamoDbClient dynamoDb() {
    return configured(DynamoDbClient.builder(), settings.endpoints().dynamoDb()).build();
  }

  public SnsClient sns() {
    return configured(SnsClient.builder(), settings.endpoints().sns()).build();
  }

  private <B extends AwsClientBuilder<B, ?> & AwsSyncClientBuilder<B, ?>> B configured(
      B builder, @Nullable URI endpoint) {
    builder
        .region(settings.region())
        .credentialsProvider(credentials)
        .httpClient(http(ATTEMPT))
        .overrideConfiguration(o -> o.apiCallAttemptTimeout(ATTEMPT).apiCallTimeout(CALL));
    return endpoint == null ? builder : builder.endpointOverride(endpoint);
  }
}
