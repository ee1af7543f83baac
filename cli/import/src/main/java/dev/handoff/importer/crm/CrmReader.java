package dev.handoff.importer.crm;

import dev.handoff.importer.crm.CrmLexer.Word;
import dev.handoff.importer.crm.CrmStatement.Repeated;
import dev.handoff.importer.model.Agent;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.ConfigurationBuilder.Section;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Clone;
import dev.handoff.importer.model.Entry.Group;
import dev.handoff.importer.model.Entry.Node;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the output of {@code crm configure show}. Also accepts statements prefixed with {@code crm
 * configure}, as found in notes and scripts.
 */
public final class CrmReader {

  private static final Map<String, String> UNSUPPORTED_STATEMENT_REASONS =
      Map.of(
          "fencing_topology", "the controller fences by itself: fence: stop",
          "rsc_ticket", "multi-site clusters are not supported",
          "tag", "constraints name groups and resources",
          "alert", "notifications are sent to the topic in 'alerts'",
          "user", "access is controlled by the cloud's permissions",
          "role", "access is controlled by the cloud's permissions",
          "acl_target", "access is controlled by the cloud's permissions",
          "acl_group", "access is controlled by the cloud's permissions",
          "bundle", "containers are not managed; a service may run one");

  private static final Set<String> STATEMENTS =
      Set.of(
          "node",
          "primitive",
          "group",
          "clone",
          "ms",
          "master",
          "rsc_template",
          "location",
          "colocation",
          "collocation",
          "order",
          "property",
          "rsc_defaults",
          "op_defaults",
          "xml");

  /** The crm commands that control a session and change no configuration. The reader skips them. */
  private static final Set<String> SESSION_COMMANDS =
      Set.of("commit", "end", "verify", "show", "up", "cd", "quit", "exit", "bye");

  /** The ID of the set that a statement changes if it names none, by the statement's keyword. */
  private static final Map<String, String> DEFAULT_SET_IDS =
      Map.of(
          "property", "cib-bootstrap-options",
          "rsc_defaults", "rsc-options",
          "op_defaults", "op-options");

  private static final SettingsSet MAIN_PROPERTIES =
      new SettingsSet("property", "cib-bootstrap-options");

  /** Matches the start of a set of cluster-wide settings in XML. Captures its tag and its ID. */
  private static final Pattern XML_SETTINGS_SET =
      Pattern.compile(
          "<(cluster_property_set|rsc_defaults|op_defaults)\\b.*?\\sid=\"([^\"]*)", Pattern.DOTALL);

  /** The text that {@code crm configure show} prints in place of a password. */
  private static final String MASK = "******";

  private final ConfigurationBuilder builder = new ConfigurationBuilder(Configuration.Format.CRM);
  private final Map<String, Primitive> templates = new HashMap<>();
  private final List<GroupOrClone> groupsAndClones = new ArrayList<>();

  /**
   * A group or clone whose members are still only names. The names are resolved after all
   * statements have been read, because a member may be declared later.
   */
  private record GroupOrClone(String keyword, Word id, List<Word> members, Settings meta) {}

  /**
   * Identifies a set of cluster-wide settings.
   *
   * @param keyword {@code property}, {@code rsc_defaults} or {@code op_defaults}
   */
  private record SettingsSet(String keyword, String id) {}

  /** Reads an element that crm prints as XML because its own syntax cannot express it. */
  @FunctionalInterface
  public interface XmlReader {
    /**
     * Adds the element that starts at {@code line} to the builder.
     *
     * @throws MalformedConfigurationException if the XML is not well-formed, or the element is
     *     invalid
     */
    void read(String xml, int line, ConfigurationBuilder builder)
        throws MalformedConfigurationException;
  }

  private CrmReader() {}

  /** Returns whether a crm statement can start with this word. */
  public static boolean isStatementKeyword(String word) {
    String lower = word.toLowerCase(Locale.ROOT);
    return STATEMENTS.contains(lower)
        || UNSUPPORTED_STATEMENT_REASONS.containsKey(lower)
        || lower.equals("crm");
  }

