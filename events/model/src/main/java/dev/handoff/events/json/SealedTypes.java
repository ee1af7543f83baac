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
 * Reads and writes a sealed interface as a JSON object whose first member, {@code "type"}, names
 * the variant. The variant's own adapter writes that member, because Gson chooses the adapter by a
 * value's runtime class, and not by the declared type of the field or list.
 */
final class SealedTypes implements TypeAdapterFactory {

  static final String TAG = "type";

  private static final int MAX_VARIANTS_IN_ERROR = 16;

  @Override
  public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
    Class<? super T> raw = type.getRawType();
    if (raw.isInterface() && raw.isSealed()) {
      return createSealedTypeAdapter(gson, raw);
    }
    return null;
  }

  /**
   * Returns the value of the {@link #TAG} member for a record class, or null if the record
   * implements no sealed interface.
   */
  static @Nullable String tagOf(Class<?> record) {
    if (Arrays.stream(record.getInterfaces()).noneMatch(Class::isSealed)) {
      return null;
    }
    requireNoComponentNamedType(record);
    return Kebab.of(record);
  }

  private static void requireNoComponentNamedType(Class<?> variant) {
    for (RecordComponent component : variant.getRecordComponents()) {
      if (component.getName().equals(TAG)) {
        throw new IllegalStateException(component + " would overwrite the name of its variant");
      }
    }
  }

  private static <T> TypeAdapter<T> createSealedTypeAdapter(
      Gson gson, Class<? super T> sealedType) {
    Map<String, TypeAdapter<?>> adaptersByTag = new LinkedHashMap<>();
    collectVariantAdapters(gson, sealedType, adaptersByTag);
    TypeAdapter<JsonElement> treeAdapter = gson.getAdapter(JsonElement.class);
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
        if (!(treeAdapter.read(in) instanceof JsonObject object)
            || !(object.get(TAG) instanceof JsonPrimitive tag && tag.isString())) {
          throw new JsonMismatchException(path, "an object with a \"" + TAG + "\" was expected");
        }
        TypeAdapter<?> variant = adaptersByTag.get(tag.getAsString());
        if (variant == null) {
          throw JsonMismatchException.ofUnknownName(
              path, tag + " is " + describeUnknownVariant(sealedType, adaptersByTag));
        }
        try {
          return (T) variant.fromJsonTree(object);
        } catch (RuntimeException e) {
          throw JsonMismatchException.wrapNestedError(path, e);
        }
      }
    }.nullSafe();
  }

  /**
   * Returns the error text for an unknown variant. The text lists the valid variants only if there
   * are few, so that the JSON path still fits into the message.
   */
  private static String describeUnknownVariant(Class<?> sealedType, Map<String, ?> adaptersByTag) {
    return adaptersByTag.size() > MAX_VARIANTS_IN_ERROR
        ? "not a known " + sealedType.getSimpleName()
        : "not one of " + new TreeSet<>(adaptersByTag.keySet());
  }

  private static void collectVariantAdapters(
      Gson gson, Class<?> sealedType, Map<String, TypeAdapter<?>> adaptersByTag) {
    for (Class<?> variant : sealedType.getPermittedSubclasses()) {
      if (variant.isSealed()) {
        collectVariantAdapters(gson, variant, adaptersByTag);
      } else {
        TypeAdapter<?> duplicate =
            adaptersByTag.put(Kebab.of(variant), new LazyAdapter<>(gson, variant));
        if (duplicate != null) {
          throw new IllegalStateException("two variants are called " + Kebab.of(variant));
        }
      }
    }
  }

  /**
   * Looks up a variant's adapter only when it is used. This avoids endless recursion if the variant
   * has a component of its own sealed type.
   */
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
