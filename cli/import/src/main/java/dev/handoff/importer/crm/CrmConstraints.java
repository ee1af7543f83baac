package dev.handoff.importer.crm;

import dev.handoff.importer.crm.CrmLexer.Word;
import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Kind;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.NodeSelector;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.ConfiguredConstraint.ResourceSet;
import dev.handoff.importer.model.ConfiguredConstraint.SetConstraint;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.UnsupportedFeatureException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads one crm constraint statement. */
final class CrmConstraints {

  private static final Set<String> ORDER_KINDS = Set.of("mandatory:", "optional:", "serialize:");

  /** The word by which crm distinguishes a set of at most two resources from a plain constraint. */
  private static final String SET_MARKER = "_rsc_set_";

  private final List<Word> words;
  private final ConfigurationBuilder builder;
  private final Word id;
  private final Map<String, Setting> settings = new LinkedHashMap<>();
  private int nextIndex = 2;

  CrmConstraints(List<Word> words, ConfigurationBuilder builder)
      throws MalformedConfigurationException {
    this.words = words;
    this.builder = builder;
    if (words.size() < 3) {
      throw new MalformedConfigurationException(
          words.getLast().line(), words.getLast().column(), "the constraint is not complete");
    }
    this.id = words.get(1);
  }

  void read() throws MalformedConfigurationException {
    if (words.getFirst().isKeyword("location")) {
      readLocation();
    } else if (words.getFirst().isKeyword("order")) {
      readOrderOrColocation(Kind.ORDER);
    } else {
      readOrderOrColocation(Kind.COLOCATION);
    }
  }

  private void readLocation() throws MalformedConfigurationException {
    List<Word> resources = readResourceNames();
    Word first = resources.getFirst();
    builder.setSubject(first.text());
    if (first.text().startsWith("/")) {
      builder.recordUnsupported(
          id.line(),
          "location " + id.text(),
          "name patterns are not supported: write a location for each group");
      return;
    }
    while (nextIndex < words.size() && words.get(nextIndex).text().indexOf('=') > 0) {
      parseSettingInto(words.get(nextIndex++), settings);
    }
    if (nextIndex < words.size() && words.get(nextIndex).isKeyword("rule")) {
      readLocationRules(resources);
      return;
    }
    Map<String, Setting> ownSettings = new LinkedHashMap<>(settings);
    ownSettings.put("score", readScore());
    Word node = requireNextWord("the name of a node");
    if (nextIndex < words.size()) {
      throw words.get(nextIndex).syntaxError("the end of the constraint");
    }
    addLocationConstraints(resources, new NodeSelector.OnNode(node.text()), ownSettings);
  }

  private List<Word> readResourceNames() throws MalformedConfigurationException {
    Word word = requireNextWord("the name of a resource");
    if (!word.isKeyword("{")) {
      return List.of(word);
    }
    List<Word> resources = new ArrayList<>();
    for (Word member = requireNextWord("'}'");
        !member.isKeyword("}");
        member = requireNextWord("'}'")) {
      resources.add(member);
    }
    if (resources.isEmpty()) {
      throw word.syntaxError("the name of a resource");
    }
    return List.copyOf(resources);
  }

