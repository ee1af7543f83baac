package dev.handoff.aws.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwsSettingsTest {

  @ParameterizedTest
  @CsvSource({
    "eu-central-1, aws",
    "cn-north-1, aws-cn",
    "us-gov-west-1, aws-us-gov",
    "eusc-de-east-1, aws-eusc"
  })
  void anInstanceIsNamedInThePartitionOfItsRegion(String region, String partition) {
    AwsSettings settings =
        AwsSettings.of(Map.of("AWS_REGION", region, "HANDOFF_ACCOUNT", "123456789012"));

    assertEquals(
        "arn:" + partition + ":ec2:" + region + ":123456789012:instance/i-1",
        settings.instanceArn("i-1"));
  }
}
