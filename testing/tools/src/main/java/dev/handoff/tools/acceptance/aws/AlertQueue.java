package dev.handoff.tools.acceptance.aws;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.tools.acceptance.Testbed.ReceivedAlert;
import dev.handoff.ui.client.ClusterClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.sqs.model.ReceiveMessageRequest;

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
    ReceiveMessageRequest request =
        ReceiveMessageRequest.builder()
            .queueUrl(url)
            .maxNumberOfMessages(BATCH_SIZE)
            .visibilityTimeout(VISIBILITY_TIMEOUT_SECONDS)
            .waitTimeSeconds(1)
            .build();
    return AwsApi.call("ReceiveMessage", () -> api.sqs().receiveMessage(request))
        .messages()
        .stream()
        .map(message -> parse(message.body()))
        .toList();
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
