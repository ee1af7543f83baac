package dev.handoff.ui.status;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.json.Json;
import dev.handoff.events.text.Kebab;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects journal entries.
 *
 * @param names a group and its members; empty for any
 * @param node null for any
 * @param kinds from {@link #allKinds()}; empty for any
 * @param since null for no limit
 */
public record JournalFilter(
    Set<String> names, @Nullable String node, Set<String> kinds, @Nullable Instant since) {

  private static final Set<String> GROUP_FIELDS = Set.of("group", "resource", "target");
  private static final Set<String> NODE_FIELDS = Set.of("node", "from", "to", "goesTo");

  public JournalFilter {
    names = Set.copyOf(names);
    kinds = Set.copyOf(kinds);
  }

  /** Returns the event kinds, as named in JSON and {@code --kind}. */
  public static List<String> allKinds() {
    return Arrays.stream(ClusterEvent.class.getPermittedSubclasses())
        .map(Kebab::of)
        .sorted()
        .toList();
  }

  /** Returns whether every entry matches. */
  public boolean isEmpty() {
    return names.isEmpty() && node == null && kinds.isEmpty() && since == null;
  }

  /** Returns whether the entry matches. */
  public boolean matches(JournalEntry entry) {
    JsonObject event =
        JsonParser.parseString(Json.write(entry.details(), ClusterEvent.class)).getAsJsonObject();
    return (since == null || !entry.at().isBefore(since))
        && (kinds.isEmpty() || kinds.contains(event.get("type").getAsString()))
        && (names.isEmpty() || hasFieldWithValue(event, GROUP_FIELDS, names))
        && (node == null || hasFieldWithValue(event, NODE_FIELDS, Set.of(node)));
  }

  /** Whether a member of one of these names, at any depth, has one of these values. */
  private static boolean hasFieldWithValue(
      JsonObject object, Set<String> fieldNames, Set<String> values) {
    for (var field : object.entrySet()) {
      JsonElement value = field.getValue();
      boolean matches =
          fieldNames.contains(field.getKey())
              && value.isJsonPrimitive()
              && values.contains(value.getAsString());
      if (matches
          || (value.isJsonObject()
              && hasFieldWithValue(value.getAsJsonObject(), fieldNames, values))) {
        return true;
      }
    }
    return false;
  }
}
