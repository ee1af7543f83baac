package dev.handoff.aws.local;

import dev.handoff.testing.aws.MotoServer;
import dev.handoff.testing.requests.AwsRecordingFront;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * An AWS API server with EC2, SNS and SQS: {@code moto_server}. The requests to it are recorded.
 */
public final class AwsServer {

  private static @Nullable AwsRecordingFront front;

  private AwsServer() {}

  /** Returns its endpoint. The test must require {@code Tool.MOTO}. */
  public static synchronized URI require() {
    if (front == null) {
      front = AwsRecordingFront.before(MotoServer.shared().endpoint());
    }
    return front.endpoint();
  }
}
