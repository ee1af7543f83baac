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
 * One mapping of the file. A key counts as known once it has been read, so after the last read
 * {@link #refuseUnknown} can report the unknown keys.
 *
 * <p>The readers of a spec use the methods without a form or range, and leave those to {@link
 * SpecChecks}. Other files have no validator, and give their rules here.
 */
public final class Fields {

  /** A key with its value. */
  public record Entry(String key, Place place, Node value) {}

  private static final String MERGE = "<<";

  /** Keys that builds before the first release had, each with its present name. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "isolation", "self-fencing",
          "standby-check", "backup-check",
          "beat", "heartbeat",
          "otherwise", "fallback");

  private final Node source;
  private final String what;
  private final Place place;
  private final Problems problems;
  private final Scalars scalars;
  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final Set<String> known = new LinkedHashSet<>();
  private boolean readable = true;

  private Fields(Node source, String what, Problems problems) {
    this.source = source;
    this.what = what;
    this.place = Place.of(source);
    this.problems = problems;
    this.scalars = new Scalars(problems);
  }

  /**
   * Reads a node as a mapping. Any other node is reported, but its missing keys are not.
   *
   * @param what the mapping as messages call it, for example {@code group 'front'}
   */
  public static Fields of(Node node, String what, Problems problems) {
    Fields fields = new Fields(node, what, problems);
    if (!(node instanceof MappingNode mapping) || !node.getTag().equals(Tag.MAP)) {
      fields.readable = false;
      problems.add(
          fields.place,
          what + " is " + Scalars.shape(node),
          "expected a mapping of keys to values");
    } else {
      mapping.getValue().forEach(fields::enter);
    }
    return fields;
  }

  /** Like {@link #of}, but an empty value counts as an empty mapping. */
  static Fields ofOptional(Node node, String what, Problems problems) {
    return Scalars.isNull(node) ? new Fields(node, what, problems) : of(node, what, problems);
  }

  /** Returns a copy with a more specific name for messages. */
  Fields named(String better, String... asked) {
    Fields fields = new Fields(source, better, problems);
    fields.entries.putAll(entries);
    fields.known.addAll(List.of(asked));
    fields.readable = readable;
    return fields;
  }

  private void enter(NodeTuple tuple) {
    Node keyNode = tuple.getKeyNode();
    Place at = Place.of(keyNode);
    if (!(keyNode instanceof ScalarNode scalar)) {
      String wrong = what + " has " + Scalars.shape(keyNode) + " as a key";
      problems.add(at, wrong, "keys must be strings");
      return;
    }
    String key = scalar.getValue();
    if (key.equals(MERGE)) {
      readable = false; // do not report the merged keys as missing
      problems.add(at, what + " has a merge key '<<'", "YAML 1.2 has none: write the keys out");
      return;
    }
    Entry first = entries.putIfAbsent(key, new Entry(key, at, tuple.getValueNode()));
    if (first != null) {
      String twice = " appears twice in " + what + ", first at " + first.place();
      problems.add(at, Problems.quoted(key) + twice, "each key once");
    }
  }

  /** Returns whether the node that was read is a mapping at all. */
  public boolean readable() {
    return readable;
  }

  /** Where the mapping begins. */
  public Place place() {
    return place;
  }

  /** Where a key's value is, or the mapping itself if the key is missing. */
  public Place placeOf(String key) {
    Entry entry = entries.get(key);
    return entry == null ? place : Place.of(entry.value());
  }

  /** Whether a key is present. This does not mark it as known. */
  public boolean has(String key) {
    return entries.containsKey(key);
  }

  /** Returns all entries, for mappings with user-defined keys. */
  public Collection<Entry> entries() {
    return entries.values();
  }

  /** The value of a key, or null if the key is missing. */
  public @Nullable Node optional(String key) {
    known.add(key);
    Entry entry = entries.get(key);
    return entry == null ? null : entry.value();
  }

  /** The value of a key; a missing one is reported and null. */
  public @Nullable Node required(String key) {
    Node node = optional(key);
    if (node == null && readable) {
      problems.add(place, what + " has no '" + key + "'", "'" + key + "' is required");
    }
    return node;
  }

  /** A required text; empty after a problem. */
  public String text(String key, Formats form) {
    Node node = required(key);
    return node == null ? "" : scalars.text(node, describeKey(key), form);
  }

  String text(String key) {
    return text(key, Formats.ANY);
  }

  @Nullable String optionalText(String key) {
    return optionalText(key, Formats.ANY);
  }

  /** A text, or null if it is not there; empty after a problem. */
  public @Nullable String optionalText(String key, Formats form) {
    Node node = optional(key);
    return node == null ? null : scalars.text(node, describeKey(key), form);
  }

  /** A text that may look like a number, or null if it is not there; empty after a problem. */
  public @Nullable String optionalArgument(String key) {
    Node node = optional(key);
    return node == null ? null : scalars.argument(node, describeKey(key));
  }

  /** A duration within a range, both ends included; zero after a problem. */
  public Duration duration(String key, Duration absent, Duration min, Duration max) {
    Node node = optional(key);
    return node == null ? absent : scalars.duration(node, describeKey(key), min, max);
  }

  Duration duration(String key, Duration absent) {
    return duration(key, absent, Duration.ZERO, ChronoUnit.FOREVER.getDuration());
  }

  @Nullable Integer optionalInteger(String key) {
    return optionalInteger(key, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  /** A whole number within a range, or null if it is not there. */
  public @Nullable Integer optionalInteger(String key, int min, int max) {
    Node node = optional(key);
    return node == null ? null : (Integer) scalars.integer(node, describeKey(key), min, max);
  }

  /** A whole number within a range, both ends included. */
  public int integer(String key, int absent, int min, int max) {
    Integer value = optionalInteger(key, min, max);
    return value == null ? absent : value;
  }

  int integer(String key, int absent) {
    return integer(key, absent, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  Score score(String key) {
    Node node = required(key);
    return node == null ? Score.ZERO : scalars.score(node, describeKey(key));
  }

  Score score(String key, Score absent) {
    Node node = optional(key);
    return node == null ? absent : scalars.score(node, describeKey(key));
  }

  boolean bool(String key, boolean absent) {
    Node node = optional(key);
    return node == null ? absent : scalars.bool(node, describeKey(key));
  }

  /** Returns the boolean value of a key, or null if the key is missing. */
  @Nullable Boolean optionalBool(String key) {
    Node node = optional(key);
    return node == null ? null : (Boolean) scalars.bool(node, describeKey(key));
  }

  /** One of an enum's constants, spelt in kebab case. */
  public <E extends Enum<E>> E choice(String key, E absent) {
    Node node = optional(key);
    return node == null
        ? absent
        : scalars.choice(node, describeKey(key), absent.getDeclaringClass());
  }

  /** One of the words, or null if it is missing or wrong, which is then reported. */
  public @Nullable String oneOf(String key, Collection<String> words) {
    Node node = required(key);
    return node == null ? null : scalars.choice(node, describeKey(key), words);
  }

  /** The elements of a list with at least one; a missing or wrong list is reported. */
  public List<Node> list(String key, String example) {
    Node node = required(key);
    return node == null ? List.of() : nonEmptyList(node, key, example);
  }

  /** The elements of a list, of which there may be none. */
  List<Node> elements(Node node, String key, String example) {
    if (!(node instanceof SequenceNode sequence) || !node.getTag().equals(Tag.SEQ)) {
      problems.add(
          Place.of(node), describeKey(key) + " is " + Scalars.shape(node), "a list: " + example);
      return List.of();
    }
    return sequence.getValue();
  }

  /** The elements of a list that has at least one. */
  public List<Node> nonEmptyList(Node node, String key, String example) {
    List<Node> elements = elements(node, key, example);
    if (elements.isEmpty() && node instanceof SequenceNode) {
      problems.add(
          Place.of(node), describeKey(key) + " is an empty list", "at least one: " + example);
    }
    return elements;
  }

  /** A list of texts of one form, at least one. */
  public List<String> texts(String key, Formats form, String example) {
    return list(key, example).stream().map(each -> element(each, key, form)).toList();
  }

  /** One text of the list under a key. */
  public String element(Node node, String key, Formats form) {
    return scalars.text(node, "an element of " + describeKey(key), form);
  }

  /** A program and its arguments. */
  public List<String> command(String key) {
    Node node = required(key);
    return node == null ? List.of() : command(node, key);
  }

  /** A program and its arguments that stand somewhere under a key. */
  public List<String> command(Node node, String key) {
    List<String> words = new ArrayList<>();
    for (Node word : nonEmptyList(node, key, "[/path/to/program, argument]")) {
      words.add(scalars.argument(word, "an argument in " + describeKey(key)));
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
  SortedMap<String, String> strings(String key) {
    SortedMap<String, String> strings = new TreeMap<>();
    Node node = optional(key);
    if (node != null) {
      for (Entry entry : of(node, describeKey(key), problems).entries()) {

        String value = "'" + entry.key() + "' in " + describeKey(key);
        strings.put(entry.key(), scalars.argument(entry.value(), value));
      }
    }
    return strings;
  }

  /** Reports every key that was never read. */
  public void refuseUnknown() {
    for (Entry entry : entries.values()) {
      if (!known.contains(entry.key()) && !problems.full()) {
        Optional<String> renamed =
            Optional.ofNullable(RENAMED.get(entry.key())).filter(known::contains);
        problems.add(
            entry.place(),
            "unknown key " + Problems.quoted(entry.key()) + " in " + what,
            renamed
                .map(key -> "it is now called " + Problems.quoted(key))
                .orElseGet(() -> Suggestion.instead(entry.key(), known)));
        Optional<String> meant =
            renamed.or(() -> Suggestion.nearest(entry.key(), known)).filter(key -> !has(key));
        if (meant.isPresent() && source instanceof MappingNode mapping) {
          problems.suspect(new Typo(mapping, entry.place(), meant.get()));
        }
      }
    }
  }

  private String describeKey(String key) {
    return "'" + key + "' of " + what;
  }
}
