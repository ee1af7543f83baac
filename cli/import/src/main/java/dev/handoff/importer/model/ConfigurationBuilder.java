package dev.handoff.importer.model;

import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.Where;
import dev.handoff.importer.model.Entry.Node;
import dev.handoff.importer.model.IgnoredSetting.Effect;
import dev.handoff.importer.model.Settings.Setting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Builds a configuration during parsing. */
public final class ConfigurationBuilder {

  /** No real cluster has more items of one kind. More means an attack or the wrong file. */
  private static final int MAX_ITEMS = 2_000;

  private final Configuration.Format source;
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final Map<String, Entry> resources = new LinkedHashMap<>();
  private final List<ConfiguredConstraint> constraints = new ArrayList<>();
  private final List<IgnoredSetting> unread = new ArrayList<>();
  private final Map<Section, Map<String, Setting>> settings = new LinkedHashMap<>();
  private @Nullable String clusterName;
  private String subject = "";

  /** The sections of cluster-wide settings. */
  public enum Section {
    META,
    OPERATIONS,
    PROPERTIES
  }

  public ConfigurationBuilder(Configuration.Format source) {
    this.source = source;
  }

  public void clusterName(String name) {
    clusterName = name;
  }

  /**
   * Adds a node. An existing node keeps its position and gets the attributes.
   *
   * @throws MalformedConfigurationException if there are more than {@value #MAX_ITEMS} nodes
   */
  public void node(Node node) throws MalformedConfigurationException {
    Node known = nodes.get(node.name());
    nodes.put(
        node.name(),
        known == null
            ? node
            : new Node(known.name(), known.line(), node.attributes().orElse(known.attributes())));
    refuseTooMany(nodes.size(), "nodes", node.line());
  }

  /**
   * Adds a resource.
   *
   * @throws MalformedConfigurationException if another resource has this id, or there are more than
   *     {@value #MAX_ITEMS} resources
   */
  public void resource(Entry entry) throws MalformedConfigurationException {
    if (resources.putIfAbsent(entry.id(), entry) != null) {
      throw new MalformedConfigurationException(
          entry.line(), 0, "two resources are called '" + entry.id() + "'");
    }
    refuseTooMany(resources.size(), "resources", entry.line());
  }

  /** Removes and returns an entry, to nest it in another; null if absent. */
  public @Nullable Entry removeResource(String id) {
    return resources.remove(id);
  }

  /**
   * Adds a constraint.
   *
   * @throws MalformedConfigurationException if there are more than {@value #MAX_ITEMS} constraints
   */
  public void constraint(ConfiguredConstraint constraint) throws MalformedConfigurationException {
    constraints.add(constraint);
    refuseTooMany(constraints.size(), "constraints", constraint.line());
  }

  /** Sets the resource that the following unread parts belong to; empty for the cluster. */
  public void about(String id) {
    subject = id;
  }

  /**
   * Records a lost part that may affect placement.
   *
   * @throws MalformedConfigurationException if more than {@value #MAX_ITEMS} parts are left out
   */
  public void unread(int line, String what, String why) throws MalformedConfigurationException {
    ignored(Effect.PLACEMENT, line, what, why);
  }

  /**
   * Records a part that has no effect on the imported cluster.
   *
   * @throws MalformedConfigurationException if more than {@value #MAX_ITEMS} parts are left out
   */
  public void notNeeded(int line, String what, String why) throws MalformedConfigurationException {
    ignored(Effect.NONE, line, what, why);
  }

  /**
   * Records settings that apply only where a rule holds. Values may be secret and are not named.
   *
   * @throws MalformedConfigurationException if more than {@value #MAX_ITEMS} parts are left out
   */
  public void conditional(Effect effect, int line, Collection<String> names)
      throws MalformedConfigurationException {
    ignored(
        effect,
        line,
        (subject.isEmpty() ? "" : subject + ": ") + String.join(", ", new TreeSet<>(names)),
        "set by a rule, but the settings of a spec apply always and on every node");
  }

  /**
   * Records a part that the model does not hold.
   *
   * @throws MalformedConfigurationException if more than {@value #MAX_ITEMS} parts are left out
   */
  public void ignored(Effect effect, int line, String what, String why)
      throws MalformedConfigurationException {
    unread.add(new IgnoredSetting(line, what, why, subject, effect));
    refuseTooMany(unread.size(), "unsupported settings", line);
  }

  /** Adds cluster-wide settings. The first value for a name wins. */
  public void settings(Section section, Settings more) {
    Map<String, Setting> all = settings.computeIfAbsent(section, s -> new LinkedHashMap<>());
    more.byName().forEach(all::putIfAbsent);
  }

  private static void refuseTooMany(int size, String what, int line)
      throws MalformedConfigurationException {
    if (size > MAX_ITEMS) {
      throw new MalformedConfigurationException(line, 0, "more than " + MAX_ITEMS + " " + what);
    }
  }

  /** Builds the configuration. */
  public Configuration configuration() {
    return new Configuration(
        source,
        clusterName,
        List.copyOf(nodes.values()),
        List.copyOf(resources.values()),
        new Configuration.Defaults(
            of(Section.META), of(Section.OPERATIONS), of(Section.PROPERTIES)),
        constraints.stream().map(this::withDeclaredNode).toList(),
        unread);
  }

  /** Pacemaker compares node names without regard to case. */
  private ConfiguredConstraint withDeclaredNode(ConfiguredConstraint constraint) {
    if (constraint instanceof Location l
        && l.where() instanceof Where.On(String node)
        && !nodes.containsKey(node)) {
      String declared =
          nodes.keySet().stream().filter(node::equalsIgnoreCase).findFirst().orElse(node);
      return new Location(l.id(), l.line(), l.resource(), new Where.On(declared), l.settings());
    }
    return constraint;
  }

  private Settings of(Section section) {
    return new Settings(settings.getOrDefault(section, Map.of()));
  }
}