  /**
   * Parses the output of {@code crm configure show} into a configuration.
   *
   * @throws MalformedConfigurationException if a statement is invalid, or the configuration is too
   *     large
   */
  public static Configuration read(String text, XmlReader xmlReader)
      throws MalformedConfigurationException {
    CrmReader reader = new CrmReader();
    List<List<Word>> statements =
        CrmLexer.splitIntoStatements(text).stream()
            .map(CrmReader::stripCrmConfigurePrefix)
            .filter(
                words -> !words.isEmpty() && !SESSION_COMMANDS.contains(words.getFirst().text()))
            // Read this set last, because it overrides all other sets of cluster properties.
            .sorted(Comparator.comparing(words -> MAIN_PROPERTIES.equals(findSettingsSet(words))))
            .toList();
    reader.reportSeveralSetsOfDefaults(statements);
    for (List<Word> statement : statements) {
      reader.registerIfTemplate(statement);
    }
    for (List<Word> statement : statements) {
      reader.builder.setSubject("");
      if (statement.getFirst().isKeyword("xml") && statement.size() == 2) {
        reader.readXml(statement.getLast(), xmlReader);
      } else {
        reader.readStatement(statement);
      }
      reader.reportMaskedValues(statement);
    }
    for (List<Word> statement : statements) {
      if (statement.getFirst().isKeyword("bundle")) {
        reader.removeBundledPrimitive(statement);
      }
    }
    reader.groupsAndClones.sort(
        Comparator.comparing(groupOrClone -> !groupOrClone.keyword().equals("group")));
    for (GroupOrClone groupOrClone : reader.groupsAndClones) {
      reader.resolveMembersAndAdd(groupOrClone);
    }
    return reader.builder.build();
  }

  private static List<Word> stripCrmConfigurePrefix(List<Word> words) {
    int index = 0;
    while (index < words.size()
        && (words.get(index).isKeyword("crm")
            || words.get(index).isKeyword("configure")
            || words.get(index).isKeyword("-F"))) {
      index++;
    }

    return words.subList(index, words.size());
  }

  /**
   * Returns the set of cluster-wide settings that a statement changes, or null if there is none.
   */
  private static @Nullable SettingsSet findSettingsSet(List<Word> statement) {
    String keyword = statement.getFirst().text().toLowerCase(Locale.ROOT);
    String next = statement.size() > 1 ? statement.get(1).text() : "";
    Matcher xml = XML_SETTINGS_SET.matcher(next);
    if (keyword.equals("xml") && xml.lookingAt()) {
      return new SettingsSet(
          xml.group(1).replace("cluster_property_set", "property"), xml.group(2));
    }
    String defaultId = DEFAULT_SET_IDS.get(keyword);
    if (defaultId == null) {
      return null;
    }
    boolean namesSet = next.matches("[^=]*:|\\$id=.*");
    return new SettingsSet(keyword, namesSet ? next.replaceAll("^\\$id=|:$", "") : defaultId);
  }

  /**
   * Reports each further set of one kind of defaults. Their order in the CIB decides between them,
   * and crm prints them in another order.
   */
  private void reportSeveralSetsOfDefaults(List<List<Word>> statements)
      throws MalformedConfigurationException {
    Map<String, SettingsSet> firstSets = new HashMap<>();
    for (List<Word> statement : statements) {
      SettingsSet set = findSettingsSet(statement);
      if (set != null
          && !set.equals(MAIN_PROPERTIES)
          && !set.equals(firstSets.computeIfAbsent(set.keyword(), _ -> set))) {
        builder.recordCibNeeded(
            statement.getFirst().line(),
            set.keyword() + " " + Texts.truncate(set.id()),
            "there are several sets of defaults, and crm's text does not show which one wins");
      }
    }
  }

  private void readXml(Word xml, XmlReader xmlReader) throws MalformedConfigurationException {
    try {
      xmlReader.read(xml.text(), xml.line(), builder);
    } catch (MalformedConfigurationException e) {
      // Recommend the CIB if the element may refer to another statement, which is not resolved.
      throw xml.text().matches("(?s).*\\s(id-ref|template)=.*")
          ? new MalformedConfigurationException(
              xml.line(), xml.column(), e.getMessage() + ConfigurationBuilder.CIB_ADVICE)
          : e;
    }
  }

