package dev.handoff.beacon.transport.oci;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.events.Beat;
import dev.handoff.events.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Writes heartbeats to this node's stream, to which no other node may write. */
final class OwnStream {

  private final OciCall call;
  private final URI url;

  /**
   * Creates a writer of this node's stream.
   *
   * @param url the stream's base URL
   */
  OwnStream(OciCall call, URI url) {
    this.call = call;
    this.url = URI.create(url + "/messages");
  }

  /**
   * Appends a heartbeat to the stream.
   *
   * @throws StoreUnavailableException if the heartbeat was rejected, or may not have been stored
   */
  void append(Beat beat) throws StoreUnavailableException {
    JsonObject message = new JsonObject();
    message.addProperty("key", encodeBase64(beat.node()));
    message.addProperty("value", encodeBase64(Json.write(beat)));
    JsonArray messages = new JsonArray();
    messages.add(message);
    JsonObject input = new JsonObject();
    input.add("messages", messages);
    try {
      Response response = call.send(OciRequest.post(url, input.toString()));
      if (!response.isOk()) {
        throw new StoreUnavailableException(
            "PutMessages was refused: " + OciCall.describeError(response));
      }
      requireMessageStored(JsonParser.parseString(response.body()).getAsJsonObject());
    } catch (IOException | JsonParseException | IllegalStateException e) {
      throw new StoreUnavailableException("PutMessages at " + url + ": " + e, e);
    }
  }

  /**
   * Throws unless the PutMessages response shows that the heartbeat was stored. The body must be
   * checked, because the HTTP status is 200 even if the message was rejected.
   */
  private static void requireMessageStored(JsonObject responseBody)
      throws StoreUnavailableException {
    JsonArray entries = responseBody.getAsJsonArray("entries");
    if (entries == null || entries.isEmpty()) {
      throw new StoreUnavailableException("PutMessages returned no result for the heartbeat");
    }
    JsonObject entry = entries.get(0).getAsJsonObject();
    if (isPresent(entry.get("error")) || !isPresent(entry.get("offset"))) {
      throw new StoreUnavailableException(
          "PutMessages rejected the heartbeat: %s: %s"
              .formatted(
                  errorTextOrDefault(entry.get("error")),
                  errorTextOrDefault(entry.get("errorMessage"))));
    }
  }

  private static boolean isPresent(JsonElement element) {
    return element != null && !element.isJsonNull();
  }

  private static String errorTextOrDefault(JsonElement element) {
    return isPresent(element) ? element.getAsString() : "no reason given";
  }

  private static String encodeBase64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
