package dev.handoff.dispatch;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.handoff.events.json.MalformedMessageException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the JSON of invocation events, tolerating members that are missing or have an unexpected
 * type.
 */
public final class EventJson {

  private EventJson() {}

  /**
   * Parses a whole event.
   *
   * @throws MalformedMessageException if it is not a JSON object
   */
  public static JsonObject parse(String json) throws MalformedMessageException {
    try {
      return JsonParser.parseString(json).getAsJsonObject();
    } catch (JsonParseException | IllegalStateException e) {
      throw new MalformedMessageException("the event is not a JSON object: " + e.getMessage(), e);
    }
  }

  /**
   * Returns a member that is a JSON object, or an empty object if the member is missing or has
   * another type.
   */
  public static JsonObject objectMember(@Nullable JsonElement parent, String member) {
    return parent instanceof JsonObject object && object.get(member) instanceof JsonObject child
        ? child
        : new JsonObject();
  }

  /**
   * Returns a primitive member as text, or an empty string if the member is missing or has another
   * type.
   */
  public static String textMember(JsonObject parent, String member) {
    JsonElement value = parent.get(member);
    return value != null && value.isJsonPrimitive() ? value.getAsString() : "";
  }
}
