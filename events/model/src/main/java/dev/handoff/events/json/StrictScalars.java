package dev.handoff.events.json;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads strings, integers and booleans without coercion. By default Gson reads {@code "yes"} as
 * false, {@code 5} as a string, and within a tree {@code 1.5} as 1.
 */
final class StrictScalars implements TypeAdapterFactory {

  /**
   * The JSON token type of a scalar, its name in error messages, and the function that parses it.
   */
  private record ScalarType(JsonToken token, String displayName, Function<String, Object> parse) {}

  private static final ScalarType TEXT = new ScalarType(JsonToken.STRING, "a string", text -> text);
  private static final ScalarType INT =
      new ScalarType(JsonToken.NUMBER, "a 32-bit integer", Integer::valueOf);
  private static final ScalarType LONG =
      new ScalarType(JsonToken.NUMBER, "a 64-bit integer", Long::valueOf);
  private static final Map<Class<?>, ScalarType> SCALAR_TYPES =
      Map.of(
          String.class, TEXT,
          int.class, INT,
          Integer.class, INT,
          long.class, LONG,
          Long.class, LONG);

  @Override
  public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
    Class<?> raw = type.getRawType();
    ScalarType scalarType = SCALAR_TYPES.get(raw);
    if (scalarType != null) {
      return createStrictAdapter(
          gson.getDelegateAdapter(this, type), in -> readScalar(in, scalarType));
    }
    return raw == boolean.class || raw == Boolean.class
        ? createStrictAdapter(gson.getDelegateAdapter(this, type), StrictScalars::readBoolean)
        : null;
  }

  private interface Reading {
    Object readValue(JsonReader in) throws IOException;
  }

  private static <T> TypeAdapter<T> createStrictAdapter(
      TypeAdapter<T> writeDelegate, Reading strictReader) {
    return new TypeAdapter<T>() {
      @Override
      public void write(JsonWriter out, T value) throws IOException {
        writeDelegate.write(out, value);
      }

      @Override
      @SuppressWarnings("unchecked")
      public T read(JsonReader in) throws IOException {
        return (T) strictReader.readValue(in);
      }
    }.nullSafe();
  }

  private static Object readScalar(JsonReader in, ScalarType scalarType) throws IOException {
    String path = in.getPath();
    JsonToken found = in.peek();
    if (found != scalarType.token) {
      throw new JsonMismatchException(path, scalarType.displayName + " was expected, not " + found);
    }
    String text = in.nextString();
    try {
      return scalarType.parse.apply(text);
    } catch (NumberFormatException e) {
      throw new JsonMismatchException(
          path, scalarType.displayName + " was expected, not " + text, e);
    }
  }

  private static Object readBoolean(JsonReader in) throws IOException {
    if (in.peek() != JsonToken.BOOLEAN) {
      throw new JsonMismatchException(in.getPath(), "true or false was expected, not " + in.peek());
    }
    return in.nextBoolean();
  }
}
