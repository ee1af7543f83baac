package dev.handoff.events.json;

import com.google.gson.Gson;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import dev.handoff.events.spec.Score;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes records, and rejects JSON that lacks a component unless the component is
 * {@code @Nullable}. This also applies to numbers and booleans, because Gson would otherwise read a
 * missing epoch as zero.
 *
 * <p>Lists, maps and {@link OmittedIfFalse} booleans may be missing. They are omitted when empty or
 * false, because heartbeats are written every second or two and should be small. Lists and maps
 * must not contain null.
 */
final class CompleteRecords implements TypeAdapterFactory {

  private final boolean omitsEmpty;

  /**
   * Creates the factory.
   *
   * @param omitsEmpty whether to omit empty lists, empty maps and false {@link OmittedIfFalse}
   *     booleans. Pass false to write every non-null member, as scripts expect
   */
  CompleteRecords(boolean omitsEmpty) {
    this.omitsEmpty = omitsEmpty;
  }

  @Override
  public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
    Class<? super T> rawType = type.getRawType();
    return rawType.isRecord() ? new RecordAdapter<>(gson, rawType, omitsEmpty) : null;
  }

  /**
   * The metadata of one record component, cached because reflection is slow.
   *
   * @param omittedValue the default value, which is omitted when writing and assumed for a missing
   *     member when reading, or null if the component has no default
   */
  private record Part(
      int index,
      String name,
      Method accessor,
      TypeAdapter<Object> adapter,
      boolean required,
      @Nullable Object omittedValue) {

    @SuppressWarnings("unchecked") // Safe: the adapter only gets values of the component's type.
    static Part of(int index, RecordComponent component, Gson gson, boolean omitsEmpty) {
      Method accessor = component.getAccessor();
      // Bypass the access check, because the record or its enclosing class may not be public.
      accessor.setAccessible(true);
      return new Part(
          index,
          component.getName(),
          accessor,
          (TypeAdapter<Object>) gson.getAdapter(TypeToken.get(component.getGenericType())),
          !component.getAnnotatedType().isAnnotationPresent(Nullable.class),
          omitsEmpty ? omittedValueFor(component) : null);
    }

    private static @Nullable Object omittedValueFor(RecordComponent component) {
      if (component.getType() == List.class) {
        return List.of();
      }
      if (component.getType() == Map.class) {
        return Map.of();
      }
      return component.isAnnotationPresent(OmittedIfFalse.class) ? Boolean.FALSE : null;
    }

    void writeMember(JsonWriter out, Object record) throws IOException {
      Object value = readComponentValue(record);
      if (value != null && !value.equals(omittedValue)) {
        out.name(name);
        adapter.write(out, value);
      }
    }

    private @Nullable Object readComponentValue(Object record) {
      try {
        return accessor.invoke(record);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(accessor + " cannot be invoked", e);
      }
    }

    /**
     * Reads the value of this component. Rejects null if the component is required, and rejects a
     * list or map that contains null.
     */
    @Nullable Object readValue(JsonReader in, String path) throws IOException {
      if (in.peek() == JsonToken.NULL) {
        in.nextNull();
        if (required) {
          throw new JsonMismatchException(path + "." + name, "missing required value");
        }
        return null;
      }
      Object value = adapter.read(in);
      boolean containsNull =
          switch (value) {
            case List<?> list -> hasNullElement(list);
            case Map<?, ?> map -> hasNullElement(map.values());
            case null, default -> false;
          };
      if (containsNull) {
        throw new JsonMismatchException(path + "." + name, "null among the elements");
      }
      return value;
    }

    private static boolean hasNullElement(Collection<?> elements) {
      for (Object element : elements) {
        if (element == null) {
          return true;
        }
      }
      return false;
    }

    /**
     * Returns the value to use when the JSON lacks this component: null if the component is
     * optional, and its default value otherwise.
     *
     * @throws JsonMismatchException if the component is required and has no default
     */
    @Nullable Object valueIfMissing(String path) {
      if (!required) {
        return null;
      }
      if (omittedValue != null) {
        return omittedValue;
      }
      throw new JsonMismatchException(path + "." + name, "missing required value");
    }
  }

  /**
   * Streams a record to and from JSON, one member at a time. Gson's own adapter is not used,
   * because detecting missing members would then need a JSON tree of each record, copied once for
   * each enclosing record.
   */
  private static final class RecordAdapter<T> extends TypeAdapter<T> {
    private final Constructor<?> constructor;
    private final @Nullable String variantTag;
    private final boolean isPartOfSpec;
    private final List<Part> parts;
    private final Map<String, Part> partsByName = new HashMap<>();

    private RecordAdapter(Gson gson, Class<? super T> rawType, boolean omitsEmpty) {
      RecordComponent[] components = rawType.getRecordComponents();
      Part[] all = new Part[components.length];
      for (int i = 0; i < all.length; i++) {
        all[i] = Part.of(i, components[i], gson, omitsEmpty);
        partsByName.put(all[i].name(), all[i]);
      }
      parts = List.of(all);
      constructor = canonicalConstructorOf(rawType, components);
      variantTag = SealedTypes.tagOf(rawType);
      isPartOfSpec = rawType.getPackageName().equals(Score.class.getPackageName());
    }

    private static Constructor<?> canonicalConstructorOf(
        Class<?> rawType, RecordComponent[] components) {
      try {
        Constructor<?> found =
            rawType.getDeclaredConstructor(
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class[]::new));
        found.setAccessible(true);
        return found;
      } catch (NoSuchMethodException e) {
        throw new IllegalStateException("every record has its canonical constructor", e);
      }
    }

    @Override
    public void write(JsonWriter out, @Nullable T value) throws IOException {
      if (value == null) {
        out.nullValue();
        return;
      }
      out.beginObject();
      if (variantTag != null) {
        out.name(SealedTypes.TAG).value(variantTag);
      }
      for (Part part : parts) {
        part.writeMember(out, value);
      }
      out.endObject();
    }

    @Override
    public @Nullable T read(JsonReader in) throws IOException {
      if (in.peek() == JsonToken.NULL) {
        in.nextNull();
        return null;
      }
      String path = in.getPath();
      if (in.peek() != JsonToken.BEGIN_OBJECT) {
        throw new JsonMismatchException(path, "an object was expected");
      }
      return constructRecord(readComponentValues(in, path), path);
    }

    private @Nullable Object[] readComponentValues(JsonReader in, String path) throws IOException {
      @Nullable Object[] values = new Object[parts.size()];
      boolean[] seen = new boolean[values.length];
      in.beginObject();
      while (in.hasNext()) {
        String name = in.nextName();
        Part part = partsByName.get(name);
        if (part == null) {
          // Reject unknown keys in a spec, instead of skipping them. For example, if a later
          // version added a key that prevents a service from running twice, this version would
          // ignore the key and silently drop it from the stored spec.
          if (isPartOfSpec && !name.equals(SealedTypes.TAG)) {
            throw JsonMismatchException.ofUnknownName(path + "." + name, "unknown key of the spec");
          }
          in.skipValue();
        } else {
          values[part.index()] = part.readValue(in, path);
          seen[part.index()] = true;
        }
      }
      in.endObject();
      for (Part part : parts) {
        if (!seen[part.index()]) {
          values[part.index()] = part.valueIfMissing(path);
        }
      }
      return values;
    }

    @SuppressWarnings("unchecked") // The cast is safe, because the constructor belongs to T.
    private T constructRecord(@Nullable Object[] values, String path) {
      try {
        return (T) constructor.newInstance(values);
      } catch (ReflectiveOperationException | IllegalArgumentException e) {
        throw new JsonMismatchException(path, JsonMismatchException.innermostMessage(e), e);
      }
    }
  }
}
