package dev.handoff.tools.acceptance.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.commands.installation.AwsAccess;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.MotoServer;
import dev.handoff.tools.acceptance.Testbed;
import dev.handoff.ui.client.ClusterClientException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ssm.model.Command;

/** Tests the acceptance-only calls against a server that knows their format. */
@Requires(Tool.MOTO)
final class NodeCommandsTest {

  static AwsApi api() {
    String server = MotoServer.shared().endpoint().toString();
    return AwsApi.open(
        new AwsAccess(Map.of("AWS_ENDPOINT_URL", server), DynamoDbLocalServer.CREDENTIALS),
        Region.EU_CENTRAL_1);
  }

  /** That server runs nothing: it answers at once with success and no output. */
  @Test
  void sendsCommandAndWaitsForCompletion() throws ClusterClientException {
    try (AwsApi api = api()) {
      NodeCommands commands = new NodeCommands(api, new SystemTime());

      assertEquals("", commands.run("i-0123456789abcdef0", "systemctl kill handoff-acceptance"));

      Command sent = api.ssm().listCommands().commands().getFirst();
      assertEquals("AWS-RunShellScript", sent.documentName());
      assertEquals(
          Map.of("commands", List.of("systemctl kill handoff-acceptance")), sent.parameters());
    }
  }

  @Test
  void readsEachAlertOnce() throws ClusterClientException {
    try (AwsApi api = api()) {
      String url = api.sqs().createQueue(r -> r.queueName("alerts-of-a-run")).queueUrl();
      String envelope =
          new Gson()
              .toJson(
                  Map.of("Subject", "front moved", "Message", "{\"details\": {\"to\": \"b\"}}"));
      api.sqs().sendMessage(r -> r.queueUrl(url).messageBody(envelope));
      AlertQueue alerts = new AlertQueue(api, url);

      assertEquals(
          List.of(new Testbed.ReceivedAlert("front moved", Map.of("details.to", "b"))),
          alerts.take());
      assertEquals(List.of(), alerts.take());
    }
  }
}
