package dev.handoff.simulation.chaos;

import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.spec.ClusterSpec;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the record types of the spec by reflection. */
final class SpecRecords {

  private SpecRecords() {}

  /** Returns the spec's record types that these types can contain, including all variants. */
  static Set<Class<?>> reachableFrom(Class<?>... roots) {
    Set<Class<?>> types = new HashSet<>();
    Stream.of(roots).forEach(root -> collectTypes(root, types));
    types.removeIf(type ->
        !type.isRecord() || !type.getPackageName().equals(ClusterSpec.class.getPackageName()));
    return types;
  }

  /** Returns the types of those records within a value that have no optional component set. */
  static Set<Class<?>> findWithoutOptionalValues(@Nullable Object value)
      throws ReflectiveOperationException {
    Set<Class<?>> types = new HashSet<>();
    if (value instanceof Map<?, ?> map) {
      types.addAll(findWithoutOptionalValues(map.values()));
    } else if (value instanceof Collection<?> elements) {
      for (Object element : elements) {
        types.addAll(findWithoutOptionalValues(element));
      }
    } else if (value instanceof Record) {
      boolean hasOptionalValue = false;
      for (RecordComponent component : value.getClass().getRecordComponents()) {
        Object member = component.getAccessor().invoke(value);
        hasOptionalValue |= isOptionalAndSet(component, member);
        types.addAll(findWithoutOptionalValues(member));
      }
      if (!hasOptionalValue) {
        types.add(value.getClass());
      }
    }
    return types;
  }

  private static boolean isOptionalAndSet(RecordComponent component, @Nullable Object value) {
    return component.isAnnotationPresent(OmittedIfFalse.class)
        ? value instanceof Boolean flag && flag
        : value != null && component.getAnnotatedType().isAnnotationPresent(Nullable.class);
  }

  private static void collectTypes(Type type, Set<Class<?>> found) {
    if (type instanceof ParameterizedType generic) {
      Stream.of(generic.getActualTypeArguments()).forEach(each -> collectTypes(each, found));
    } else if (type instanceof Class<?> plain && found.add(plain)) {
      if (plain.isSealed()) {
        Stream.of(plain.getPermittedSubclasses()).forEach(each -> collectTypes(each, found));
      } else if (plain.isRecord()) {
        Stream.of(plain.getRecordComponents())
            .forEach(component -> collectTypes(component.getGenericType(), found));
      }
    }
  }
}
