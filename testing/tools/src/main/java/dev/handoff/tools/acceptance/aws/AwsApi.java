package dev.handoff.tools.acceptance.aws;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.commands.installation.AwsAccess;
import dev.handoff.ui.client.ClusterClientException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import software.amazon.awssdk.core.SdkClient;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.cloudtrail.CloudTrailClient;
import software.amazon.awssdk.services.cloudwatchlogs.CloudWatchLogsClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.ssm.SsmClient;

/** The SDK clients of an acceptance run. */
record AwsApi(
    Region region,
    Ec2Client ec2,
    SqsClient sqs,
    SsmClient ssm,
    CloudWatchLogsClient logs,
    CloudTrailClient cloudTrail)
    implements AutoCloseable {

  /**
   * CloudTrail permits two lookups a second, for the whole account. Only throttled calls are
   * retried, because a repeated command would cause its failure twice.
   */
  private static final CallLimits LIMITS =
      CallLimits.retryingThrottled(
          6,
          BackoffStrategy.fixedDelayWithoutJitter(Duration.ofSeconds(1)),
          Duration.ofMinutes(1),
          Duration.ofMinutes(3));

  static AwsApi open(AwsAccess access, Region region) {
    return new AwsApi(
        region,
        access.configure(Ec2Client.builder(), "EC2", region, LIMITS).build(),
        access.configure(SqsClient.builder(), "SQS", region, LIMITS).build(),
        access.configure(SsmClient.builder(), "SSM", region, LIMITS).build(),
        access.configure(CloudWatchLogsClient.builder(), "CLOUDWATCH_LOGS", region, LIMITS).build(),
        access.configure(CloudTrailClient.builder(), "CLOUDTRAIL", region, LIMITS).build());
  }

  /**
   * Makes a call.
   *
   * @param operation its name, for the error message
   * @throws ClusterClientException on an error or no response
   */
  static <T> T call(String operation, Supplier<T> call) throws ClusterClientException {
    try {
      return call.get();
    } catch (SdkException | UncheckedIOException e) {
      throw new ClusterClientException(operation + " failed: " + e.getMessage(), false);
    }
  }

  @Override
  public void close() {
    List.of(ec2, sqs, ssm, logs, cloudTrail).forEach(SdkClient::close);
  }
}