  private void reportMaskedValues(List<Word> statement) throws MalformedConfigurationException {
    for (Word word : statement) {
      if (word.text().endsWith("=" + MASK) || word.text().contains("value=\"" + MASK + '"')) {
        builder.recordCibNeeded(
            word.line(), Texts.truncate(word.text()), "crm has masked a password");
      }
    }
  }

  private void registerIfTemplate(List<Word> words) throws MalformedConfigurationException {
    if (words.getFirst().isKeyword("rsc_template")) {
      Primitive template = parsePrimitive(words);
      templates.put(template.id(), template);
    }
  }

  private void readStatement(List<Word> words) throws MalformedConfigurationException {
    Word keyword = words.getFirst();
    String name = keyword.text().toLowerCase(Locale.ROOT);
    switch (name) {
      case "node" -> readNode(words);
      case "primitive" -> builder.addResource(parsePrimitive(words));
      case "rsc_template" -> {}
      case "group", "clone", "ms", "master" -> readGroupOrClone(words, name);
      case "location", "colocation", "collocation", "order" ->
          new CrmConstraints(words, builder).read();
      case "property" -> readClusterSettings(Section.PROPERTIES, words);
      case "rsc_defaults" -> readClusterSettings(Section.META, words);
      case "op_defaults" -> readClusterSettings(Section.OPERATIONS, words);
      default -> {
        String reason = UNSUPPORTED_STATEMENT_REASONS.get(name);
        if (reason == null || keyword.quoted()) {
          throw keyword.syntaxError("a crm statement");
        }
        String id = words.size() > 1 ? " " + Texts.truncate(words.get(1).text()) : "";
        builder.recordUnsupported(keyword.line(), name + id, reason);
      }
    }
  }

  /**
   * Removes and reports the primitive that runs inside a bundle (a container). crm prints that
   * primitive like any other resource, but it must not run directly on the host.
   */
  private void removeBundledPrimitive(List<Word> bundle) throws MalformedConfigurationException {
    for (int i = 2; i + 1 < bundle.size(); i++) {
      Entry inner =
          bundle.get(i).isKeyword("primitive")
              ? builder.removeResource(bundle.get(i + 1).text())
              : null;
      if (inner != null) {
        builder.setSubject("");
        builder.recordUnsupported(
            inner.line(),
            inner.id(),
            "it runs inside the bundle " + Texts.truncate(bundle.get(1).text()));
      }
    }
  }

  private void readClusterSettings(Section section, List<Word> words)
      throws MalformedConfigurationException {
    builder.addSettings(
        section,
        new Settings(
            CrmStatement.parseNameValuePairs(
                words.subList(1, words.size()), Repeated.LAST_WINS, builder)));
  }

  private CrmStatement parseStatementSections(List<Word> words)
      throws MalformedConfigurationException {
    List<Word> rest = new ArrayList<>(words.subList(1, words.size()));
    rest.removeIf(word -> word.text().startsWith("$id="));
    builder.setSubject(
        rest.isEmpty() || words.getFirst().isKeyword("node") ? "" : rest.getFirst().text());
    CrmStatement statement = new CrmStatement(rest, builder);
    reportUnsupportedSection(
        words.getFirst(), statement, "utilization", "placement by capacity is not supported");
    return statement;
  }

  private void reportUnsupportedSection(
      Word keyword, CrmStatement statement, String section, String reason)
      throws MalformedConfigurationException {
    for (var entry : statement.mergedSettings(section).byName().entrySet()) {
      String description = "%s: %s %s".formatted(keyword.text(), section, entry.getKey());
      builder.recordUnsupported(entry.getValue().line(), description, reason);
    }
  }

  private static void requireNoExtraWords(
      CrmStatement statement, int allowedWordCount, String expected)
      throws MalformedConfigurationException {
    if (statement.head().size() > allowedWordCount) {
      throw statement.head().get(allowedWordCount).syntaxError(expected);
    }
  }

