package dev.handoff.importer.crm;

import dev.handoff.importer.crm.CrmLexer.Word;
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

/**
 * Reads the output of {@code crm configure show}. Also accepts statements prefixed with {@code crm
 * configure}, as found in notes and scripts.
 */
public final class CrmReader {

  private static final Map<String, String> UNSUPPORTED =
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

  /** Script commands that configure nothing. */
  private static final Set<String> SESSION =
      Set.of("commit", "end", "verify", "show", "up", "cd", "quit", "exit", "bye");

  private final ConfigurationBuilder builder = new ConfigurationBuilder(Configuration.Format.CRM);
  private final Map<String, Primitive> templates = new HashMap<>();
  private final List<Holder> holders = new ArrayList<>();

  /** A group or clone. It may be declared before its members. */
  private record Holder(String keyword, Word id, List<Word> members, Settings meta) {}

  /** Reads an element that crm prints as XML because its own syntax cannot express it. */
  @FunctionalInterface
  public interface XmlReader {
    /**
     * Adds the element that begins at {@code line} to the builder.
     *
     * @throws MalformedConfigurationException if the XML is not well-formed, or the element is
     *     invalid
     */
    void read(String xml, int line, ConfigurationBuilder builder)
        throws MalformedConfigurationException;
  }

  private CrmReader() {}

  /** Returns whether the word can begin a crm statement. */
  public static boolean begins(String word) {
    String lower = word.toLowerCase(Locale.ROOT);
    return STATEMENTS.contains(lower) || UNSUPPORTED.containsKey(lower) || lower.equals("crm");
  }

  /**
   * Reads the text.
   *
   * @throws MalformedConfigurationException if a statement is invalid, or the configuration is too
   *     large
   */
  public static Configuration read(String text, XmlReader xml)
      throws MalformedConfigurationException {
    CrmReader reader = new CrmReader();
    List<List<Word>> statements =
        CrmLexer.statements(text).stream()
            .map(CrmReader::bare)
            .filter(words -> !words.isEmpty() && !SESSION.contains(words.getFirst().text()))
            .toList();
    for (List<Word> statement : statements) {
      reader.templates(statement);
    }
    for (List<Word> statement : statements) {
      reader.builder.about("");
      if (statement.getFirst().is("xml") && statement.size() == 2) {
        xml.read(statement.getLast().text(), statement.getLast().line(), reader.builder);
      } else {
        reader.statement(statement);
      }
    }
    for (List<Word> statement : statements) {
      if (statement.getFirst().is("bundle")) {
        reader.leaveOutContent(statement);
      }
    }
    reader.holders.sort(Comparator.comparing(holder -> !holder.keyword().equals("group")));
    for (Holder holder : reader.holders) {
      reader.resolve(holder);
    }
    return reader.builder.configuration();
  }

  private static List<Word> bare(List<Word> words) {
    int at = 0;
    while (at < words.size()
        && (words.get(at).is("crm") || words.get(at).is("configure") || words.get(at).is("-F"))) {
      at++;
    }

    return words.subList(at, words.size());
  }

  private void templates(List<Word> words) throws MalformedConfigurationException {
    if (words.getFirst().is("rsc_template")) {
      Primitive shape = primitive(words);
      templates.put(shape.id(), shape);
    }
  }

  private void statement(List<Word> words) throws MalformedConfigurationException {
    Word keyword = words.getFirst();
    String name = keyword.text().toLowerCase(Locale.ROOT);
    switch (name) {
      case "node" -> node(words);
      case "primitive" -> builder.resource(primitive(words));
      case "rsc_template" -> {}
      case "group", "clone", "ms", "master" -> holder(words, name);
      case "location", "colocation", "collocation", "order" ->
          new CrmConstraints(words, builder).read();
      case "property" -> settings(Section.PROPERTIES, words);
      case "rsc_defaults" -> settings(Section.META, words);
      case "op_defaults" -> settings(Section.OPERATIONS, words);
      default -> {
        String why = UNSUPPORTED.get(name);
        if (why == null || keyword.quoted()) {
          throw keyword.unexpected("a crm statement");
        }
        String id = words.size() > 1 ? " " + Texts.shortened(words.get(1).text()) : "";
        builder.unread(keyword.line(), name + id, why);
      }
    }
  }

  /** crm prints the resource of a bundle like any other, but it must not run on the machine. */
  private void leaveOutContent(List<Word> bundle) throws MalformedConfigurationException {
    for (int i = 2; i + 1 < bundle.size(); i++) {
      Entry inner =
          bundle.get(i).is("primitive") ? builder.removeResource(bundle.get(i + 1).text()) : null;
      if (inner != null) {
        builder.about("");
        builder.unread(
            inner.line(),
            inner.id(),
            "it runs inside the bundle " + Texts.shortened(bundle.get(1).text()));
      }
    }
  }

