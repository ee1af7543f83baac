package dev.handoff.events.json;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.PlainText;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes enum constants in kebab case. An unknown constant is an error, whereas Gson
 * would read it as null.
 */
final class KebabEnums implements TypeAdapterFactory {

  @Override
  @SuppressWarnings("unchecked")
  public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
    Class<? super T> raw = type.getRawType();
    if (!raw.isEnum()) {
      return null;
    }
    Map<String, T> constants = new LinkedHashMap<>();
    Map<T, String> names = new HashMap<>();
    for (Object constant : raw.getEnumConstants()) {
      String name = Kebab.of((Enum<?>) constant);
      constants.put(name, (T) constant);
      names.put((T) constant, name);
    }
    return new TypeAdapter<T>() {
      @Override
      public void write(JsonWriter out, T value) throws IOException {
        out.value(names.get(value));
      }

      @Override
      public T read(JsonReader in) throws IOException {
        String path = in.getPath();
        boolean isText = in.peek() == JsonToken.STRING;
        String name = in.nextString();
        T constant = constants.get(name);
        if (constant == null) {
          // Truncate the list of valid names, because the error message has a length limit, and a
          // long list would leave no room for the JSON path.
          String validNames = PlainText.line(constants.keySet().toString(), 120);
          String problem = "'" + name + "' is not one of " + validNames;
          throw isText
              ? JsonMismatchException.ofUnknownName(path, problem)
              : new JsonMismatchException(path, problem);
        }
        return constant;
      }
    }.nullSafe();
  }
}
