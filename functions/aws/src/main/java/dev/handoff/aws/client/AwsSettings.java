package dev.handoff.aws.client;

import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;

/**
 * The controller's AWS settings.
 *
 * @param account the 12-digit account that owns the nodes
 * @param tables name prefix of both tables
 * @param endpoints endpoint overrides
 */
public record AwsSettings(Region region, String account, String tables, Endpoints endpoints) {

  private static final String ACCOUNT_VARIABLE = "HANDOFF_ACCOUNT";
  private static final String TABLES_VARIABLE = "HANDOFF_TABLES";

  /** Endpoint overrides; null selects the AWS default. */
  public record Endpoints(
      @Nullable URI dynamoDb, @Nullable URI ec2, @Nullable URI sns, @Nullable URI autoScaling) {

    public static final Endpoints DEFAULTS = new Endpoints(null, null, null, null);
  }

  /**
   * Reads the environment of a function: {@code AWS_REGION}, {@code HANDOFF_ACCOUNT}, {@code
   * HANDOFF_TABLES} (by default {@code handoff}), and for other endpoints the SDK's own {@code
   * AWS_ENDPOINT_URL} and {@code AWS_ENDPOINT_URL_DYNAMODB}, {@code …_EC2}, {@code …_SNS}, {@code
   * …_AUTO_SCALING}.
   *
   * @throws IllegalArgumentException if a variable is missing or invalid
   */
  public static AwsSettings of(Map<String, String> environment) {
    String account = requireVariable(environment, ACCOUNT_VARIABLE);
    if (!account.matches("[0-9]{12}")) {
      throw new IllegalArgumentException(
          ACCOUNT_VARIABLE + " is '" + account + "'; it must be the account's 12 digits");
    }
    return new AwsSettings(
        Region.of(requireVariable(environment, "AWS_REGION")),
        account,
        environment.getOrDefault(TABLES_VARIABLE, "handoff"),
        new Endpoints(
            readEndpointOverride(environment, "DYNAMODB"),
            readEndpointOverride(environment, "EC2"),
            readEndpointOverride(environment, "SNS"),
            readEndpointOverride(environment, "AUTO_SCALING")));
  }

  /** Returns the ARN of an instance in this account, which is its node's key. */
  public String instanceArn(String instance) {
    String partition = PartitionMetadata.of(region).id();
    return "arn:" + partition + ":ec2:" + region.id() + ":" + account + ":instance/" + instance;
  }

  private static @Nullable URI readEndpointOverride(
      Map<String, String> environment, String service) {
    String url =
        environment.getOrDefault(
            "AWS_ENDPOINT_URL_" + service, environment.getOrDefault("AWS_ENDPOINT_URL", ""));
    return url.isEmpty() ? null : URI.create(url);
  }

  private static String requireVariable(Map<String, String> environment, String name) {
    String value = environment.getOrDefault(name, "");
    if (value.isEmpty()) {
      throw new IllegalArgumentException(
          "the environment variable " + name + " is missing; set it on the function");
    }
    return value;
  }
}