  private void settings(Section section, List<Word> words) throws MalformedConfigurationException {
    builder.settings(
        section, new Settings(CrmStatement.pairs(words.subList(1, words.size()), builder)));
  }

  private CrmStatement statementOf(List<Word> words) throws MalformedConfigurationException {
    List<Word> rest = new ArrayList<>(words.subList(1, words.size()));
    rest.removeIf(word -> word.text().startsWith("$id="));
    builder.about(rest.isEmpty() || words.getFirst().is("node") ? "" : rest.getFirst().text());
    CrmStatement statement = new CrmStatement(rest, builder);
    reportUnsupported(
        words.getFirst(), statement, "utilization", "placement by capacity is not supported");
    return statement;
  }

  private void reportUnsupported(Word keyword, CrmStatement statement, String section, String why)
      throws MalformedConfigurationException {
    for (var entry : statement.settings(section).byName().entrySet()) {
      String what = "%s: %s %s".formatted(keyword.text(), section, entry.getKey());
      builder.unread(entry.getValue().line(), what, why);
    }
  }

  private static void refuseRest(CrmStatement statement, int used, String expected)
      throws MalformedConfigurationException {
    if (statement.head().size() > used) {
      throw statement.head().get(used).unexpected(expected);
    }
  }

  private void node(List<Word> words) throws MalformedConfigurationException {
    CrmStatement statement = statementOf(words);
    List<Word> head = statement.head();
    // The Corosync node id, followed by a colon.
    boolean numbered = head.size() > 1 && head.getFirst().text().endsWith(":");
    Word name = numbered ? head.get(1) : first(words, head, "the name of a node");
    refuseRest(statement, numbered ? 2 : 1, "'attributes'");
    String[] parts = name.text().split(":", 2);
    if (parts.length == 2 && !parts[1].equals("member") && !parts[1].equals("normal")) {
      builder.unread(
          name.line(), "node " + name.text(), "every node of a cluster runs a beacon of its own");
      return;
    }
    Settings attributes = statement.settings("attributes").orElse(statement.settings("params"));
    builder.node(new Node(parts[0], name.line(), attributes));
  }

  private static Word first(List<Word> words, List<Word> head, String expected)
      throws MalformedConfigurationException {
    if (head.isEmpty()) {
      throw new MalformedConfigurationException(
          words.getLast().line(), words.getLast().column(), "the statement lacks " + expected);
    }
    return head.getFirst();
  }

  private Primitive primitive(List<Word> words) throws MalformedConfigurationException {
    CrmStatement statement = statementOf(words);
    Word id = first(words, statement.head(), "the name of a resource");
    if (statement.head().size() < 2) {
      throw new MalformedConfigurationException(
          id.line(), id.column(), "resource '" + id.text() + "' has no agent");
    }
    Word agent = statement.head().get(1);
    refuseRest(statement, 2, "'params', 'meta' or 'op'");
    boolean templated = agent.text().startsWith("@");
    Primitive own =
        new Primitive(
            id.text(),
            id.line(),
            templated ? new Agent("", "", "") : Agent.named(agent.text()),
            statement.settings("params"),
            statement.settings("meta"),
            statement.operations());
    if (!templated) {
      return own;
    }
    Primitive template = templates.get(agent.text().substring(1));
    if (template == null) {
      throw agent.unexpected("an agent or an existing template");
    }
    return own.with(template);
  }

  private void holder(List<Word> words, String keyword) throws MalformedConfigurationException {
    CrmStatement statement = statementOf(words);
    Word id = first(words, statement.head(), "a name");
    List<Word> members = statement.head().subList(1, statement.head().size());
    if (members.isEmpty()) {
      throw new MalformedConfigurationException(
          id.line(), id.column(), keyword + " '" + id.text() + "' has no members");
    }
    reportUnsupported(id, statement, "params", "parameters belong to a resource");
    holders.add(new Holder(keyword, id, members, statement.settings("meta")));
  }

  private void resolve(Holder holder) throws MalformedConfigurationException {
    String id = holder.id().text();
    int line = holder.id().line();
    List<Entry> held = new ArrayList<>();
    for (Word member : holder.members()) {
      Entry entry = builder.removeResource(member.text());
      if (entry == null) {
        throw member.unexpected("a resource that no other group holds");
      }
      held.add(entry);
    }
    if (!holder.keyword().equals("group")) {
      if (held.size() > 1) {
        throw holder.members().get(1).unexpected("one resource or group only");
      }
      builder.resource(
          new Clone(
              id,
              line,
              holder.meta(),
              !holder.keyword().equals("clone") || holder.meta().isTrue("promotable"),
              held.getFirst()));
      return;
    }
    List<Primitive> members = new ArrayList<>();
    for (Entry entry : held) {
      if (!(entry instanceof Primitive primitive)) {
        throw new MalformedConfigurationException(
            line, 0, "group '" + id + "' may contain only primitives");
      }
      members.add(primitive);
    }
    builder.resource(new Group(id, line, holder.meta(), members));
  }
}
