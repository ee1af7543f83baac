package dev.handoff.importer.model;

import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.NodeSelector;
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

  /** The end of a message about crm text that the import cannot read reliably. */
  public static final String CIB_ADVICE = ": import the CIB, from 'cibadmin --query'";

  /**
   * The maximum number of items of one kind, such as nodes or resources. No real cluster has more,
   * so a larger input is malicious or the wrong file.
   */
  private static final int MAX_ITEMS = 2_000;

  private final Configuration.Format format;
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final Map<String, Entry> resources = new LinkedHashMap<>();
  private final List<ConfiguredConstraint> constraints = new ArrayList<>();
  private final List<IgnoredSetting> ignoredSettings = new ArrayList<>();
  private final Map<Section, Map<String, Setting>> settings = new LinkedHashMap<>();
  private String subject = "";

  /** The sections of cluster-wide settings. */
  public enum Section {
    META,
    OPERATIONS,
    PROPERTIES
  }

  public ConfigurationBuilder(Configuration.Format format) {
    this.format = format;
  }

  /**
   * Adds a node. If a node of that name already exists, merges the new attributes into it and keeps
   * its position in the list.
   *
   * @throws MalformedConfigurationException if there are more than {@value #MAX_ITEMS} nodes
   */
  public void addNode(Node node) throws MalformedConfigurationException {
    Node existing = nodes.get(node.name());
    nodes.put(
        node.name(),
        existing == null
            ? node
            : new Node(
                existing.name(),
                existing.line(),
                node.attributes().withDefaults(existing.attributes())));
    requireWithinItemLimit(nodes.size(), "nodes", node.line());
  }

  /**
   * Adds a resource.
   *
   * @throws MalformedConfigurationException if another resource has this id, or there are more than
   *     {@value #MAX_ITEMS} resources
   */
  public void addResource(Entry entry) throws MalformedConfigurationException {
    if (resources.putIfAbsent(entry.id(), entry) != null) {
      throw new MalformedConfigurationException(
          entry.line(), 0, "two resources are called '" + entry.id() + "'");
    }
    requireWithinItemLimit(resources.size(), "resources", entry.line());
  }

  /**
   * Removes a top-level resource, for example so that the caller can nest it in a group or clone.
   *
   * @return the removed resource, or null if no top-level resource has this ID
   */
  public @Nullable Entry removeResource(String id) {
    return resources.remove(id);
  }

  /**
   * Adds a constraint.
   *
   * @throws MalformedConfigurationException if there are more than {@value #MAX_ITEMS} constraints
   */
  public void addConstraint(ConfiguredConstraint constraint)
      throws MalformedConfigurationException {
    constraints.add(constraint);
    requireWithinItemLimit(constraints.size(), "constraints", constraint.line());
  }

  /**
   * Sets the resource to which subsequently recorded ignored settings belong. An empty ID selects
   * the whole cluster.
   */
  public void setSubject(String id) {
    subject = id;
  }

  /**
   * Records an unsupported part of the input whose omission may change where resources run.
   *
   * @throws MalformedConfigurationException if more than {@value #MAX_ITEMS} parts are left out
   */
  public void recordUnsupported(int line, String item, String reason)
      throws MalformedConfigurationException {
    recordIgnored(Effect.PLACEMENT, line, item, reason);
  }

  /**
   * Records a part of crm's text that the import cannot read reliably, and recommends the CIB.
   *
   * @throws MalformedConfigurationException if more than {@value #MAX_ITEMS} parts are left out
   */
  public void recordCibNeeded(int line, String item, String reason)
      throws MalformedConfigurationException {
    recordUnsupported(line, item, reason + CIB_ADVICE);
  }

  /**
   * Records a part of the input that is left out because it has no effect on the imported cluster.
   *
   * @throws MalformedConfigurationException if more than {@value #MAX_ITEMS} parts are left out
   */
  public void recordNotNeeded(int line, String item, String reason)
      throws MalformedConfigurationException {
    recordIgnored(Effect.NONE, line, item, reason);
  }

  /**
   * Records that settings are left out because they depend on a Pacemaker rule. Only their names
   * are recorded, because the values may be secret.
   *
   * @throws MalformedConfigurationException if more than {@value #MAX_ITEMS} parts are left out
   */
  public void recordRuleDependentSettings(Effect effect, int line, Collection<String> names)
      throws MalformedConfigurationException {
    recordIgnored(
        effect,
        line,
        (subject.isEmpty() ? "" : subject + ": ") + String.join(", ", new TreeSet<>(names)),
        "set by a rule, but the settings of a spec apply always and on every node");
  }

  /**
   * Records a part of the input that {@link Configuration} cannot represent, with the effect that
   * the part has in Pacemaker.
   *
   * @throws MalformedConfigurationException if more than {@value #MAX_ITEMS} parts are left out
   */
  public void recordIgnored(Effect effect, int line, String item, String reason)
      throws MalformedConfigurationException {
    ignoredSettings.add(new IgnoredSetting(line, item, reason, subject, effect));
    requireWithinItemLimit(ignoredSettings.size(), "unsupported settings", line);
  }

  /** Adds cluster-wide settings. The last value for a name wins. */
  public void addSettings(Section section, Settings additionalSettings) {
    settings
        .computeIfAbsent(section, _ -> new LinkedHashMap<>())
        .putAll(additionalSettings.byName());
  }

  private static void requireWithinItemLimit(int count, String itemKind, int line)
      throws MalformedConfigurationException {
    if (count > MAX_ITEMS) {
      throw new MalformedConfigurationException(line, 0, "more than " + MAX_ITEMS + " " + itemKind);
    }
  }

  /** Builds the configuration. */
  public Configuration build() {
    return new Configuration(
        format,
        List.copyOf(nodes.values()),
        List.copyOf(resources.values()),
        new Configuration.Defaults(
            settingsOf(Section.META),
            settingsOf(Section.OPERATIONS),
            settingsOf(Section.PROPERTIES)),
        constraints.stream().map(this::normalizeNodeNameCase).toList(),
        ignoredSettings);
  }

  /**
   * Returns the constraint with a location's node name spelled as in the node's declaration,
   * because Pacemaker compares node names case-insensitively.
   */
  private ConfiguredConstraint normalizeNodeNameCase(ConfiguredConstraint constraint) {
    if (constraint instanceof Location location
        && location.nodeSelector() instanceof NodeSelector.OnNode(String node)
        && !nodes.containsKey(node)) {
      String declared =
          nodes.keySet().stream().filter(node::equalsIgnoreCase).findFirst().orElse(node);
      return new Location(
          location.id(),
          location.line(),
          location.resource(),
          new NodeSelector.OnNode(declared),
          location.settings());
    }
    return constraint;
  }

  private Settings settingsOf(Section section) {
    return new Settings(settings.getOrDefault(section, Map.of()));
  }
}