  private void readNode(List<Word> words) throws MalformedConfigurationException {
    CrmStatement statement = parseStatementSections(words);
    List<Word> head = statement.head();
    // Skip the Corosync node ID that may precede the name, as in 'node 1: web1'.
    boolean hasNodeId = head.size() > 1 && head.getFirst().text().endsWith(":");
    Word name = hasNodeId ? head.get(1) : requireNameWord(words, head, "the name of a node");
    requireNoExtraWords(statement, hasNodeId ? 2 : 1, "'attributes'");
    String[] parts = name.text().split(":", 2);
    if (parts.length == 2 && !parts[1].equals("member") && !parts[1].equals("normal")) {
      builder.recordUnsupported(
          name.line(), "node " + name.text(), "every node of a cluster runs a beacon of its own");
      return;
    }
    Settings attributes =
        statement.mergedSettings("attributes").withDefaults(statement.mergedSettings("params"));
    builder.addNode(new Node(parts[0], name.line(), attributes));
  }

  private static Word requireNameWord(
      List<Word> statementWords, List<Word> wordsAfterKeyword, String expectedDescription)
      throws MalformedConfigurationException {
    if (wordsAfterKeyword.isEmpty()) {
      throw new MalformedConfigurationException(
          statementWords.getLast().line(),
          statementWords.getLast().column(),
          "the statement lacks " + expectedDescription);
    }
    return wordsAfterKeyword.getFirst();
  }

  private Primitive parsePrimitive(List<Word> words) throws MalformedConfigurationException {
    CrmStatement statement = parseStatementSections(words);
    Word id = requireNameWord(words, statement.head(), "the name of a resource");
    if (statement.head().size() < 2) {
      throw new MalformedConfigurationException(
          id.line(), id.column(), "resource '" + id.text() + "' has no agent");
    }
    Word agent = statement.head().get(1);
    requireNoExtraWords(statement, 2, "'params', 'meta' or 'op'");
    boolean templated = agent.text().startsWith("@");
    Primitive primitive =
        new Primitive(
            id.text(),
            id.line(),
            templated ? new Agent("", "", "") : Agent.parse(agent.text()),
            statement.mergedSettings("params"),
            statement.mergedSettings("meta"),
            statement.operations());
    if (!templated) {
      return primitive;
    }
    Primitive template = templates.get(agent.text().substring(1));
    if (template == null) {
      throw new MalformedConfigurationException(
          agent.line(),
          agent.column(),
          "no rsc_template statement defines "
              + Texts.truncate(agent.text())
              + ConfigurationBuilder.CIB_ADVICE);
    }
    return primitive.withTemplate(template);
  }

  private void readGroupOrClone(List<Word> words, String keyword)
      throws MalformedConfigurationException {
    CrmStatement statement = parseStatementSections(words);
    Word id = requireNameWord(words, statement.head(), "a name");
    List<Word> members = statement.head().subList(1, statement.head().size());
    if (members.isEmpty()) {
      throw new MalformedConfigurationException(
          id.line(), id.column(), keyword + " '" + id.text() + "' has no members");
    }
    reportUnsupportedSection(id, statement, "params", "parameters belong to a resource");
    groupsAndClones.add(new GroupOrClone(keyword, id, members, statement.mergedSettings("meta")));
  }

  private void resolveMembersAndAdd(GroupOrClone groupOrClone)
      throws MalformedConfigurationException {
    String id = groupOrClone.id().text();
    int line = groupOrClone.id().line();
    List<Entry> memberEntries = new ArrayList<>();
    for (Word member : groupOrClone.members()) {
      Entry entry = builder.removeResource(member.text());
      if (entry == null) {
        throw member.syntaxError("a resource that no other group holds");
      }
      memberEntries.add(entry);
    }
    if (!groupOrClone.keyword().equals("group")) {
      if (memberEntries.size() > 1) {
        throw groupOrClone.members().get(1).syntaxError("one resource or group only");
      }
      builder.addResource(
          new Clone(
              id,
              line,
              groupOrClone.meta(),
              !groupOrClone.keyword().equals("clone") || groupOrClone.meta().isTrue("promotable"),
              memberEntries.getFirst()));
      return;
    }
    List<Primitive> members = new ArrayList<>();
    for (Entry entry : memberEntries) {
      if (!(entry instanceof Primitive primitive)) {
        throw new MalformedConfigurationException(
            line, 0, "group '" + id + "' may contain only primitives");
      }
      members.add(primitive);
    }
    builder.addResource(new Group(id, line, groupOrClone.meta(), members));
  }
}
