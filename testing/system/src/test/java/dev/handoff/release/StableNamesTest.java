package dev.handoff.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.status.ClusterView;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The names that users' files and scripts depend on, as docs/reference/stability.md promises them.
 * {@code stable-names.txt} has those of all releases. Lines are added to it, and never removed.
 */
class StableNamesTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path PROMISED = Path.of("src/test/resources/stable-names.txt");
  private static final Path SCHEMAS =
      ROOT.resolve("events/config/src/main/resources/dev/handoff/config");

  /** The first cell of a table's row, if it begins with a name. */
  private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| (`[^|]+)\\|");

  private static final Pattern NAME = Pattern.compile("`([^`]+)`");

  private final Set<String> names = new TreeSet<>();

  @Test
  void noPromisedNameHasGone() throws IOException {
    addKeys("cluster.yaml", schema("cluster-spec.schema.json"));
    addKeys("beacon.yaml", schema("beacon.schema.json"));
    addMembers("status", ClusterView.class);
    addMembers("history", JournalEntry.class);
    addDocumented("alerts");
    addDocumented("metrics");
    List<String> promised = Files.readAllLines(PROMISED);

    assertEquals(List.of(), promised.stream().filter(name -> !names.contains(name)).toList());

    if (System.getProperty("handoff.stored") != null) {
      Files.write(PROMISED, names);
    }
  }

  private static JsonElement schema(String file) throws IOException {
    return JsonParser.parseString(Files.readString(SCHEMAS.resolve(file)));
  }

  private void addKeys(String file, JsonElement schema) {
    if (schema.isJsonArray()) {
      schema.getAsJsonArray().forEach(each -> addKeys(file, each));
    } else if (schema.isJsonObject()) {
      Map<String, JsonElement> members = schema.getAsJsonObject().asMap();
      members.forEach((keyword, value) -> {
        if (keyword.equals("properties")) {
          value.getAsJsonObject().keySet().forEach(key -> names.add(file + " key " + key));
        } else if (keyword.equals("enum")) {
          value.getAsJsonArray().forEach(word -> names.add(file + " value " + word.getAsString()));
        }
        addKeys(file, value);
      });
    }
  }

  /** Adds the JSON members and the words of a type. A spec in the journal is a stored format. */
  private void addMembers(String path, Type type) {
    names.add(path);
    if (type instanceof ParameterizedType collection) {
      addMembers(path, List.of(collection.getActualTypeArguments()).getLast());
    } else if (type instanceof Class<?> known && known != ClusterSpec.class) {
      if (known.isEnum()) {
        for (Object word : known.getEnumConstants()) {
          names.add(path + "=" + Kebab.of((Enum<?>) word));
        }
      } else if (known.isSealed()) {
        for (Class<?> variant : known.getPermittedSubclasses()) {
          addMembers(path + "(" + Kebab.of(variant) + ")", variant);
        }
      } else if (known.isRecord()) {
        for (RecordComponent member : known.getRecordComponents()) {
          addMembers(path + "." + member.getName(), member.getGenericType());
        }
      }
    }
  }

  /** Adds the names in the tables of a reference page: alerts, alarms, metrics and log lines. */
  private void addDocumented(String page) throws IOException {
    FIRST_CELL
        .matcher(Files.readString(ROOT.resolve("docs/reference/" + page + ".md")))
        .results()
        .flatMap(cell -> NAME.matcher(cell.group(1)).results())
        .forEach(name -> names.add(page + " " + name.group(1)));
  }
}
