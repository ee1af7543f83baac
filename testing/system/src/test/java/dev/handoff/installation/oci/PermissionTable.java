package dev.handoff.installation.oci;

import com.google.gson.Gson;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.yaml.snakeyaml.Yaml;

/**
 * Verbs and operations from Oracle's policy reference, in {@code permissions.yaml}.
 *
 * @param verbs for each kind of resource what each verb adds to those before it
 * @param families kinds that stand for several others
 * @param operations what each of them asks for, perhaps on a condition
 */
record PermissionTable(
    Map<String, Map<String, List<String>>> verbs,
    Map<String, List<String>> families,
    Map<String, List<String>> operations) {

  /** From the weakest to the strongest: each includes those before it. */
  static final List<String> VERBS = List.of("inspect", "read", "use", "manage");

  private static final PermissionTable TABLE = load("permissions.yaml", PermissionTable.class);

  /** Reads a file of YAML beside this class. */
  static <T> T load(String name, Class<T> type) {
    InputStream file = PermissionTable.class.getResourceAsStream(name);
    Object content = new Yaml().load(Objects.requireNonNull(file, name));
    Gson gson = new Gson();
    return gson.fromJson(gson.toJsonTree(content), type);
  }

  /**
   * The permissions that a verb includes for a kind of resource.
   *
   * @throws IllegalArgumentException if the table does not know the kind
   */
  static Set<String> of(String verb, String type) {
    Set<String> permissions = new TreeSet<>();
    for (String kind : TABLE.families.getOrDefault(type, List.of(type))) {
      Map<String, List<String>> known = known(TABLE.verbs, kind);
      for (String weaker : VERBS.subList(0, VERBS.indexOf(verb) + 1)) {
        permissions.addAll(known.getOrDefault(weaker, List.of()));
      }
    }
    return permissions;
  }

  /**
   * The permissions that an operation asks for.
   *
   * @param parts what the request has, such as {@code header if-match}
   * @throws IllegalArgumentException if the table does not know the operation
   */
  static Set<String> askedBy(String operation, Set<String> parts) {
    Set<String> permissions = new TreeSet<>();
    for (String rule : known(TABLE.operations, operation)) {
      String[] words = rule.split(" ", 3);
      if (words.length == 1 || words[1].equals("if") == parts.contains(words[2])) {
        permissions.add(words[0]);
      }
    }
    return permissions;
  }

  private static <V> V known(Map<String, V> table, String name) {
    V value = table.get(name);
    if (value == null) {
      throw new IllegalArgumentException(
          "permissions.yaml does not know %s; look it up in Oracle's policy reference"
              .formatted(name));
    }
    return value;
  }
}
