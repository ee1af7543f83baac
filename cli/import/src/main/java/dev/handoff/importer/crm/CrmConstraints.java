package dev.handoff.importer.crm;

import dev.handoff.importer.crm.CrmLexer.Word;
import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Kind;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.OfSets;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.ConfiguredConstraint.ResourceSet;
import dev.handoff.importer.model.ConfiguredConstraint.Where;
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

  private static final Set<String> KINDS = Set.of("mandatory", "optional", "serialize");

  private final List<Word> words;
  private final ConfigurationBuilder builder;
  private final Word id;
  private final Map<String, Setting> settings = new LinkedHashMap<>();
  private int next = 2;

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
    if (words.getFirst().is("location")) {
      location();
    } else if (words.getFirst().is("order")) {
      orderOrColocation(Kind.ORDER);
    } else {
      orderOrColocation(Kind.COLOCATION);
    }
  }

  private void location() throws MalformedConfigurationException {
    List<Word> resources = resources();
    Word first = resources.getFirst();
    builder.about(first.text());
    if (first.text().startsWith("/")) {
      builder.unread(
          id.line(),
          "location " + id.text(),
          "name patterns are not supported: write a location for each group");
      return;
    }
    while (next < words.size() && words.get(next).text().indexOf('=') > 0) {
      setting(words.get(next++), settings);
    }
    if (next < words.size() && words.get(next).is("rule")) {
      rules(resources);
      return;
    }
    Map<String, Setting> own = new LinkedHashMap<>(settings);
    own.put("score", score());
    Word node = take("the name of a node");
    if (next < words.size()) {
      throw words.get(next).unexpected("the end of the constraint");
    }
    add(resources, new Where.On(node.text()), own);
  }

  private List<Word> resources() throws MalformedConfigurationException {
    Word word = take("the name of a resource");
    if (!word.is("{")) {
      return List.of(word);
    }
    List<Word> resources = new ArrayList<>();
    for (Word member = take("'}'"); !member.is("}"); member = take("'}'")) {
      resources.add(member);
    }
    if (resources.isEmpty()) {
      throw word.unexpected("the name of a resource");
    }
    return resources;
  }

  private void rules(List<Word> resources) throws MalformedConfigurationException {
    settings.remove("role");
    while (next < words.size()) {
      Word rule = take("'rule'");
      if (!rule.is("rule")) {
        throw rule.unexpected("'rule'");
      }
      Map<String, Setting> own = new LinkedHashMap<>(settings);
      while (next < words.size() && words.get(next).text().startsWith("$")) {
        Word option = words.get(next++);
        if (!option.text().startsWith("$id=")) {
          setting(new Word(option.text().substring(1), option.line(), 0, false), own);
        }
      }
      if (own.containsKey("id-ref")) {
        builder.unread(
            rule.line(),
            "location " + id.text(),
            "it refers to another rule: import the output of 'cibadmin --query'");
        continue;
      }
      // crm omits a score of INFINITY in some versions.
      boolean scored = next == words.size() || words.get(next).text().endsWith(":");
      Setting score = scored ? score() : new Setting("INFINITY", rule.line());
      own.put(
          score.value().matches("[+-]?(INFINITY|[0-9.]+)") ? "score" : "score-attribute", score);
      int end = next;
      while (end < words.size() && !words.get(end).is("rule")) {
        end++;
      }
      List<Word> expression = words.subList(next, end);
      next = end;
      try {
        add(resources, new Where.By(new CrmRule(rule, expression).read()), own);
      } catch (UnsupportedFeatureException e) {
        builder.unread(rule.line(), "location " + id.text(), "its rule has " + e.getMessage());
      }
    }
  }

  private void add(List<Word> resources, Where where, Map<String, Setting> own)
      throws MalformedConfigurationException {
    for (Word resource : resources) {
      builder.constraint(
          new Location(id.text(), id.line(), resource.text(), where, new Settings(own)));
    }
  }

  private Setting score() throws MalformedConfigurationException {
    Word word = take("a score and a colon");
    if (!word.text().endsWith(":")) {
      throw word.unexpected("a score and a colon");
    }
    return new Setting(plain(word.text().substring(0, word.text().length() - 1)), word.line());
  }

  /** Expands crm's abbreviation of INFINITY. */
  private static String plain(String score) {
    return score.toLowerCase(Locale.ROOT).replaceFirst("^([+-]?)inf(inity)?$", "$1INFINITY");
  }

  private void orderOrColocation(Kind kind) throws MalformedConfigurationException {
    if (words.get(next).text().endsWith(":")) {
      Setting score = score();
      boolean named = KINDS.contains(score.value().toLowerCase(Locale.ROOT));
      settings.put(named ? "kind" : "score", score);
    } else if (kind == Kind.COLOCATION) {
      throw words.get(next).unexpected("a score and a colon");
    }
    List<ResourceSet> sets = new ArrayList<>();
    List<Word> run = new ArrayList<>();
    while (next < words.size()) {
      Word word = words.get(next++);
      if (word.is("(") || word.is("[")) {
        end(run, kind, sets);
        sets.add(bracketed(word, kind));
      } else if (word.text().indexOf('=') > 0) {
        setting(word, settings);
      } else {
        run.add(word);
      }
    }
    if (sets.isEmpty() && run.size() == 2) {
      pair(kind, run.getFirst(), run.getLast());
      return;
    }
    end(run, kind, sets);
    if (sets.stream().mapToInt(set -> set.members().size()).sum() < 2) {
      throw words.getLast().unexpected("two resources or more");
    }
    builder.constraint(new OfSets(id.text(), id.line(), kind, sets, new Settings(settings)));
  }

  private void end(List<Word> run, Kind kind, List<ResourceSet> sets) {
    if (!run.isEmpty()) {
      sets.add(set(run, kind, new LinkedHashMap<>()));
      run.clear();
    }
  }

  private ResourceSet bracketed(Word open, Kind kind) throws MalformedConfigurationException {
    Map<String, Setting> own = new LinkedHashMap<>();
    own.put("sequential", new Setting("false", open.line()));
    if (open.is("[")) {
      own.put("require-all", new Setting("false", open.line()));
    }
    String close = open.is("(") ? ")" : "]";
    List<Word> members = new ArrayList<>();
    for (Word word = take(close); !word.is(close); word = take(close)) {
      if (word.text().indexOf('=') > 0) {
        own.remove(word.text().substring(0, word.text().indexOf('=')));
        setting(word, own);
      } else {
        members.add(word);
      }
    }
    return set(members, kind, own);
  }

  /** Builds a set. A member's suffix after the colon is the role or action of the whole set. */
  private ResourceSet set(List<Word> members, Kind kind, Map<String, Setting> own) {
    List<String> names = new ArrayList<>();
    for (Word member : members) {
      String[] parts = member.text().split(":", 2);
      names.add(parts[0]);
      if (parts.length == 2) {
        own.put(kind == Kind.ORDER ? "action" : "role", new Setting(parts[1], member.line()));
      }
    }
    return new ResourceSet(names, new Settings(own));
  }

  private void pair(Kind kind, Word first, Word second) throws MalformedConfigurationException {
    String one = part(first, kind == Kind.ORDER ? "first-action" : "rsc-role");
    String other = part(second, kind == Kind.ORDER ? "then-action" : "with-rsc-role");
    Settings own = new Settings(settings);
    builder.constraint(
        kind == Kind.ORDER
            ? new Order(id.text(), id.line(), one, other, own)
            : new Colocation(id.text(), id.line(), one, other, own));
  }

  private String part(Word word, String attribute) {
    String[] parts = word.text().split(":", 2);
    if (parts.length == 2) {
      settings.put(attribute, new Setting(parts[1], word.line()));
    }
    return parts[0];
  }

  private static void setting(Word word, Map<String, Setting> into)
      throws MalformedConfigurationException {
    int equals = word.text().indexOf('=');
    if (equals <= 0) {
      throw word.unexpected("name=value");
    }
    String name = word.text().substring(0, equals);
    String value = word.text().substring(equals + 1);
    into.put(name, new Setting(name.equals("score") ? plain(value) : value, word.line()));
  }

  private Word take(String expected) throws MalformedConfigurationException {
    @Nullable Word word = next < words.size() ? words.get(next) : null;
    if (word == null) {
      Word last = words.getLast();
      throw new MalformedConfigurationException(
          last.line(), last.column(), "the constraint ends where " + expected + " is expected");
    }
    next++;
    return word;
  }
}
