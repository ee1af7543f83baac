package dev.handoff.events.json;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Builds a JSON object that has no record type. Members keep the order in which they are added. */
public final class JsonBuilder {

  private static final Gson WITH_EMPTY_MEMBERS =
      Json.createCodec(new CompleteRecords(/* omitsEmpty= */ false));

  private final JsonObject object = new JsonObject();

  /** Starts an object with one member. */
  public static JsonBuilder of(String name, @Nullable Object value) {
    return new JsonBuilder().with(name, value);
  }

  /**
   * Sets a member. Null and empty collections are written too. A record is serialised as by {@link
   * Json}.
   */
  public JsonBuilder with(String name, @Nullable Object value) {
    object.add(name, toJsonElement(value));
    return this;
  }

  /** Sets a member unless its value is null. */
  public JsonBuilder withOptional(String name, @Nullable Object value) {
    return value == null ? this : with(name, value);
  }

  /**
   * Adds each component of a record as a member, unless the member is already set. The {@code
   * "type"} tag of a sealed type is left out. Unlike {@link Json#write(Object)}, this includes
   * empty lists, empty maps and false, at every depth, so that a script need not test for them.
   * Only null is omitted.
   */
  public JsonBuilder withMembersOf(Object value) {
    JsonObject members = WITH_EMPTY_MEMBERS.toJsonTree(value).getAsJsonObject();
    members.remove(SealedTypes.TAG);
    members.asMap().forEach(object.asMap()::putIfAbsent);
    return this;
  }

  public JsonObject build() {
    return object;
  }

  /** Returns the object on one line. */
  @Override
  public String toString() {
    return object.toString();
  }

  private static JsonElement toJsonElement(@Nullable Object value) {
    return switch (value) {
      case null -> JsonNull.INSTANCE;
      case JsonElement element -> element;
      case JsonBuilder builder -> builder.object;
      case String text -> new JsonPrimitive(text);
      case Number number -> new JsonPrimitive(number);
      case Boolean flag -> new JsonPrimitive(flag);
      case Collection<?> items -> {
        JsonArray array = new JsonArray();
        items.forEach(item -> array.add(toJsonElement(item)));
        yield array;
      }
      default -> JsonParser.parseString(Json.write(value));
    };
  }
}
