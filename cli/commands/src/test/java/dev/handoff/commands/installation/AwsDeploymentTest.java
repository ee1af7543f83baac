package dev.handoff.commands.installation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AwsDeploymentTest {

  private static final String ARN = "arn:aws:lambda:eu-central-1:123456789012:function:prod:live";

  private static final String JSON =
      """
      {"region": "eu-central-1", "account": "123456789012", "tables": "prod",
       "function": "%s", "topic": "arn:aws:sns:eu-central-1:123456789012:prod-alerts"}\
      """
          .formatted(ARN);

  private static final AwsDeployment PROD =
      new AwsDeployment(
          "eu-central-1",
          "123456789012",
          "prod",
          ARN,
          "arn:aws:sns:eu-central-1:123456789012:prod-alerts");

  @Test
  void readsTheOutputItself() throws Exception {
    assertEquals(PROD, AwsDeployment.parse(JSON));
  }

  @Test
  void theCloudDefaultsToAws() throws Exception {
    assertEquals(PROD, Deployment.parse(JSON));
    assertEquals(PROD, Deployment.parse(JSON.replace("{", "{\"cloud\": [], ")));
  }

  @Test
  void readsTerraformObjectOutput() throws Exception {
    String printed =
        """
        {"other": {"value": 1},
         "deployment": {"sensitive": false, "type": ["object", {}], "value": %s}}\
        """
            .formatted(JSON);

    assertEquals(PROD, AwsDeployment.parse(printed));
  }

  @Test
  void readsTerraformStringOutput() throws Exception {
    String printed =
        "{\"deployment\": {\"type\": \"string\", \"value\": \"%s\"}}"
            .formatted(JSON.replace("\"", "\\\"").replace("\n", " "));

    assertEquals(PROD, AwsDeployment.parse(printed));
  }

  @Test
  void needsNoTopic() throws Exception {
    assertEquals("", AwsDeployment.parse(JSON.replace("topic", "subject")).topic());
  }

  @Test
  void knowsTheFunctionsNameAndItsAlias() {
    assertEquals("prod", PROD.functionName());
    assertEquals("live", PROD.qualifier());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "prod:live\"         | prod:live\",         | not JSON",
        "\"tables\"          | \"table\"            | 'tables' is missing",
        "\"123456789012\"    | \"1234\"             | the account's 12 digits",
        "\"eu-central-1\"    | \"Frankfurt (EU)\"   | it must be a region",
        "\"prod\"            | \"prod/../x\"        | the prefix of two tables",
        ":lambda:            | :s3:                 | the ARN of the function's alias",
        "\"eu-central-1\"    | \"us-east-1\"        | 'function' is in eu-central-1"
      })
  void saysWhatIsWrong(String good, String bad, String why) {
    String json = JSON.replace(good, bad);

    MalformedDeploymentException refused =
        assertThrows(MalformedDeploymentException.class, () -> AwsDeployment.parse(json));

    assertTrue(String.valueOf(refused.getMessage()).contains(why), refused::getMessage);
  }

  @Test
  void rejectsNonObject() {
    assertThrows(MalformedDeploymentException.class, () -> AwsDeployment.parse("[1]"));
    assertThrows(MalformedDeploymentException.class, () -> AwsDeployment.parse(""));
  }
}
