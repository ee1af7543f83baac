package dev.handoff.aws.local;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.handoff.events.requests.AwsRecordingFront;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.localstack.LocalStackContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * An AWS API server with EC2, SNS and SQS: {@code moto_server}, or else LocalStack in Docker. The
 * requests to it are recorded.
 */
public final class AwsServer {

  /** The last image that runs without an account token. */
  public static final DockerImageName LOCALSTACK =
      DockerImageName.parse("localstack/localstack:4.14.0");

  private static @Nullable AwsRecordingFront front;

  private AwsServer() {}

  /** Returns its endpoint, or skips the test if there is none. */
  public static synchronized URI require() {
    if (front == null) {
      front =
          AwsRecordingFront.before(
              MotoServer.shared().map(MotoServer::endpoint).orElseGet(AwsServer::localStack));
    }
    return front.endpoint();
  }

  private static URI localStack() {
    if (!DockerClientFactory.instance().isDockerAvailable()) {
      return abort(MotoServer.MISSING);
    }
    // Testcontainers ends it with this JVM.
    LocalStackContainer container =
        new LocalStackContainer(LOCALSTACK).withServices("ec2", "sns", "sqs");
    container.start();
    return container.getEndpoint();
  }
}
