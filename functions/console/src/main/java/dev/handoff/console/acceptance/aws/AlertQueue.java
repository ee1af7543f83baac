package dev.handoff.console.acceptance.aws;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.console.acceptance.aws.AwsApi.Service;
import dev.handoff.status.client.ClusterClientException;
import java.util.ArrayList;
import java.util.List;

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

  /** Returns the subjects received since the last call. */
  List<String> take() throws ClusterClientException {
    JsonObject parameters = new JsonObject();
    parameters.addProperty("QueueUrl", url);
    parameters.addProperty("MaxNumberOfMessages", BATCH_SIZE);
    parameters.addProperty("VisibilityTimeout", VISIBILITY_TIMEOUT_SECONDS);
    parameters.addProperty("WaitTimeSeconds", 1);
    List<String> subjects = new ArrayList<>();
    JsonObject answer = api.call(Service.SQS, "ReceiveMessage", parameters);
    if (answer.has("Messages")) {
      for (JsonElement each : answer.getAsJsonArray("Messages")) {
        subjects.add(subject(each.getAsJsonObject().get("Body").getAsString()));
      }
    }
    return subjects;
  }

  /** Extracts the subject from the SNS envelope. */
  private static String subject(String body) {
    JsonElement subject = JsonParser.parseString(body).getAsJsonObject().get("Subject");
    return subject == null || subject.isJsonNull() ? "" : subject.getAsString();
  }
}
