package dev.handoff.importer.draft;

import dev.handoff.config.Formats;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Maps each ID of the imported configuration to its name and group in the spec. The name can differ
 * from the ID, because a spec allows fewer characters.
 */
public final class ImportedNames {

  private final Remarks remarks;
  private final Map<String, SpecName> byId = new HashMap<>();
  private final Set<String> usedNames = new HashSet<>();
  private final Map<String, String> nodes = new HashMap<>();

  /**
   * The name and position of a group or a group member in the generated spec.
   *
   * @param name the name of the group or member
   * @param group the name of the member's group, or of the group itself
   * @param indexInGroup the member's 0-based index in its group, or -1 for the group itself
   */
  public record SpecName(String name, String group, int indexInGroup) {}

  public ImportedNames(Remarks remarks) {
    this.remarks = remarks;
  }

  /**
   * Returns a valid, unused spec name for an ID of the imported configuration, and adds a remark if
   * the name differs from the ID.
   */
  public String allocateNameForId(String id, int line) {
    String name = allocateName(id);
    reportIfRenamed(id, name, line);
    return name;
  }

  /** Returns a valid, unused spec name for a resource or probe that the import creates itself. */
  public String allocateName(String preferredName) {
    return reserveUniqueName(sanitize(preferredName, Formats.NAME, "[^A-Za-z0-9_-]"), usedNames);
  }

  /** Records the spec name and group of an imported ID. Later calls for the same ID are ignored. */
  public void register(String id, SpecName specName) {
    byId.putIfAbsent(id, specName);
  }

  /**
   * Returns the spec name and group of an imported ID, or null if the ID's resource is not in the
   * spec.
   */
  public @Nullable SpecName find(String id) {
    return byId.get(id);
  }

  /**
   * Returns a valid, unused spec name for a node, and adds a remark if the name differs from the
   * node's imported ID.
   */
  public String declareNode(String id, int line) {
    Set<String> others = new HashSet<>(nodes.values());
    String name = reserveUniqueName(sanitize(id, Formats.NODE_NAME, "[^A-Za-z0-9._-]"), others);
    nodes.put(id, name);
    reportIfRenamed(id, name, line);
    return name;
  }

  /** Returns a node's name in the spec, or null if the node has not been declared. */
  public @Nullable String findNodeName(String id) {
    return nodes.get(id);
  }

  private void reportIfRenamed(String id, String name, int line) {
    if (!name.equals(id)) {
      remarks.reportChanged(line, Quoting.truncate(id), "its name is now '" + name + "'");
    }
  }

  /** Returns the ID, changed as little as possible to be a valid name of the given format. */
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
