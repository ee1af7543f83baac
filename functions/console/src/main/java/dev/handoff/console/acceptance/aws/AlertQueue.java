package dev.handoff.console.acceptance.aws;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.console.acceptance.aws.AwsApi.Service;
import dev.handoff.status.client.ClusterClientException;
import java.util.ArrayList;
import java.util.List;

/** A queue that is subscribed to the topic of the alerts, as a person would be. */
final class AlertQueue {

  /** A message is not given out again within a run. */
  private static final int HIDDEN_SECONDS = 12 * 60 * 60;

  private static final int MOST_AT_ONCE = 10;

  private final AwsApi api;
  private final String url;

  AlertQueue(AwsApi api, String url) {
    this.api = api;
    this.url = url;
  }

  /** Subjects of what has arrived since the last time. */
  List<String> take() throws ClusterClientException {
    JsonObject parameters = new JsonObject();
    parameters.addProperty("QueueUrl", url);
    parameters.addProperty("MaxNumberOfMessages", MOST_AT_ONCE);
    parameters.addProperty("VisibilityTimeout", HIDDEN_SECONDS);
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

  /** SNS wraps what it delivers to a queue. */
  private static String subject(String body) {
    JsonElement subject = JsonParser.parseString(body).getAsJsonObject().get("Subject");
    return subject == null || subject.isJsonNull() ? "" : subject.getAsString();
  }
}
