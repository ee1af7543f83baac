package dev.handoff.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.handoff.commands.doctor.Check;
import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Score;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.report.GroupAvailability;
import dev.handoff.ui.status.ClusterHealth;
import dev.handoff.ui.status.ClusterView;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * The names that docs/reference/stability.md promises to keep, and the types of JSON fields. {@code
 * stable-names.txt} has those of all releases. Lines are added to it, and never removed. Only the
 * names of Java types may be changed there, because no JSON contains them.
 *
 * <p>{@code JsonOutputTest} pins the fields that the commands add to these records, and {@code
 * StableMetricsTest} pins the labels of the beacon's metrics.
 */
class StableNamesTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path PROMISED = Path.of("src/test/resources/stable-names.txt");
  private static final Path SCHEMAS =
      ROOT.resolve("events/config/src/main/resources/dev/handoff/config");

  private static final Pattern NAME = Pattern.compile("`([^`]+)`");

  /** Matches the command that is documented but not stable, and its options. */
  private static final Pattern UNSTABLE = Pattern.compile("handoff man( .*)?");

  private static final List<Class<?>> STORED =
      List.of(ClusterRecord.class, JournalEntry.class, Orders.class, Plan.class, Beat.class);
  private static final List<Class<?>> PRINTED =
      List.of(
          ClusterView.class,
          ClusterHealth.class,
          ClusterHealth.ProblemKind.class,
          PlacementExplanation.class,
          GroupAvailability.class,
          Check.class);
  private static final Map<Class<?>, String> SCALARS =
      Map.ofEntries(
          Map.entry(String.class, "string"),
          Map.entry(Instant.class, "time"),
          Map.entry(Duration.class, "duration"),
          Map.entry(Lifetime.class, "lifetime"),
          Map.entry(boolean.class, "boolean"),
          Map.entry(Boolean.class, "boolean"),
          Map.entry(int.class, "number"),
          Map.entry(Integer.class, "number"),
          Map.entry(long.class, "number"),
          Map.entry(Long.class, "number"),
          Map.entry(Score.class, "number"));

  private final Set<String> names = new TreeSet<>();
  private final Set<Class<?>> visited = new HashSet<>();

  /** The members that a stored record must have to be readable, by the name of the record. */
  private final Map<String, List<String>> requiredMembers = new TreeMap<>();

  @Test
  void everyPromiseIsKept() throws IOException {
    List<String> promised = Files.readAllLines(PROMISED);
    STORED.forEach(this::addMembers);
    List<String> newlyRequired = findNewlyRequiredMembers(promised);
    PRINTED.forEach(this::addMembers);
    addKeys("cluster.yaml", "cluster-spec.schema.json");
    addKeys("beacon.yaml", "beacon.schema.json");
    for (String page : List.of("alerts", "commands", "doctor", "metrics", "settings", "status")) {
      addDocumented(page);
    }
    names.removeIf(UNSTABLE.asMatchPredicate());

    assertEquals(
        List.of(),
        promised.stream().filter(name -> !names.contains(name)).toList(),
        "these have gone or changed their type");
    assertEquals(
        List.of(),
        newlyRequired,
        "data of an earlier version lacks these members and would be unreadable; make them @Nullable");
    if (System.getProperty("handoff.stored") != null) {
      Files.write(PROMISED, names);
    }
  }

  /** Returns the required members that have been added to a record since its last release. */
  private List<String> findNewlyRequiredMembers(List<String> promised) {
    return requiredMembers.entrySet().stream()
        .filter(record -> promised.contains(record.getKey()))
        .flatMap(record -> record.getValue().stream())
        .filter(member -> !promised.contains(member))
        .toList();
  }

  /** Adds the keys of a schema, each with the mapping that it is in, and their fixed values. */
  private void addKeys(String file, String schema) throws IOException {
    addKeys(file + " ", JsonParser.parseString(Files.readString(SCHEMAS.resolve(schema))));
  }

  private void addKeys(String path, JsonElement schema) {
    if (schema.isJsonArray()) {
      schema.getAsJsonArray().forEach(each -> addKeys(path, each));
    } else if (schema.isJsonObject()) {
      schema
          .getAsJsonObject()
          .asMap()
          .forEach((keyword, value) -> {
            switch (keyword) {
              case "properties", "$defs" ->
                  value
                      .getAsJsonObject()
                      .asMap()
                      .forEach((key, inner) -> {
                        if (keyword.equals("properties")) {
                          names.add(path + "/" + key);
                        }
                        addKeys(path + "/" + key, inner);
                      });
              case "enum" -> value.getAsJsonArray().forEach(word -> names.add(path + ": " + word));
              case "const" -> names.add(path + ": " + value);
              default -> addKeys(path, value);
            }
          });
    }
  }

  /** Adds the JSON members, variants and words of a type, and of all types in it. */
  private void addMembers(Type type) {
    if (type instanceof ParameterizedType collection) {
      List.of(collection.getActualTypeArguments()).forEach(this::addMembers);
    } else if (type instanceof Class<?> known
        && !SCALARS.containsKey(known)
        && visited.add(known)) {
      String name = nameOf(known);
      if (known.isEnum()) {
        for (Object word : known.getEnumConstants()) {
          names.add(name + "=" + Kebab.of((Enum<?>) word));
        }
      } else if (known.isSealed()) {
        for (Class<?> variant : known.getPermittedSubclasses()) {
          names.add(name + "=" + Kebab.of(variant));
          addMembers(variant);
        }
      } else if (known.isRecord()) {
        names.add(name);
        for (RecordComponent member : known.getRecordComponents()) {
          addMember(name, member);
        }
      }
    }
  }

  private void addMember(String record, RecordComponent member) {
    Type type = member.getGenericType();
    boolean isOptional = member.getAnnotatedType().isAnnotationPresent(Nullable.class);
    boolean isFlag = member.isAnnotationPresent(OmittedIfFalse.class);
    String line =
        "%s.%s: %s%s"
            .formatted(
                record,
                member.getName(),
                isOptional ? "optional " : "",
                isFlag ? "flag" : describe(type));
    names.add(line);
    // A missing list or map is read as an empty one, and a missing flag as false.
    if (!isOptional && !isFlag && !(type instanceof ParameterizedType)) {
      requiredMembers.computeIfAbsent(record, _ -> new ArrayList<>()).add(line);
    }
    addMembers(type);
  }

  /** Returns the JSON type of a member, or the name of the Java type that defines its content. */
  private static String describe(Type type) {
    if (type instanceof ParameterizedType collection) {
      return (collection.getRawType().equals(Map.class) ? "map of " : "list of ")
          + describe(List.of(collection.getActualTypeArguments()).getLast());
    }
    return SCALARS.getOrDefault((Class<?>) type, nameOf((Class<?>) type));
  }

  private static String nameOf(Class<?> type) {
    return type.getName().substring(type.getName().lastIndexOf('.') + 1);
  }

  /** Adds the names in the first column of a reference page, and a command before its options. */
  private void addDocumented(String page) throws IOException {
    String place = page;
    for (String line : Files.readAllLines(ROOT.resolve("docs/reference/" + page + ".md"))) {
      if (line.startsWith("## ")) {
        place = line.startsWith("## handoff ") ? line.substring("## ".length()) : page;
        names.add(place);
      } else if (line.startsWith("| `") || line.startsWith("| [`")) {
        for (Matcher name = NAME.matcher(line.substring(0, line.indexOf(" |", 1))); name.find(); ) {
          names.add(place + " " + name.group(1));
        }
      }
    }
  }
}
