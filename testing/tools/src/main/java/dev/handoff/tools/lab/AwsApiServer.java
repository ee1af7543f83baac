package dev.handoff.tools.lab;

import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.client.AwsSettings.Endpoints;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.Lab;
import dev.handoff.lab.LabListener;
import dev.handoff.lab.command.ExternalCloud;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.regions.Region;

/**
 * The AWS API server, region and account of the lab.
 *
 * @param endpoint of EC2 and SNS
 * @param account twelve digits
 */
public record AwsApiServer(URI endpoint, Region region, String account) implements ExternalCloud {

  /** Test servers require a key but accept any. DynamoDB Local needs letters and digits. */
  static final String ACCESS_KEY = "test";

  static final String SECRET_KEY = "test";

  private static final String ACCOUNT = "123456789012";
  private static final Region REGION = Region.US_EAST_1;
  private static final int ARN_PARTS = 6;

  /**
   * Takes the region and account from the spec's topic. Without a topic, the region comes from the
   * environment.
   *
   * @throws IllegalArgumentException if the endpoint is not a URL, or is real AWS, where creating
   *     and breaking machines costs money
   */
  public static AwsApiServer of(
      String endpoint, ClusterSpec spec, Map<String, String> environment) {
    URI uri = check(endpoint);
    String[] topic = parts(spec.topic());
    String named =
        environment.getOrDefault(
            "AWS_REGION", environment.getOrDefault("AWS_DEFAULT_REGION", REGION.id()));
    return topic.length == ARN_PARTS
        ? new AwsApiServer(uri, Region.of(topic[3]), topic[4])
        : new AwsApiServer(uri, Region.of(named), ACCOUNT);
  }

  /**
   * Checks that a URL points to a local server.
   *
   * @throws IllegalArgumentException if it is invalid or points to AWS
   */
  private static URI check(String endpoint) {
    URI uri = URI.create(endpoint);
    String host = uri.getHost();
    if (host == null || !("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
      throw new IllegalArgumentException("'" + endpoint + "' is not a server URL");
    }
    if (host.endsWith("amazonaws.com") || host.endsWith("amazonaws.com.cn")) {
      throw new IllegalArgumentException(
          host + " is AWS itself; the lab runs only on a local API server (moto, LocalStack)");
    }
    return uri;
  }

  @Override
  public Lab.CloudFactory factory(LabListener listener) {
    return (alerts, urgent, machines) ->
        new AwsCloud(this, new AwsCloud.Listeners(alerts, urgent, listener::onError, machines));
  }

  AwsSettings settings(String tables, URI dynamoDb) {
    return new AwsSettings(
        region, account, tables, new Endpoints(dynamoDb, endpoint, endpoint, endpoint, endpoint));
  }

  /** Returns the spec's topic name, or a default for the cluster. */
  static String topicName(ClusterSpec spec) {
    String[] topic = parts(spec.topic());
    return topic.length == ARN_PARTS ? topic[5] : "handoff-" + spec.cluster();
  }

  private static String[] parts(@Nullable String arn) {
    return arn == null ? new String[0] : arn.split(":", -1);
  }
}
