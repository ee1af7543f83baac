package dev.handoff.tools.acceptance.aws;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.ec2.Ec2Query;
import dev.handoff.aws.ec2.Reply;
import dev.handoff.aws.ec2.Xml;
import dev.handoff.console.installation.AwsAccess;
import dev.handoff.controller.port.Time;
import dev.handoff.events.json.Json;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.aws.SignedCalls.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;

/** The AWS calls that only an acceptance run makes. */
final class AwsApi implements AutoCloseable {

  private static final Duration EC2_TIMEOUT = Duration.ofSeconds(30);

  /** CloudTrail permits two lookups a second, for the whole account. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private static final int ATTEMPTS = 6;

  private final AwsAccess access;
  private final Region region;
  private final SignedCalls calls;
  private final Ec2Query ec2;
  private final Time time;

  AwsApi(AwsAccess access, Region region, String account, Time time) {
    this.access = access;
    this.time = time;
    this.region = region;
    this.calls = new SignedCalls(region, access.credentials());
    Map<String, String> variables = new HashMap<>(access.environment());
    variables.put("AWS_REGION", region.id());
    variables.put("HANDOFF_ACCOUNT", account);
    this.ec2 = new Ec2Query(AwsSettings.of(variables), access.credentials(), EC2_TIMEOUT);
  }

  /** Services with a JSON API on one URL, with their signing names. */
  enum Service {
    SQS("sqs", "1.0", "AmazonSQS"),
    SSM("ssm", "1.1", "AmazonSSM"),
    LOGS("logs", "1.1", "Logs_20140328"),
    TAGGING("tagging", "1.1", "ResourceGroupsTaggingAPI_20170126"),
    CLOUDTRAIL("cloudtrail", "1.1", "com.amazonaws.cloudtrail.v20131101.CloudTrail_20131101");

    private final String id;
    private final String version;
    private final String prefix;

    Service(String id, String version, String prefix) {
      this.id = id;
      this.version = version;
      this.prefix = prefix;
    }
  }

  /**
   * Calls a service and retries if throttled.
   *
   * @throws ClusterClientException on an error or no response; the message includes the response
   */
  JsonObject call(Service service, String operation, Map<String, ?> parameters)
      throws ClusterClientException {
    return callUnless(null, service, operation, parameters).orElseThrow();
  }

  /** Like {@link #call}, but returns empty if the service responds with the given error code. */
  Optional<JsonObject> callUnless(
      @Nullable String errorCode, Service service, String operation, Map<String, ?> parameters)
      throws ClusterClientException {
    Map<String, String> headers =
        Map.of(
            "Content-Type", "application/x-amz-json-" + service.version,
            "X-Amz-Target", service.prefix + "." + operation);
    String body = Json.write(parameters);
    Answer answer = send(service.id, headers, body);
    for (int attempt = 1; attempt < ATTEMPTS && isThrottled(answer); attempt++) {
      time.pause(PAUSE);
      answer = send(service.id, headers, body);
    }
    if (!answer.isSuccess()) {
      if (errorCode != null && answer.body().contains(errorCode)) {
        return Optional.empty();
      }
      throw new ClusterClientException(operation + " was refused: " + answer.body(), false);
    }
    try {
      return Optional.of(
          JsonParser.parseString(answer.body().isBlank() ? "{}" : answer.body()).getAsJsonObject());
    } catch (JsonParseException | IllegalStateException e) {
      throw new ClusterClientException(operation + ": the response is not a JSON object", false);
    }
  }

  /** Matches ThrottlingException, Throttling and ThrottledException. */
  private static boolean isThrottled(Answer answer) {
    return !answer.isSuccess() && answer.body().contains("Throttl");
  }

  private Answer send(String service, Map<String, String> headers, String body)
      throws ClusterClientException {
    try {
      return calls.call(service, access.endpoint(service, region).resolve("/"), headers, body);
    } catch (IOException | SdkException e) {
      throw new ClusterClientException(service + " did not answer: " + e, false);
    }
  }

  /** Calls EC2 once. */
  Xml ec2(String action, Map<String, String> parameters) throws ClusterClientException {
    return switch (ec2.call(action, parameters)) {
      case Reply.Success success -> success.body();
      case Reply.Failure failure ->
          throw new ClusterClientException(failure.describe(action), false);
      case Reply.Silence silence -> throw new ClusterClientException(silence.detail(), false);
    };
  }

  Region region() {
    return region;
  }

  @Override
  public void close() {
    ec2.close();
    calls.close();
  }
}
