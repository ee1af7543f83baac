package dev.handoff.commands.installation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OciDeploymentTest {

  private static final String INVOKE = "https://abc.eu-frankfurt-1.functions.oci.oraclecloud.com";

  private static final String JSON =
      """
      {"cloud": "oci", "region": "eu-frankfurt-1", "compartment": "ocid1.compartment.oc1..a",
       "namespace": "ns", "bucket": "prod", "function": "ocid1.fnfunc.oc1.eu-frankfurt-1.a",
       "functionEndpoint": "%s", "topic": "ocid1.onstopic.oc1..a"}\
      """
          .formatted(INVOKE);

  private static final OciDeployment PROD =
      new OciDeployment(
          "eu-frankfurt-1",
          "ocid1.compartment.oc1..a",
          "ns",
          "prod",
          "ocid1.fnfunc.oc1.eu-frankfurt-1.a",
          INVOKE,
          "ocid1.onstopic.oc1..a",
          List.of());

  @Test
  void readsTheOutputItselfAndWhatTerraformPrints() throws Exception {
    String printed =
        "{\"deployment\": {\"type\": [\"object\", {}], \"value\": %s}}".formatted(JSON);

    assertEquals(PROD, parse(JSON));
    assertEquals(PROD, Deployment.parse(printed));
  }

  @Test
  void needsNoTopic() throws Exception {
    assertEquals("", parse(JSON.replace("topic", "subject")).topic());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"region\"               | \"regoin\"        | 'region' is missing",
        "\"compartment\"          | \"tenancy\"       | 'compartment' is missing",
        "\"namespace\"            | \"name\"          | 'namespace' is missing",
        "\"bucket\"               | \"name\"          | 'bucket' is missing",
        "\"function\"             | \"lambda\"        | 'function' is missing",
        "\"functionEndpoint\"     | \"endpoint\"      | 'functionEndpoint' is missing",
        "\"prod\"                 | {}                | 'bucket' is missing or not a string",
        "\"ns\"                   | \" \"             | 'namespace' is missing or not a string",
        "ocid1.fnfunc.oc1         | ocid1.fnapp.oc1   | it must be the function's OCID",
        "https://                 | ftp://            | 'functionEndpoint' is 'ftp://abc",
        "https://                 | https:// x        | 'functionEndpoint' is 'https:// xabc",
      })
  void saysWhatIsWrong(String good, String bad, String why) {
    String json = JSON.replace(good, bad);

    MalformedDeploymentException refused =
        assertThrows(MalformedDeploymentException.class, () -> parse(json));

    assertTrue(String.valueOf(refused.getMessage()).contains(why), refused::getMessage);
  }

  @Test
  void missingMemberReportsExpectedFormat() {
    MalformedDeploymentException refused =
        assertThrows(
            MalformedDeploymentException.class, () -> parse(JSON.replace("namespace", "ns")));

    assertEquals(
        "'namespace' is missing or not a string; a deployment on Oracle Cloud is a JSON object with"
            + " cloud, region, compartment, namespace, bucket, function, functionEndpoint and"
            + " topic, as the output 'deployment' has it; or what 'terraform output -json' prints",
        refused.getMessage());
  }

  @Test
  void invalidJsonReportsLineAndColumn() {
    MalformedDeploymentException refused =
        assertThrows(
            MalformedDeploymentException.class,
            () -> Deployment.parse("{\"cloud\": \"oci\",\n x}"));

    assertTrue(
        String.valueOf(refused.getMessage()).contains("line 2 column 4"), refused::getMessage);
  }

  @Test
  void usesOracleEndpointsUnlessOverridden() {
    String elsewhere = "http://127.0.0.1:8080";

    assertEquals(null, PROD.settings(Map.of()).endpoint());
    assertEquals(
        URI.create(elsewhere), PROD.settings(Map.of("HANDOFF_OCI_ENDPOINT", elsewhere)).endpoint());
    assertEquals("prod", PROD.settings(Map.of()).name());
  }

  private static OciDeployment parse(String json) throws MalformedDeploymentException {
    return OciDeployment.fromJson(DeploymentJson.extractObject(json));
  }
}
