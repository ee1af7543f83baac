package dev.handoff.placement;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps names to their indexes in an array. It uses a linear search for a short array, and a hash
 * table for a long one.
 */
final class NameIndex {

  private static final int MAX_LINEAR_SEARCH_SIZE = 8;

  private final String[] names;
  private final @Nullable Map<String, Integer> indexByName;

  NameIndex(String[] names) {
    this.names = names;
    this.indexByName = names.length > MAX_LINEAR_SEARCH_SIZE ? buildIndexByName(names) : null;
  }

  private static Map<String, Integer> buildIndexByName(String[] names) {
    Map<String, Integer> indexByName = HashMap.newHashMap(names.length);
    for (int i = 0; i < names.length; i++) {
      indexByName.putIfAbsent(names[i], i);
    }
    return indexByName;
  }

  /** Returns the index of the first occurrence of the name, or -1 if there is no such name. */
  int indexOf(String name) {
    if (indexByName != null) {
      return indexByName.getOrDefault(name, -1);
    }
    for (int i = 0; i < names.length; i++) {
      if (names[i].equals(name)) {
        return i;
      }
    }
    return -1;
  }

  String get(int index) {
    return names[index];
  }
}
