package dev.handoff.aws.client;

import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;

/**
 * The controller's AWS settings.
 *
 * @param account the 12-digit ID of the account that owns the nodes
 * @param tables the name prefix of the two DynamoDB tables
 * @param endpoints the URLs that override the default service endpoints
 */
public record AwsSettings(Region region, String account, String tables, Endpoints endpoints) {

  private static final String ACCOUNT_VARIABLE = "HANDOFF_ACCOUNT";
  private static final String TABLES_VARIABLE = "HANDOFF_TABLES";

  /**
   * The URLs that override the endpoints of AWS services. A null URL selects the service's default
   * endpoint.
   */
  public record Endpoints(
      @Nullable URI dynamoDb,
      @Nullable URI ec2,
      @Nullable URI sns,
      @Nullable URI autoScaling,
      @Nullable URI lambda) {

    public static final Endpoints DEFAULTS = new Endpoints(null, null, null, null, null);
  }

  /**
   * Reads the settings from the function's environment variables: {@code AWS_REGION}, {@code
   * HANDOFF_ACCOUNT}, {@code HANDOFF_TABLES} (by default {@code handoff}). Endpoints can be
   * overridden with the SDK's standard variables {@code AWS_ENDPOINT_URL} and {@code
   * AWS_ENDPOINT_URL_DYNAMODB}, {@code …_EC2}, {@code …_SNS}, {@code …_AUTO_SCALING}, {@code
   * …_LAMBDA}.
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
            readEndpointOverride(environment, "AUTO_SCALING"),
            readEndpointOverride(environment, "LAMBDA")));
  }

  /**
   * Returns the ARN of an EC2 instance in this account. The ARN is the node's key in the nodes
   * table.
   */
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
