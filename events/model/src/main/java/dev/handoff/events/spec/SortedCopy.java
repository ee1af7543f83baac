package dev.handoff.events.spec;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable copy of a map, sorted by key. It is used instead of {@code Map.copyOf}, whose
 * iteration order differs between JVM runs, because equal values must always produce the same JSON
 * so that a run can be replayed.
 */
public final class SortedCopy<V> extends AbstractMap<String, V> {

  private final List<Entry<String, V>> entries;

  private SortedCopy(List<Entry<String, V>> entries) {
    this.entries = entries;
  }

  /**
   * Returns an immutable copy of the map, sorted by key, or the map itself if it is already a
   * {@code SortedCopy}.
   *
   * @throws NullPointerException if a key or a value is null
   */
  public static <V> Map<String, V> of(Map<String, V> map) {
    if (map instanceof SortedCopy) {
      return map;
    }
    if (map.isEmpty()) {
      return Collections.emptyMap();
    }
    List<Entry<String, V>> entries = new ArrayList<>(map.size());
    map.forEach((key, value) -> entries.add(Map.entry(key, value)));
    entries.sort(Entry.comparingByKey());
    return new SortedCopy<>(List.copyOf(entries));
  }

  @Override
  public @Nullable V get(Object key) {
    int low = 0;
    int high = entries.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      Entry<String, V> entry = entries.get(middle);
      int order = entry.getKey().compareTo((String) key);
      if (order == 0) {
        return entry.getValue();
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return null;
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  @Override
  public int size() {
    return entries.size();
  }

  @Override
  public void forEach(BiConsumer<? super String, ? super V> action) {
    for (Entry<String, V> entry : entries) {
      action.accept(entry.getKey(), entry.getValue());
    }
  }

  @Override
  public Set<Entry<String, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Entry<String, V>> iterator() {
        return entries.iterator();
      }

      @Override
      public int size() {
        return entries.size();
      }
    };
  }
}
