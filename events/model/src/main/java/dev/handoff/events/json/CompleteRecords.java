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
 * Refuses a record that lacks a component not declared {@code @Nullable}, including numbers and
 * booleans: Gson would read a missing epoch as zero. Lists and maps must not contain null. They may
 * be missing: empty ones are omitted, because a beat is written every second or two. So may a
 * boolean that is {@link OmittedIfFalse}.
 */
final class CompleteRecords implements TypeAdapterFactory {

  private final boolean omitsEmpty;

  /**
   * Creates the factory.
   *
   * @param omitsEmpty false to write every member that is not null, as scripts expect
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
   * The metadata of a component. It is looked up once, because reflection is slow.
   *
   * @param omittedValue the value that is not written, and that a missing member stands for; null:
   *     none
   */
  private record Part(
      int index,
      String name,
      Method accessor,
      TypeAdapter<Object> adapter,
      boolean required,
      @Nullable Object omittedValue) {

    @SuppressWarnings("unchecked") // What the accessor returns is of the component's type.
    static Part of(int index, RecordComponent component, Gson gson, boolean omitsEmpty) {
      Method accessor = component.getAccessor();
      accessor.setAccessible(true); // Records may be nested in classes that hide them.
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

    /** Refuses null for a required component, and as an element of a list or map. */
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

    /** Restores an omitted value, and refuses any other missing required component. */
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
   * Reads and writes member by member. To find missing members, Gson's own adapter would need a
   * tree of each record, copied once for each enclosing record.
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
          // A later version has a key that keeps a service from running twice. This version would
          // ignore it, and drop it from the stored spec without a word.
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

    @SuppressWarnings("unchecked") // It is the constructor of T.
    private T constructRecord(@Nullable Object[] values, String path) {
      try {
        return (T) constructor.newInstance(values);
      } catch (ReflectiveOperationException | IllegalArgumentException e) {
        throw new JsonMismatchException(path, JsonMismatchException.innermostMessage(e), e);
      }
    }
  }
}
