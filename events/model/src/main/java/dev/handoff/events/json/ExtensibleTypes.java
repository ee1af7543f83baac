package dev.handoff.events.json;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads an unknown variant of an {@link Extensible} type as a placeholder. For example, if a later
 * version stored a new kind of warning and the operator then rolled back, the cluster's record
 * would otherwise be unreadable, and nothing would fail over.
 */
final class ExtensibleTypes implements TypeAdapterFactory {

  @Override
  public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
    if (!type.getRawType().isAnnotationPresent(Extensible.class)) {
      return null;
    }
    TypeAdapter<T> delegate = gson.getDelegateAdapter(this, type);
    TypeAdapter<JsonElement> treeAdapter = gson.getAdapter(JsonElement.class);
    return new TypeAdapter<T>() {
      @Override
      public void write(JsonWriter out, T value) throws IOException {
        delegate.write(out, value);
      }

      @Override
      public T read(JsonReader in) throws IOException {
        String path = in.getPath();
        JsonElement tree = treeAdapter.read(in);
        try {
          return delegate.fromJsonTree(tree);
        } catch (RuntimeException e) {
          if (e instanceof JsonMismatchException error
              && error.isCausedByUnknownName()
              && tree instanceof JsonObject object) {
            return createUnknownPlaceholder(type, object);
          }
          throw JsonMismatchException.wrapNestedError(path, e);
        }
      }
    }.nullSafe();
  }

  @SuppressWarnings("unchecked") // Safe: Extensible requires unknown() to return a T.
  private static <T> T createUnknownPlaceholder(TypeToken<T> type, JsonObject object) {
    Map<String, String> members = new TreeMap<>();
    object
        .asMap()
        .forEach((name, value) -> {
          if (value.isJsonPrimitive()) {
            members.put(name, value.getAsString());
          }
        });
    try {
      return (T) type.getRawType().getMethod("unknown", Map.class).invoke(null, members);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " has no substitute for an unknown kind", e);
    }
  }
}
