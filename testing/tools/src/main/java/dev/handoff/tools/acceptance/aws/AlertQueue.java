package dev.handoff.tools.acceptance.aws;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.handoff.tools.acceptance.Testbed.ReceivedAlert;
import dev.handoff.ui.client.ClusterClientException;
import java.util.ArrayList;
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
  private final List<ReceivedAlert> received = new ArrayList<>();

  AlertQueue(AwsApi api, String url) {
    this.api = api;
    this.url = url;
  }

  /** Returns the alerts received since the last call, up to ten. */
  List<ReceivedAlert> take() throws ClusterClientException {
    ReceiveMessageRequest request =
        ReceiveMessageRequest.builder()
            .queueUrl(url)
            .maxNumberOfMessages(BATCH_SIZE)
            .visibilityTimeout(VISIBILITY_TIMEOUT_SECONDS)
            .waitTimeSeconds(1)
            .build();
    List<ReceivedAlert> batch =
        AwsApi.call("ReceiveMessage", () -> api.sqs().receiveMessage(request)).messages().stream()
            .map(message -> parse(message.body()))
            .toList();
    received.addAll(batch);
    return batch;
  }

  /** Empties the queue, and returns all alerts of the run, including those taken before. */
  List<ReceivedAlert> readAll() throws ClusterClientException {
    List<ReceivedAlert> batch;
    do {
      batch = take();
    } while (!batch.isEmpty());
    return List.copyOf(received);
  }

  /** Reads the SNS envelope, and the JSON in it. */
  private static ReceivedAlert parse(String body) {
    JsonObject envelope = JsonParser.parseString(body).getAsJsonObject();
    Map<String, String> fields = new HashMap<>();
    try {
      collectFields("", JsonParser.parseString(envelope.get("Message").getAsString()), fields);
    } catch (JsonParseException _) {
      // A message that is not JSON has no fields. The checks then report it by its subject.
    }
    JsonElement subject = envelope.get("Subject");
    return new ReceivedAlert(
        subject == null || subject.isJsonNull() ? "" : subject.getAsString(), fields);
  }

  private static void collectFields(String path, JsonElement json, Map<String, String> fields) {
    if (json instanceof JsonObject object) {
      object
          .asMap()
          .forEach((name, value) ->
              collectFields(path.isEmpty() ? name : path + "." + name, value, fields));
    } else if (json.isJsonPrimitive()) {
      fields.put(path, json.getAsString());
    }
  }
}