  private void readLocationRules(List<Word> resources) throws MalformedConfigurationException {
    settings.remove("role");
    while (nextIndex < words.size()) {
      Word rule = requireNextWord("'rule'");
      if (!rule.isKeyword("rule")) {
        throw rule.syntaxError("'rule'");
      }
      Map<String, Setting> ownSettings = new LinkedHashMap<>(settings);
      while (nextIndex < words.size() && words.get(nextIndex).text().startsWith("$")) {
        Word option = words.get(nextIndex++);
        if (!option.text().startsWith("$id=")) {
          parseSettingInto(
              new Word(option.text().substring(1), option.line(), 0, false), ownSettings);
        }
      }
      if (ownSettings.containsKey("id-ref")) {
        builder.recordCibNeeded(rule.line(), "location " + id.text(), "it refers to another rule");
        continue;
      }
      // Default to INFINITY if the rule has no score, because some versions of crm omit a score of
      // INFINITY.
      boolean hasScore = nextIndex == words.size() || words.get(nextIndex).text().endsWith(":");
      Setting score = hasScore ? readScore() : new Setting("INFINITY", rule.line());
      ownSettings.put(
          score.value().matches("[+-]?(INFINITY|[0-9.]+)") ? "score" : "score-attribute", score);
      int end = nextIndex;
      while (end < words.size() && !words.get(end).isKeyword("rule")) {
        end++;
      }
      List<Word> expression = words.subList(nextIndex, end);
      nextIndex = end;
      try {
        addLocationConstraints(
            resources, new NodeSelector.ByRule(new CrmRule(rule, expression).read()), ownSettings);
      } catch (UnsupportedFeatureException e) {
        builder.recordUnsupported(
            rule.line(), "location " + id.text(), "its rule has " + e.getMessage());
      }
    }
  }

  private void addLocationConstraints(
      List<Word> resources, NodeSelector where, Map<String, Setting> ownSettings)
      throws MalformedConfigurationException {
    for (Word resource : resources) {
      builder.addConstraint(
          new Location(id.text(), id.line(), resource.text(), where, new Settings(ownSettings)));
    }
  }

  private Setting readScore() throws MalformedConfigurationException {
    Word word = requireNextWord("a score and a colon");
    if (!word.text().endsWith(":")) {
      throw word.syntaxError("a score and a colon");
    }
    return new Setting(
        normalizeScore(word.text().substring(0, word.text().length() - 1)), word.line());
  }

  /**
   * Returns a score as the CIB has it. crm accepts {@code inf} and {@code mandatory} for {@code
   * INFINITY}, and {@code advisory} for 0.
   */
  private static String normalizeScore(String score) {
    return score
        .toLowerCase(Locale.ROOT)
        .replaceFirst("^(?:([+-]?)inf(?:inity)?|mandatory)$", "$1INFINITY")
        .replaceFirst("^advisory$", "0");
  }

  private void readOrderOrColocation(Kind kind) throws MalformedConfigurationException {
    Word first = words.get(nextIndex);
    String label = first.text().toLowerCase(Locale.ROOT);
    if (kind == Kind.ORDER && ORDER_KINDS.contains(label)) {
      settings.put("kind", new Setting(label.replace(":", ""), first.line()));
      nextIndex++;
    } else if (label.endsWith(":") || kind == Kind.COLOCATION) {
      settings.put("score", readScore());
    }
    List<ResourceSet> sets = new ArrayList<>();
    List<Word> pendingMembers = new ArrayList<>();
    boolean isSet = false;
    while (nextIndex < words.size()) {
      Word word = words.get(nextIndex++);
      if (word.isKeyword("(") || word.isKeyword("[")) {
        flushMembersIntoSet(pendingMembers, kind, sets);
        sets.add(readBracketedSet(word, kind));
      } else if (word.text().indexOf('=') > 0) {
        parseSettingInto(word, settings);
      } else if (word.isKeyword(SET_MARKER)) {
        isSet = true;
      } else {
        pendingMembers.add(word);
      }
    }
    if (!isSet && sets.isEmpty() && pendingMembers.size() == 2) {
      addTwoResourceConstraint(kind, pendingMembers.getFirst(), pendingMembers.getLast());
      return;
    }
    flushMembersIntoSet(pendingMembers, kind, sets);
    if (!isSet && sets.stream().mapToInt(set -> set.members().size()).sum() < 2) {
      throw words.getLast().syntaxError("two resources or more");
    }
    builder.addConstraint(
        new SetConstraint(id.text(), id.line(), kind, sets, new Settings(settings)));
  }

  private void flushMembersIntoSet(List<Word> pendingMembers, Kind kind, List<ResourceSet> sets)
      throws MalformedConfigurationException {
    if (!pendingMembers.isEmpty()) {
      sets.add(buildResourceSet(pendingMembers, kind, new LinkedHashMap<>()));
      pendingMembers.clear();
    }
  }

