package dev.handoff.ui.status;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.controller.alert.PagedEntry;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.WarningKind;
import dev.handoff.events.json.Json;
import dev.handoff.events.text.Kebab;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A filter that selects the journal entries that meet all of its criteria.
 *
 * @param names the group and resource names of which an entry must mention one, or an empty set to
 *     accept any
 * @param node the node that an entry must mention, or null to accept any
 * @param kinds the accepted names from {@link #allKinds()}, or an empty set to accept any. An entry
 *     matches by its event or by the name of its alert
 * @param since the earliest accepted time, or null for no limit
 */
public record JournalFilter(
    Set<String> names, @Nullable String node, Set<String> kinds, @Nullable Instant since) {

  private static final Set<String> GROUP_FIELDS = Set.of("group", "resource", "target");
  private static final Set<String> NODE_FIELDS = Set.of("node", "from", "to", "goesTo");

  public JournalFilter {
    names = Set.copyOf(names);
    kinds = Set.copyOf(kinds);
  }

  /** Returns the names that {@code --kind} accepts: those of events, holds and warnings, sorted. */
  public static List<String> allKinds() {
    return Stream.of(
            Arrays.stream(ClusterEvent.class.getPermittedSubclasses()).map(Kebab::of),
            Arrays.stream(Hold.class.getPermittedSubclasses()).map(Kebab::of),
            Arrays.stream(WarningKind.values()).map(Kebab::of))
        .flatMap(kinds -> kinds)
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns whether the filter has a criterion other than the time. */
  public boolean isSelective() {
    return !names.isEmpty() || node != null || !kinds.isEmpty();
  }

  /** Returns whether the entry meets all criteria of this filter. */
  public boolean matches(JournalEntry entry) {
    JsonObject event =
        JsonParser.parseString(Json.write(entry.details(), ClusterEvent.class)).getAsJsonObject();
    return (since == null || !entry.at().isBefore(since))
        && (kinds.isEmpty()
            || kinds.contains(event.get("type").getAsString())
            || kinds.contains(PagedEntry.anchorFor(entry.details())))
        && (names.isEmpty() || hasFieldWithValue(event, GROUP_FIELDS, names))
        && (node == null || hasFieldWithValue(event, NODE_FIELDS, Set.of(node)));
  }

  /**
   * Returns whether the JSON object, or an object nested in it, has a field with one of the given
   * names and one of the given values.
   */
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
