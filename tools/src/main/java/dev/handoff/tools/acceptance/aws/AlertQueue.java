package dev.handoff.tools.acceptance.aws;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.Testbed.ReceivedAlert;
import dev.handoff.tools.acceptance.aws.AwsApi.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A queue subscribed to the alert topic in place of an operator. */
final class AlertQueue {

  /** Prevents redelivery within a run. */
  private static final int VISIBILITY_TIMEOUT_SECONDS = 12 * 60 * 60;

  private static final int BATCH_SIZE = 10;

  private final AwsApi api;
  private final String url;

  AlertQueue(AwsApi api, String url) {
    this.api = api;
    this.url = url;
  }

  /** Returns the alerts received since the last call. */
  List<ReceivedAlert> take() throws ClusterClientException {
    Map<String, ?> parameters =
        Map.of(
            "QueueUrl", url,
            "MaxNumberOfMessages", BATCH_SIZE,
            "VisibilityTimeout", VISIBILITY_TIMEOUT_SECONDS,
            "WaitTimeSeconds", 1);
    List<ReceivedAlert> alerts = new ArrayList<>();
    JsonObject answer = api.call(Service.SQS, "ReceiveMessage", parameters);
    if (answer.has("Messages")) {
      for (JsonElement each : answer.getAsJsonArray("Messages")) {
        alerts.add(parse(each.getAsJsonObject().get("Body").getAsString()));
      }
    }
    return alerts;
  }

  /** Reads the SNS envelope. */
  private static ReceivedAlert parse(String body) {
    JsonObject envelope = JsonParser.parseString(body).getAsJsonObject();
    Map<String, String> attributes = new HashMap<>();
    if (envelope.get("MessageAttributes") instanceof JsonObject all) {
      for (String name : all.keySet()) {
        attributes.put(name, all.getAsJsonObject(name).get("Value").getAsString());
      }
    }
    JsonElement subject = envelope.get("Subject");
    return new ReceivedAlert(
        subject == null || subject.isJsonNull() ? "" : subject.getAsString(), attributes);
  }
}
