package dev.handoff.aws.chain;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.LocalFunction;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.MotoServer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.sns.SnsClient;

/** The chain without Docker: the zip under AWS's runtime client, DynamoDB Local and moto. */
@Requires(Tool.MOTO)
final class LocalChainIT extends ChainCase {

  private final LocalFunction function = LocalFunction.start(server(), NAME);

  LocalChainIT() throws IOException {
    CallLimits limits = CallLimits.singleAttempt(Duration.ofMinutes(1));
    try (SnsClient sns =
        limits
            .configure(
                SnsClient.builder(), DynamoDbLocalServer.REGION, server(), DynamoDbLocalServer.TEST)
            .build()) {
      sns.createTopic(r -> r.name(NAME + "-alerts"));
    }
  }

  @AfterEach
  void stopsTheFunction() throws IOException {
    function.close();
  }

  @Override
  URI server() {
    return MotoServer.shared().endpoint();
  }

  @Override
  String account() {
    return DynamoDbLocalServer.ACCOUNT;
  }

  @Override
  DynamoDbClient store() {
    return DynamoDbLocalServer.shared().client(NAME);
  }

  @Override
  String invoke(String event) {
    return function.invoke(event).body();
  }

  @Override
  void deliver() {
    function.pump().poll().ifPresent(function::invoke);
  }
}