  private ResourceSet readBracketedSet(Word openingBracket, Kind kind)
      throws MalformedConfigurationException {
    Map<String, Setting> ownSettings = new LinkedHashMap<>();
    ownSettings.put("sequential", new Setting("false", openingBracket.line()));
    if (openingBracket.isKeyword("[")) {
      ownSettings.put("require-all", new Setting("false", openingBracket.line()));
    }
    String closingBracket = openingBracket.isKeyword("(") ? ")" : "]";
    List<Word> members = new ArrayList<>();
    for (Word word = requireNextWord(closingBracket);
        !word.isKeyword(closingBracket);
        word = requireNextWord(closingBracket)) {
      if (word.text().indexOf('=') > 0) {
        ownSettings.remove(word.text().substring(0, word.text().indexOf('=')));
        parseSettingInto(word, ownSettings);
      } else {
        members.add(word);
      }
    }
    // Drop sequential=true as crm does, because Pacemaker reads an order differently if it is set.
    if (new Settings(ownSettings).isTrue("sequential")) {
      ownSettings.remove("sequential");
    }
    return buildResourceSet(members, kind, ownSettings);
  }

  /**
   * Builds a resource set. If a member has a suffix, as in {@code db:promote}, the suffix becomes
   * the role or action of the whole set. Reports a set whose members have different suffixes,
   * because crm splits it into several sets, between which other dependencies apply.
   */
  private ResourceSet buildResourceSet(
      List<Word> members, Kind kind, Map<String, Setting> ownSettings)
      throws MalformedConfigurationException {
    if (members.stream().map(word -> word.text().replaceFirst("^[^:]*", "")).distinct().count()
        > 1) {
      builder.recordCibNeeded(
          id.line(),
          words.getFirst().text() + " " + id.text(),
          "a role or an action on only some members of a set changes which resource depends on which");
    }
    List<String> names = new ArrayList<>();
    for (Word member : members) {
      String[] parts = member.text().split(":", 2);
      names.add(parts[0]);
      if (parts.length == 2) {
        ownSettings.put(
            kind == Kind.ORDER ? "action" : "role", new Setting(parts[1], member.line()));
      }
    }
    return new ResourceSet(names, new Settings(ownSettings));
  }

  private void addTwoResourceConstraint(Kind kind, Word first, Word second)
      throws MalformedConfigurationException {
    String firstId =
        parseResourceReference(first, kind == Kind.ORDER ? "first-action" : "rsc-role");
    String secondId =
        parseResourceReference(second, kind == Kind.ORDER ? "then-action" : "with-rsc-role");
    Settings ownSettings = new Settings(settings);
    builder.addConstraint(
        kind == Kind.ORDER
            ? new Order(id.text(), id.line(), firstId, secondId, ownSettings)
            : new Colocation(id.text(), id.line(), firstId, secondId, ownSettings));
  }

  /**
   * Returns the resource ID in a word such as {@code db:promote}, and stores any role or action
   * after the colon in the constraint's settings.
   */
  private String parseResourceReference(Word word, String suffixSettingName) {
    String[] parts = word.text().split(":", 2);
    if (parts.length == 2) {
      settings.put(suffixSettingName, new Setting(parts[1], word.line()));
    }
    return parts[0];
  }

  private static void parseSettingInto(Word word, Map<String, Setting> result)
      throws MalformedConfigurationException {
    int equals = word.text().indexOf('=');
    if (equals <= 0) {
      throw word.syntaxError("name=value");
    }
    String name = word.text().substring(0, equals);
    String value = word.text().substring(equals + 1);
    result.put(
        name, new Setting(name.equals("score") ? normalizeScore(value) : value, word.line()));
  }

  private Word requireNextWord(String expectedDescription) throws MalformedConfigurationException {
    @Nullable Word word = nextIndex < words.size() ? words.get(nextIndex) : null;
    if (word == null) {
      Word last = words.getLast();
      throw new MalformedConfigurationException(
          last.line(),
          last.column(),
          "the constraint ends where " + expectedDescription + " is expected");
    }
    nextIndex++;
    return word;
  }
}
