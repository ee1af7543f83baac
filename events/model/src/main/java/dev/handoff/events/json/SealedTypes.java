package dev.handoff.events.json;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import dev.handoff.events.text.Kebab;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Sealed interfaces as objects whose first member, {@code "type"}, names the variant. The variant
 * itself writes it, because Gson prefers the adapter of a value's own class to that of the field or
 * list that it stands in.
 */
final class SealedTypes implements TypeAdapterFactory {

  static final String TAG = "type";

  private static final int MAX_LISTED = 16;

  @Override
  public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
    Class<? super T> raw = type.getRawType();
    if (raw.isInterface() && raw.isSealed()) {
      return sealed(gson, raw);
    }
    return null;
  }

  /** Returns a variant's name for its {@link #TAG}; null: the record is not a variant. */
  static @Nullable String tagOf(Class<?> record) {
    if (Arrays.stream(record.getInterfaces()).noneMatch(Class::isSealed)) {
      return null;
    }
    checkNoTagClash(record);
    return Kebab.of(record);
  }

  private static void checkNoTagClash(Class<?> variant) {
    for (RecordComponent component : variant.getRecordComponents()) {
      if (component.getName().equals(TAG)) {
        throw new IllegalStateException(component + " would overwrite the name of its variant");
      }
    }
  }

  private static <T> TypeAdapter<T> sealed(Gson gson, Class<? super T> raw) {
    Map<String, TypeAdapter<?>> byTag = new LinkedHashMap<>();
    collect(gson, raw, byTag);
    TypeAdapter<JsonElement> tree = gson.getAdapter(JsonElement.class);
    return new TypeAdapter<T>() {
      @Override
      @SuppressWarnings("unchecked")
      public void write(JsonWriter out, T value) throws IOException {
        gson.getAdapter((Class<T>) value.getClass()).write(out, value);
      }

      @Override
      @SuppressWarnings("unchecked")
      public T read(JsonReader in) throws IOException {
        String path = in.getPath();
        if (!(tree.read(in) instanceof JsonObject object)
            || !(object.get(TAG) instanceof JsonPrimitive tag && tag.isString())) {
          throw new JsonMismatchException(path, "an object with a \"" + TAG + "\" was expected");
        }
        TypeAdapter<?> variant = byTag.get(tag.getAsString());
        if (variant == null) {
          throw JsonMismatchException.ofUnknownName(
              path, tag + " is " + describeUnknown(raw, byTag));
        }
        try {
          return (T) variant.fromJsonTree(object);
        } catch (RuntimeException e) {
          throw JsonMismatchException.within(path, e);
        }
      }
    }.nullSafe();
  }

  /** Omits a long list of variants, so that the path still fits into the message. */
  private static String describeUnknown(Class<?> sealed, Map<String, ?> byTag) {
    return byTag.size() > MAX_LISTED
        ? "not a known " + sealed.getSimpleName()
        : "not one of " + new TreeSet<>(byTag.keySet());
  }

  private static void collect(Gson gson, Class<?> sealed, Map<String, TypeAdapter<?>> byTag) {
    for (Class<?> variant : sealed.getPermittedSubclasses()) {
      if (variant.isSealed()) {
        collect(gson, variant, byTag);
      } else {
        TypeAdapter<?> taken = byTag.put(Kebab.of(variant), new LazyAdapter<>(gson, variant));
        if (taken != null) {
          throw new IllegalStateException("two variants are called " + Kebab.of(variant));
        }
      }
    }
  }

  /** Breaks the recursion of a variant that contains its own sealed type. */
  private static final class LazyAdapter<V> extends TypeAdapter<V> {
    private final Gson gson;
    private final Class<V> variant;

    LazyAdapter(Gson gson, Class<V> variant) {
      this.gson = gson;
      this.variant = variant;
    }

    @Override
    public void write(JsonWriter out, V value) throws IOException {
      gson.getAdapter(variant).write(out, value);
    }

    @Override
    public V read(JsonReader in) throws IOException {
      return gson.getAdapter(variant).read(in);
    }
  }
}
