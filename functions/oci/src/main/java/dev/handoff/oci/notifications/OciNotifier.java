package dev.handoff.oci.notifications;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.ons.model.MessageDetails;
import com.oracle.bmc.ons.requests.GetTopicRequest;
import com.oracle.bmc.ons.requests.PublishMessageRequest;
import dev.handoff.controller.port.Notifier;
import dev.handoff.events.Alert;
import dev.handoff.oci.client.OciClients;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Publishes each alert as one message for all subscribers. OCI Notifications supports only a single
 * body and no attributes. The body therefore starts with the readable text, and its last line is a
 * JSON object with {@code id}, {@code attributes} and {@code entry}.
 */
public final class OciNotifier implements Notifier {

  /**
   * The maximum size of a message's body and title together, in bytes. It is a little below the 64
   * KB limit of OCI Notifications.
   */
  static final int MAX_BYTES = 60_000;

  private static final int NOT_AUTHENTICATED = 401;
  private static final int THROTTLED = 429;
  private static final String TRUNCATION_NOTE =
      "\n[…] cut: the whole alert is in 'handoff history'";

  private final OciClients clients;
  private final Map<String, String> endpoints = new ConcurrentHashMap<>();

  public OciNotifier(OciClients clients) {
    this.clients = clients;
  }

  /**
   * Returns the topic's own API endpoint, which PublishMessage requires. The endpoint is cached,
   * because it never changes.
   */
  private String lookUpTopicEndpoint(String topic) {
    return endpoints.computeIfAbsent(
        topic,
        id ->
            clients
                .topics()
                .getTopic(GetTopicRequest.builder().topicId(id).build())
                .getNotificationTopic()
                .getApiEndpoint());
  }

  @Override
  public Delivery send(String topic, Alert alert) {
    PublishMessageRequest publish =
        PublishMessageRequest.builder()
            .topicId(topic)
            .messageDetails(
                MessageDetails.builder().title(alert.subject()).body(formatBody(alert)).build())
            .messageType(PublishMessageRequest.MessageType.RawText)
            .build();
    try {
      clients.notifications(lookUpTopicEndpoint(topic)).publishMessage(publish);
      return new Delivery.Delivered();
    } catch (BmcException e) {
      String detail =
          "alert %s to %s: %s %s [status %d, request %s]"
              .formatted(
                  alert.id(),
                  topic,
                  e.getServiceCode(),
                  e.getUnmodifiedMessage(),
                  e.getStatusCode(),
                  e.getOpcRequestId());
      return isPermanentError(e) ? new Delivery.Refused(detail) : new Delivery.Failed(detail);
    }
  }

  /**
   * Returns whether a retry cannot fix the error, for example because the topic does not exist. All
   * 4xx responses are permanent, except 401, which clock skew can cause, and 429 (rate limit).
   */
  private static boolean isPermanentError(BmcException e) {
    int status = e.getStatusCode();
    return !e.isClientSide()
        && status >= 400
        && status < 500
        && status != NOT_AUTHENTICATED
        && status != THROTTLED;
  }

  /**
   * Returns the message body of an alert: the readable text, truncated if necessary, then a blank
   * line and one line of JSON.
   */
  static String formatBody(Alert alert) {
    String jsonLine = formatJsonLine(alert);
    int maxTextBytes =
        MAX_BYTES - utf8Length(jsonLine) - Alert.MAX_SUBJECT_LENGTH - utf8Length(TRUNCATION_NOTE);
    String text = alert.text().strip();
    return (utf8Length(text) <= maxTextBytes
            ? text
            : truncate(text, Math.max(0, maxTextBytes)) + TRUNCATION_NOTE)
        + "\n\n"
        + jsonLine;
  }

  private static String formatJsonLine(Alert alert) {
    JsonObject attributes = new JsonObject();
    alert.attributes().forEach(attributes::addProperty);
    JsonObject line = new JsonObject();
    line.addProperty("id", alert.id());
    line.add("attributes", attributes);
    line.add("entry", parseJsonOrKeepAsString(alert.json()));
    return new Gson().toJson(line);
  }

  /** Returns the parsed JSON, or the text as a JSON string if it is not valid JSON. */
  private static JsonElement parseJsonOrKeepAsString(String json) {
    try {
      return JsonParser.parseString(json);
    } catch (JsonParseException e) {
      return new JsonPrimitive(json);
    }
  }

  private static int utf8Length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Truncates text to at most {@code maxBytes} bytes of UTF-8, without splitting a character. */
  private static String truncate(String text, int maxBytes) {
    CharBuffer characters = CharBuffer.wrap(text);
    // Encode into a buffer of maxBytes to find where to cut the text, because the encoder stops
    // before the first character that does not fit.
    StandardCharsets.UTF_8
        .newEncoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .encode(characters, ByteBuffer.allocate(maxBytes), true);
    return text.substring(0, characters.position());
  }
}
