package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.controller.port.Samples;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.ui.ExitCode;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests deployment lookup by stack name on moto's CloudFormation. */
@SuppressWarnings("NullAway.Init") // set before each test, or all are skipped
@Requires(Tool.MOTO)
final class StackTest {

  @TempDir private Path home = Path.of("");
  private URI moto;
  private TestInstallation world;

  @BeforeEach
  void start() {
    moto = AwsServer.require();
    world = new TestInstallation(home);
    world.environment.put("AWS_ENDPOINT_URL_CLOUDFORMATION", moto.toString());
    world.environment.put("AWS_REGION", DynamoDbLocalServer.REGION.id());
    world.addCluster(Samples.spec("web", 2));
  }

  @AfterEach
  void stop() {
    if (world != null) {
      world.close();
    }
  }

  @Test
  void findsTablesFromStackOutput() throws Exception {
    String stack = create("Deployment", world.deployment());

    assertEquals(ExitCode.DONE, world.run("failcount", "--stack", stack), world::err);
    world.environment.put("HANDOFF_STACK", stack);
    assertEquals(ExitCode.DONE, world.run("explain", "front"), world::err);
  }

  @Test
  void missingStackExitsWith3() {
    assertEquals(ExitCode.UNREACHABLE, world.run("status", "--stack", "nobody"));
    assertTrue(world.err().contains("nobody"), world.err());
    assertTrue(world.err().contains("does not exist"), world.err());
  }

  @Test
  void unrelatedStackListsItsOutputs() throws Exception {
    String stack = create("Website", "https://example.org");

    assertEquals(ExitCode.UNREACHABLE, world.run("status", "--stack", stack));
    assertTrue(world.err().contains("has no output Deployment"), world.err());
    assertTrue(world.err().contains("[Website]"), world.err());
  }

  @Test
  void reportsWhyOutputIsInvalid() throws Exception {
    String stack = create("Deployment", "{}");

    assertEquals(ExitCode.UNREACHABLE, world.run("status", "--stack", stack));
    assertTrue(world.err().contains("'region' is missing"), world.err());
  }

  private String create(String output, String value) throws Exception {
    String stack = "stack-" + UUID.randomUUID();
    String template =
        """
        {"Resources": {"Topic": {"Type": "AWS::SNS::Topic"}},
         "Outputs": {"%s": {"Value": "%s"}}}\
        """
            .formatted(output, value.replace("\"", "\\\""));
    String form =
        "Action=CreateStack&Version=2010-05-15&StackName=%s&TemplateBody=%s"
            .formatted(stack, URLEncoder.encode(template, StandardCharsets.UTF_8));
    // moto takes the service and region from the signature scope.
    String scope = "20260101/" + DynamoDbLocalServer.REGION + "/cloudformation/aws4_request";
    HttpRequest request =
        HttpRequest.newBuilder(moto.resolve("/"))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .header("Authorization", "AWS4-HMAC-SHA256 Credential=test/" + scope)
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
      assertEquals(200, answer.statusCode(), answer::body);
    }
    return stack;
  }
}
