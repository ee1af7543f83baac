package dev.handoff.config;

import dev.handoff.events.spec.Score;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads typed values from one YAML mapping. It records which keys the caller has read, so that
 * {@link #reportUnknownKeys} can report all other keys as unknown.
 *
 * <p>The readers of a cluster spec use the overloads without a format or range, because {@link
 * SpecChecks} validates the values later. Readers of other files have no separate validator, and
 * pass the format or range here.
 */
public final class Fields {

  /** One entry of the mapping: the key, the key's position in the file, and the value. */
  public record Entry(String key, Place place, Node value) {}

  private static final String MERGE_KEY = "<<";

  private final Node source;
  private final String label;
  private final Place place;
  private final Problems problems;
  private final Scalars scalars;
  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final Set<String> knownKeys = new LinkedHashSet<>();
  private boolean readable = true;

  private Fields(Node source, String label, Problems problems) {
    this.source = source;
    this.label = label;
    this.place = Place.of(source);
    this.problems = problems;
    this.scalars = new Scalars(problems);
  }

  /**
   * Returns the fields of a YAML mapping. If the node is not a mapping, reports that once, and
   * suppresses later errors about missing keys.
   *
   * @param label the name of the mapping in error messages, for example {@code group 'front'}
   */
  public static Fields of(Node node, String label, Problems problems) {
    Fields fields = new Fields(node, label, problems);
    if (!(node instanceof MappingNode mapping) || !node.getTag().equals(Tag.MAP)) {
      fields.readable = false;
      problems.add(
          fields.place,
          label + " is " + Scalars.describeNodeType(node),
          "expected a mapping of keys to values");
    } else {
      mapping.getValue().forEach(fields::addEntry);
    }
    return fields;
  }

  /**
   * Returns the fields of a YAML mapping like {@link #of}, but treats an empty value as an empty
   * mapping.
   */
  static Fields ofOptional(Node node, String label, Problems problems) {
    return Scalars.isNull(node) ? new Fields(node, label, problems) : of(node, label, problems);
  }

  /**
   * Returns a copy that has a more specific name in error messages, and treats the given keys as
   * already read.
   */
  Fields withLabel(String newLabel, String... keysAlreadyRead) {
    Fields fields = new Fields(source, newLabel, problems);
    fields.entries.putAll(entries);
    fields.knownKeys.addAll(List.of(keysAlreadyRead));
    fields.readable = readable;
    return fields;
  }

  private void addEntry(NodeTuple tuple) {
    Node keyNode = tuple.getKeyNode();
    Place keyPlace = Place.of(keyNode);
    if (!(keyNode instanceof ScalarNode scalar)) {
      String message = label + " has " + Scalars.describeNodeType(keyNode) + " as a key";
      problems.add(keyPlace, message, "keys must be strings");
      return;
    }
    String key = scalar.getValue();
    if (key.equals(MERGE_KEY)) {
      // Suppress errors about missing keys, because the unsupported merge might have supplied them.
      readable = false;
      problems.add(
          keyPlace, label + " has a merge key '<<'", "YAML 1.2 has none: write the keys out");
      return;
    }
    Entry first = entries.putIfAbsent(key, new Entry(key, keyPlace, tuple.getValueNode()));
    if (first != null) {
      String twice = " appears twice in " + label + ", first at " + first.place();
      problems.add(keyPlace, Problems.quote(key) + twice, "each key once");
    }
  }

  /**
   * Returns whether the YAML node is a plain mapping without a merge key, so that all its keys
   * could be read.
   */
  public boolean isReadable() {
    return readable;
  }

  /** Returns the position in the file where the mapping starts. */
  public Place place() {
    return place;
  }

  /**
   * Returns the position of a key's value, or the position of the mapping if the key is missing.
   */
  public Place placeOf(String key) {
    Entry entry = entries.get(key);
    return entry == null ? place : Place.of(entry.value());
  }

  /** Returns whether the mapping has the key, without marking the key as read. */
  public boolean has(String key) {
    return entries.containsKey(key);
  }

  /** Returns all entries, for mappings with user-defined keys. */
  public Collection<Entry> entries() {
    return entries.values();
  }

  /** Returns the value of a key, or null if the key is missing, and marks the key as read. */
  public @Nullable Node optionalValue(String key) {
    knownKeys.add(key);
    Entry entry = entries.get(key);
    return entry == null ? null : entry.value();
  }

  /**
   * Returns the value of a required key. If the key is missing, reports a problem and returns null.
   */
  public @Nullable Node requiredValue(String key) {
    Node node = optionalValue(key);
    if (node == null && readable) {
      problems.add(place, label + " has no '" + key + "'", "'" + key + "' is required");
    }
    return node;
  }

  /**
   * Reads a required string. If it is missing or has the wrong format, reports a problem and
   * returns an empty string.
   */
  public String readText(String key, Formats format) {
    Node node = requiredValue(key);
    return node == null ? "" : scalars.readText(node, describeKey(key), format);
  }

  String readText(String key) {
    return readText(key, Formats.ANY);
  }

  @Nullable String readOptionalText(String key) {
    return readOptionalText(key, Formats.ANY);
  }

  /**
   * Reads a string, or returns null if the key is missing. If the value is invalid, reports a
   * problem and returns an empty string.
   */
  public @Nullable String readOptionalText(String key, Formats format) {
    Node node = optionalValue(key);
    return node == null ? null : scalars.readText(node, describeKey(key), format);
  }

  /**
   * Reads any scalar as a string, even an unquoted number, or returns null if the key is missing.
   * If the value is invalid, reports a problem and returns an empty string.
   */
  public @Nullable String readOptionalScalarText(String key) {
    Node node = optionalValue(key);
    return node == null ? null : scalars.readScalarText(node, describeKey(key));
  }

  /**
   * Reads a duration within an inclusive range, or returns the default if the key is missing. If
   * the value is invalid, reports a problem and returns zero.
   */
  public Duration readDuration(String key, Duration defaultValue, Duration min, Duration max) {
    Node node = optionalValue(key);
    return node == null ? defaultValue : scalars.readDuration(node, describeKey(key), min, max);
  }

  Duration readDuration(String key, Duration defaultValue) {
    return readDuration(key, defaultValue, Duration.ZERO, ChronoUnit.FOREVER.getDuration());
  }

  @Nullable Duration readOptionalDuration(String key) {
    return optionalValue(key) == null ? null : readDuration(key, Duration.ZERO);
  }

  @Nullable Integer readOptionalInteger(String key) {
    return readOptionalInteger(key, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  /** Reads an integer within an inclusive range, or returns null if the key is missing. */
  public @Nullable Integer readOptionalInteger(String key, int min, int max) {
    Node node = optionalValue(key);
    return node == null ? null : (Integer) scalars.readInteger(node, describeKey(key), min, max);
  }

  /** Reads an integer within an inclusive range, or returns the default if the key is missing. */
  public int readInteger(String key, int defaultValue, int min, int max) {
    Integer value = readOptionalInteger(key, min, max);
    return value == null ? defaultValue : value;
  }

  int readInteger(String key, int defaultValue) {
    return readInteger(key, defaultValue, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  Score readScore(String key) {
    Node node = requiredValue(key);
    return node == null ? Score.ZERO : scalars.readScore(node, describeKey(key));
  }

  Score readScore(String key, Score defaultValue) {
    Node node = optionalValue(key);
    return node == null ? defaultValue : scalars.readScore(node, describeKey(key));
  }

  boolean readBoolean(String key, boolean defaultValue) {
    Node node = optionalValue(key);
    return node == null ? defaultValue : scalars.readBoolean(node, describeKey(key));
  }

  /** Returns the boolean value of a key, or null if the key is missing. */
  @Nullable Boolean readOptionalBoolean(String key) {
    Node node = optionalValue(key);
    return node == null ? null : (Boolean) scalars.readBoolean(node, describeKey(key));
  }

  /**
   * Reads an enum constant that is written in kebab case, or returns the default if the key is
   * missing.
   */
  public <E extends Enum<E>> E readEnum(String key, E defaultValue) {
    E value = readOptionalEnum(key, defaultValue.getDeclaringClass());
    return value == null ? defaultValue : value;
  }

  <E extends Enum<E>> @Nullable E readOptionalEnum(String key, Class<E> type) {
    Node node = optionalValue(key);
    return node == null ? null : scalars.readEnum(node, describeKey(key), type);
  }

  /**
   * Reads a required value that must be one of the given choices. If it is missing or invalid,
   * reports a problem and returns null.
   */
  public @Nullable String readOneOf(String key, Collection<String> choices) {
    Node node = requiredValue(key);
    return node == null ? null : scalars.readOneOf(node, describeKey(key), choices);
  }

  /**
   * Returns the elements of a required list. Reports a problem if the value is missing, empty or
   * not a list.
   */
  public List<Node> readRequiredList(String key, String example) {
    Node node = requiredValue(key);
    return node == null ? List.of() : readNonEmptyList(node, key, example);
  }

  /**
   * Returns the elements of a list that may be empty. Reports a problem if the node is not a list.
   */
  List<Node> readList(Node node, String key, String example) {
    if (!(node instanceof SequenceNode sequence) || !node.getTag().equals(Tag.SEQ)) {
      problems.add(
          Place.of(node),
          describeKey(key) + " is " + Scalars.describeNodeType(node),
          "a list: " + example);
      return List.of();
    }
    return sequence.getValue();
  }

  /**
   * Returns the elements of a list. Reports a problem if the node is not a list, or if the list is
   * empty.
   */
  public List<Node> readNonEmptyList(Node node, String key, String example) {
    List<Node> elements = readList(node, key, example);
    if (elements.isEmpty() && node instanceof SequenceNode) {
      problems.add(
          Place.of(node), describeKey(key) + " is an empty list", "at least one: " + example);
    }
    return elements;
  }

  /** Reads a required, non-empty list of strings that must all have the given format. */
  public List<String> readTextList(String key, Formats format, String example) {
    return readRequiredList(key, example).stream()
        .map(each -> readTextElement(each, key, format))
        .toList();
  }

  /**
   * Reads one list element as a string of the given format. The key names the list in error
   * messages.
   */
  public String readTextElement(Node node, String key, Formats format) {
    return scalars.readText(node, "an element of " + describeKey(key), format);
  }

  /** Reads a required command, which is a list of a program and its arguments. */
  public List<String> readCommand(String key) {
    Node node = requiredValue(key);
    return node == null ? List.of() : readCommand(node, key);
  }

  /**
   * Reads a YAML node as a list of a program and its arguments. The key names the command in error
   * messages.
   */
  public List<String> readCommand(Node node, String key) {
    List<String> words = new ArrayList<>();
    for (Node word : readNonEmptyList(node, key, "[/path/to/program, argument]")) {
      words.add(scalars.readScalarText(word, "an argument in " + describeKey(key)));
      if (words.size() == 1 && word instanceof ScalarNode program && isBlankText(program)) {
        problems.add(Place.of(word), describeKey(key) + " names no program", "[/path/to/program]");
      }
    }
    return words;
  }

  private static boolean isBlankText(ScalarNode node) {
    return !Scalars.isNull(node) && node.getValue().isBlank();
  }

  /** Reads a mapping of user-defined names to strings. */
  SortedMap<String, String> readStringMap(String key) {
    SortedMap<String, String> strings = new TreeMap<>();
    Node node = optionalValue(key);
    if (node != null) {
      for (Entry entry : of(node, describeKey(key), problems).entries()) {

        String valueLabel = Problems.quote(entry.key()) + " in " + describeKey(key);
        strings.put(entry.key(), scalars.readScalarText(entry.value(), valueLabel));
      }
    }
    return strings;
  }

  /** Reports every key that the caller has not read as unknown, and suggests the intended key. */
  public void reportUnknownKeys() {
    for (Entry entry : entries.values()) {
      if (!knownKeys.contains(entry.key()) && !problems.hasReachedLimit()) {
        problems.add(
            entry.place(),
            "unknown key " + Problems.quote(entry.key()) + " in " + label,
            Suggestion.describeAlternatives(entry.key(), knownKeys));
        Optional<String> intendedKey =
            Suggestion.findNearest(entry.key(), knownKeys).filter(key -> !has(key));
        if (intendedKey.isPresent() && source instanceof MappingNode mapping) {
          problems.markLastProblemAsTypo(new Typo(mapping, entry.place(), intendedKey.get()));
        }
      }
    }
  }

  String describeKey(String key) {
    return "'" + key + "' of " + label;
  }
}
