package dev.handoff.aws.chain;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.LocalFunction;
import dev.handoff.installation.Policies;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.localstack.LocalStackContainer;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.client.builder.SdkSyncClientBuilder;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.lambda.LambdaClient;

/**
 * The chain on LocalStack, which deploys the unedited template, runs the zip in Lambda's own image,
 * and delivers the stream. This test needs Docker, and has never run.
 */
@Testcontainers
@Requires({Tool.DOCKER, Tool.AWS_CLI})
final class LocalStackChainIT extends ChainCase {

  /** 4.14 is the last image that runs without an account token. */
  @Container
  private static final LocalStackContainer LOCALSTACK =
      new LocalStackContainer("localstack/localstack:4.14.0")
          // The template asks for arm64, and the zip runs anywhere.
          .withEnv("LAMBDA_IGNORE_ARCHITECTURE", "1")
          .withEnv("LAMBDA_RUNTIME_ENVIRONMENT_TIMEOUT", "120")
          // LocalStack's free edition lacks the metric filter.
          .withEnv("CFN_IGNORE_UNSUPPORTED_RESOURCE_TYPES", "1");

  /** These two commands of the AWS CLI are what {@code sam deploy} does. */
  @BeforeAll
  static void deploysTheTemplate(@TempDir Path folder) throws IOException {
    Files.copy(Policies.root().resolve("infra/sam/template.yaml"), folder.resolve("template.yaml"));
    Files.copy(LocalFunction.artifact(), folder.resolve("handoff-aws-lambda.zip"));
    Program.shell(
            """
            set -e
            %1$s s3 mb s3://artifacts
            %1$s cloudformation package --template-file template.yaml --s3-bucket artifacts --output-template-file packaged.yaml
            %1$s cloudformation deploy --template-file packaged.yaml --s3-bucket artifacts --stack-name %2$s \\
              --parameter-overrides Name=%2$s --capabilities CAPABILITY_NAMED_IAM
            %1$s lambda wait function-active-v2 --function-name %2$s --qualifier live
            """
                .formatted(Tool.AWS_CLI.path(), NAME))
        .with(
            Map.of(
                "AWS_ENDPOINT_URL",
                LOCALSTACK.getEndpoint().toString(),
                "AWS_REGION",
                DynamoDbLocalServer.REGION.id(),
                "AWS_ACCESS_KEY_ID",
                "test",
                "AWS_SECRET_ACCESS_KEY",
                "test"))
        .output(folder);
  }

  @Override
  URI server() {
    return LOCALSTACK.getEndpoint();
  }

  @Override
  String account() {
    return "000000000000";
  }

  @Override
  DynamoDbClient store() {
    return configure(DynamoDbClient.builder()).build();
  }

  @Override
  String invoke(String event) {
    try (LambdaClient lambda = configure(LambdaClient.builder()).build()) {
      return lambda
          .invoke(r -> r.functionName(NAME + ":live").payload(SdkBytes.fromUtf8String(event)))
          .payload()
          .asUtf8String();
    }
  }

  private <B extends AwsClientBuilder<B, ?> & SdkSyncClientBuilder<B, ?>> B configure(B builder) {
    return CallLimits.singleAttempt(Duration.ofMinutes(3))
        .configure(builder, DynamoDbLocalServer.REGION, server(), DynamoDbLocalServer.TEST);
  }
}
