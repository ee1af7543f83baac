package dev.handoff.tools.acceptance.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.MotoServer;
import dev.handoff.console.installation.AwsAccess;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.tools.acceptance.Testbed;
import dev.handoff.tools.acceptance.aws.AwsApi.Service;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.regions.Region;

/** Tests the acceptance-only calls against a server that knows their format. */
@Requires(Tool.MOTO)
final class NodeCommandsTest {

  private static AwsApi api() {
    String server = MotoServer.shared().endpoint().toString();
    return new AwsApi(
        new AwsAccess(Map.of("AWS_ENDPOINT_URL", server), DynamoDbLocalServer.CREDENTIALS),
        Region.EU_CENTRAL_1,
        DynamoDbLocalServer.ACCOUNT,
        new SystemTime());
  }

  private static JsonObject object(String json) {
    return JsonParser.parseString(json).getAsJsonObject();
  }

  /** That server runs nothing: it answers at once with success and no output. */
  @Test
  void sendsCommandAndWaitsForCompletion() throws ClusterClientException {
    try (AwsApi api = api()) {
      NodeCommands commands = new NodeCommands(api, new SystemTime());

      assertEquals("", commands.run("i-0123456789abcdef0", "systemctl kill handoff-acceptance"));

      JsonObject sent =
          api.call(Service.SSM, "ListCommands", Map.of())
              .getAsJsonArray("Commands")
              .get(0)
              .getAsJsonObject();
      assertEquals("AWS-RunShellScript", sent.get("DocumentName").getAsString());
      assertTrue(sent.get("Parameters").toString().contains("systemctl kill"), sent::toString);
    }
  }

  @Test
  void readsEachAlertOnce() throws ClusterClientException {
    try (AwsApi api = api()) {
      String url =
          api.call(
                  Service.SQS,
                  "CreateQueue",
                  object("{\"QueueName\": \"alerts-of-a-run\"}").asMap())
              .get("QueueUrl")
              .getAsString();
      JsonObject message = new JsonObject();
      message.addProperty("QueueUrl", url);
      message.addProperty(
          "MessageBody",
          "{\"Subject\": \"front moved\", \"MessageAttributes\": {\"node\": {\"Value\": \"b\"}}}");
      api.call(Service.SQS, "SendMessage", message.asMap());
      AlertQueue alerts = new AlertQueue(api, url);

      assertEquals(
          List.of(new Testbed.ReceivedAlert("front moved", Map.of("node", "b"))), alerts.take());
      assertEquals(List.of(), alerts.take());
    }
  }
}
