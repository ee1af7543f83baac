package dev.handoff.importer.cib;

import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.ConfigurationBuilder.Section;
import dev.handoff.importer.model.Entry.Node;
import dev.handoff.importer.model.IgnoredSetting.Effect;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the whole configuration section of a CIB (Pacemaker's XML), including the parts that the
 * controller does not support. The {@code import} and {@code simulate} commands both use the
 * result.
 */
public final class ConfigurationReader {

  private static final Map<String, String> UNSUPPORTED_SECTION_REASONS =
      Map.of(
          "fencing-topology", "the controller fences by itself: fence: stop",
          "tags", "constraints name groups and resources",
          "acls", "access is controlled by the cloud's permissions",
          "alerts", "notifications are sent to the topic in 'alerts'");

  private final ConfigurationBuilder builder;
  private final ConfiguredSets attributeSets;
  private final ConfiguredResources resources;
  private final ConfiguredConstraints constraints;
  private final Set<String> nodeNames = new HashSet<>();

  private ConfigurationReader(Element root, ConfigurationBuilder builder, @Nullable ZoneId zone) {
    this.builder = builder;
    References references = new References(root);
    attributeSets = new ConfiguredSets(references, builder);
    resources = new ConfiguredResources(references, attributeSets, builder);
    constraints = new ConfiguredConstraints(references, builder, zone);
  }

  /**
   * Reads the configuration from a whole CIB, or from its {@code configuration} element alone.
   *
   * @param zone the time zone for dates that specify none, or null to leave out the rules with such
   *     dates
   * @throws MalformedConfigurationException if the root is neither a CIB nor a configuration, or if
   *     an element is incomplete
   */
  public static Configuration read(Element root, @Nullable ZoneId zone)
      throws MalformedConfigurationException {
    ConfigurationBuilder builder = new ConfigurationBuilder(Configuration.Format.CIB);
    return new ConfigurationReader(root, builder, zone).readConfiguration(root);
  }

  /**
   * Parses the XML element of a crm {@code xml} statement, and adds its content to the builder.
   *
   * @param line the 1-based number of the line on which the element starts
   * @throws MalformedConfigurationException if the XML is not well-formed
   */
  public static void readElement(String xml, int line, ConfigurationBuilder builder)
      throws MalformedConfigurationException {
    Element element = XmlTree.read("\n".repeat(line - 1) + xml);

    String parent =
        switch (element.name()) {
          case "primitive", "group", "clone", "master", "bundle" -> "resources";
          case "node" -> "nodes";
          case "cluster_property_set" -> "crm_config";
          case "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket" -> "constraints";
          default -> "xml";
        };
    Element section = new Element(parent, line, Map.of());
    section.addChild(element);
    // Remove the nested resources that the builder already has, because crm prints a group's
    // members twice: as separate statements, and inside the group's XML.
    element
        .selfAndDescendants()
        .skip(1)
        .filter(e -> e.hasName("primitive") || e.hasName("group"))
        .forEach(e -> builder.removeResource(e.get("id", "")));
    new ConfigurationReader(element, builder, null)
        .readSection(element.name().endsWith("_defaults") ? element : section);
  }

  private Configuration readConfiguration(Element root) throws MalformedConfigurationException {
    Element configuration = root.hasName("configuration") ? root : root.findChild("configuration");
    if (configuration == null || !(root.hasName("cib") || root.hasName("configuration"))) {
      throw new MalformedConfigurationException(
          root.line(), 0, "<%s> is not a CIB with a <configuration>".formatted(root.name()));
    }
    for (Element section : configuration.children()) {
      readSection(section);
    }
    Element status = root.findChild("status");
    if (status != null && !status.children().isEmpty()) {
      builder.recordNotNeeded(
          status.line(),
          "the status: what runs where, fail-counts, transient attributes",
          "it is runtime state, not configuration");
    }
    return builder.build();
  }

  private void readSection(Element section) throws MalformedConfigurationException {
    builder.setSubject("");
    switch (section.name()) {
      case "crm_config" ->
          builder.addSettings(
              Section.PROPERTIES,
              attributeSets.readMergedSettings(section, "cluster_property_set"));
      case "rsc_defaults" ->
          builder.addSettings(
              Section.META, attributeSets.readMergedSettings(section, "meta_attributes"));
      case "op_defaults" ->
          builder.addSettings(
              Section.OPERATIONS, attributeSets.readMergedSettings(section, "meta_attributes"));
      case "nodes" -> {
        for (Element node : section.children()) {
          readNode(node);
        }
      }
      case "resources" -> resources.read(section);
      case "constraints" -> {
        for (Element constraint : section.children()) {
          constraints.read(constraint);
        }
      }
      default -> reportUnsupportedSection(section);
    }
  }

  private void reportUnsupportedSection(Element section) throws MalformedConfigurationException {
    String reason = UNSUPPORTED_SECTION_REASONS.getOrDefault(section.name(), "unknown CIB section");
    for (Element child : section.children()) {
      String id = child.get("id", "");
      String description = (section.name() + ": " + child.name() + " " + id).strip();
      builder.recordIgnored(Effect.OTHER, child.line(), description, reason);
    }
  }

  private void readNode(Element node) throws MalformedConfigurationException {
    String name = node.requireAttribute("uname");
    String type = node.get("type", "member");
    if (!nodeNames.add(name)) {
      throw new MalformedConfigurationException(node.line(), 0, "two nodes are called " + name);
    }
    if (!type.equalsIgnoreCase("member") && !type.equalsIgnoreCase("normal")) {
      builder.recordUnsupported(
          node.line(),
          "node %s of type %s".formatted(name, type),
          "every node of a cluster runs a beacon of its own");
      return;
    }
    if (!node.get("score", "0").equals("0")) {
      builder.recordUnsupported(
          node.line(),
          "node %s: score %s".formatted(name, node.get("score")),
          "write a location for each group");
    }
    Settings attributes = attributeSets.readMergedSettings(node, "instance_attributes");
    attributeSets.reportIgnoredChildren(node, "node " + name, "instance_attributes");
    builder.addNode(new Node(name, node.line(), attributes));
  }
}
