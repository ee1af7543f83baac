package dev.handoff.tools.acceptance.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import dev.handoff.console.installation.AwsAccess;
import dev.handoff.status.client.ClusterClientException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;

class RunResourcesTest {

  /** Otherwise resources left by a killed Terraform would never be found or removed. */
  @ParameterizedTest
  @CsvSource({
    "eu-central-1, aws",
    "cn-north-1, aws-cn",
    "us-gov-west-1, aws-us-gov",
    "eusc-de-east-1, aws-eusc"
  })
  void aPolicyIsFoundInEachPartition(String region, String partition)
      throws ClusterClientException {
    AwsAccess access =
        new AwsAccess(
            Map.of("AWS_ENDPOINT_URL", "http://127.0.0.1:1"),
            StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "test")));
    JsonObject planned = new JsonObject();
    planned.addProperty("name", "node");
    try (AwsApi api = AwsApi.open(access, Region.of(region))) {
      RunResources resources = new RunResources(api, "123456789012", "acceptance-duty22");

      assertEquals(
          Optional.of("arn:" + partition + ":iam::123456789012:policy/node"),
          resources.of("aws_iam_policy", planned));
    }
  }
}
