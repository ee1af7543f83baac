package dev.handoff.importer.draft;

import dev.handoff.config.Formats;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Maps configuration ids to their groups and to spec names, which allow fewer characters. */
public final class ImportedNames {

  private final Remarks remarks;
  private final Map<String, SpecName> byId = new HashMap<>();
  private final Set<String> usedNames = new HashSet<>();
  private final Map<String, String> nodes = new HashMap<>();

  /**
   * A group or a group member.
   *
   * @param name its name in the spec
   * @param group its group's name in the spec
   * @param indexInGroup 0-based index in the group; -1 for the group itself
   */
  public record SpecName(String name, String group, int indexInGroup) {}

  public ImportedNames(Remarks remarks) {
    this.remarks = remarks;
  }

  /** Allocates a unique name for a new id. */
  public String allocateNameForId(String id, int line) {
    String name = allocateName(id);
    reportIfRenamed(id, name, line);
    return name;
  }

  /** Allocates a unique name for something that has no id. */
  public String allocateName(String preferredName) {
    return reserveUniqueName(sanitize(preferredName, Formats.NAME, "[^A-Za-z0-9_-]"), usedNames);
  }

  /** Records where an id is in the spec. The first call for an id counts. */
  public void register(String id, SpecName specName) {
    byId.putIfAbsent(id, specName);
  }

  /** Returns the name of an id, or null if it is not in the spec. */
  public @Nullable SpecName find(String id) {
    return byId.get(id);
  }

  /** Allocates a unique name for a node, and reports it if it differs from the id. */
  public String declareNode(String id, int line) {
    Set<String> others = new HashSet<>(nodes.values());
    String name = reserveUniqueName(sanitize(id, Formats.NODE_NAME, "[^A-Za-z0-9._-]"), others);
    nodes.put(id, name);
    reportIfRenamed(id, name, line);
    return name;
  }

  /** Returns the name of a node, or null if it is not declared. */
  public @Nullable String findNodeName(String id) {
    return nodes.get(id);
  }

  private void reportIfRenamed(String id, String name, int line) {
    if (!name.equals(id)) {
      remarks.reportChanged(line, Quoting.truncate(id), "its name is now '" + name + "'");
    }
  }

  /** Makes an id match the form with minimal changes. */
  public static String sanitize(String id, Formats format, String invalidChars) {
    if (format.matches(id)) {
      return id;
    }
    String name = id.replaceAll(invalidChars, "-").replaceFirst("^[^A-Za-z0-9]+", "");
    String truncated = name.length() > 63 ? name.substring(0, 63) : name;
    return format.matches(truncated) ? truncated : "unnamed";
  }

  private static String reserveUniqueName(String name, Set<String> usedNames) {
    String candidate = name;
    for (int i = 2; !usedNames.add(candidate); i++) {
      String suffix = "-" + i;
      candidate = name.substring(0, Math.min(name.length(), 63 - suffix.length())) + suffix;
    }
    return candidate;
  }
}
