package dev.handoff.importer.cib;

import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.ConfigurationBuilder.Section;
import dev.handoff.importer.model.Entry.Node;
import dev.handoff.importer.model.IgnoredSetting.Effect;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the whole configuration of a CIB as written, including parts that the controller does not
 * support. Both import and simulate work from the result.
 */
public final class ConfigurationReader {

  private static final Map<String, String> UNSUPPORTED =
      Map.of(
          "fencing-topology", "the controller fences by itself: fence: stop",
          "tags", "constraints name groups and resources",
          "acls", "access is controlled by the cloud's permissions",
          "alerts", "notifications are sent to the topic in 'alerts'");

  private final ConfigurationBuilder builder;
  private final ConfiguredSets sets;
  private final ConfiguredResources resources;
  private final ConfiguredConstraints constraints;
  private final Set<String> nodeNames = new HashSet<>();

  private ConfigurationReader(Element root, ConfigurationBuilder builder, @Nullable ZoneId zone) {
    this.builder = builder;
    References references = new References(root);
    sets = new ConfiguredSets(references, builder);
    resources = new ConfiguredResources(references, sets, builder);
    constraints = new ConfiguredConstraints(references, builder, zone);
  }

  /**
   * Reads a document: a whole CIB, or its configuration.
   *
   * @param zone the time zone of dates that have none; null to leave out the rules with such dates
   * @throws MalformedConfigurationException if it is neither, or if an element is incomplete
   */
  public static Configuration read(Element root, @Nullable ZoneId zone)
      throws MalformedConfigurationException {
    ConfigurationBuilder builder = new ConfigurationBuilder(Configuration.Format.CIB);
    return new ConfigurationReader(root, builder, zone).configuration(root);
  }

  /**
   * Reads the element of a crm {@code xml} statement into a builder.
   *
   * @param line where the element begins, counted from one
   * @throws MalformedConfigurationException if it is not well-formed
   */
  public static void readElement(String xml, int line, ConfigurationBuilder builder)
      throws MalformedConfigurationException {
    Element element = XmlTree.read(("\n".repeat(line - 1) + xml).getBytes(StandardCharsets.UTF_8));

    String parent =
        switch (element.name()) {
          case "primitive", "group", "clone", "master", "bundle" -> "resources";
          case "node" -> "nodes";
          case "cluster_property_set" -> "crm_config";
          case "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket" -> "constraints";
          default -> "xml";
        };
    Element section = new Element(parent, line, Map.of());
    section.add(element);
    // crm prints the members of a group twice: on their own, and inside its XML.
    element
        .all()
        .skip(1)
        .filter(e -> e.is("primitive") || e.is("group"))
        .forEach(e -> builder.removeResource(e.get("id", "")));
    new ConfigurationReader(element, builder, null)
        .section(element.name().endsWith("_defaults") ? element : section);
  }

  private Configuration configuration(Element root) throws MalformedConfigurationException {
    Element configuration = root.is("configuration") ? root : root.child("configuration");
    if (configuration == null || !(root.is("cib") || root.is("configuration"))) {
      throw new MalformedConfigurationException(
          root.line(), 0, "<%s> is not a CIB with a <configuration>".formatted(root.name()));
    }
    for (Element section : configuration.children()) {
      section(section);
    }
    Element status = root.child("status");
    if (status != null && !status.children().isEmpty()) {
      builder.notNeeded(
          status.line(),
          "the status: what runs where, fail-counts, transient attributes",
          "it is runtime state, not configuration");
    }
    return builder.configuration();
  }

  private void section(Element section) throws MalformedConfigurationException {
    builder.about("");
    switch (section.name()) {
      case "crm_config" ->
          builder.settings(Section.PROPERTIES, sets.settings(section, "cluster_property_set"));
      case "rsc_defaults" ->
          builder.settings(Section.META, sets.settings(section, "meta_attributes"));
      case "op_defaults" ->
          builder.settings(Section.OPERATIONS, sets.settings(section, "meta_attributes"));
      case "nodes" -> {
        for (Element node : section.children()) {
          node(node);
        }
      }
      case "resources" -> resources.read(section);
      case "constraints" -> {
        for (Element constraint : section.children()) {
          constraints.read(constraint);
        }
      }
      default -> reportUnsupported(section);
    }
  }

  private void reportUnsupported(Element section) throws MalformedConfigurationException {
    String why = UNSUPPORTED.getOrDefault(section.name(), "unknown CIB section");
    for (Element child : section.children()) {
      String id = child.get("id", "");
      String what = (section.name() + ": " + child.name() + " " + id).strip();
      builder.ignored(Effect.OTHER, child.line(), what, why);
    }
  }

  private void node(Element node) throws MalformedConfigurationException {
    String name = node.required("uname");
    String type = node.get("type", "member");
    if (!nodeNames.add(name)) {
      throw new MalformedConfigurationException(node.line(), 0, "two nodes are called " + name);
    }
    if (!type.equalsIgnoreCase("member") && !type.equalsIgnoreCase("normal")) {
      builder.unread(
          node.line(),
          "node %s of type %s".formatted(name, type),
          "every node of a cluster runs a beacon of its own");
      return;
    }
    if (!node.get("score", "0").equals("0")) {
      builder.unread(
          node.line(),
          "node %s: score %s".formatted(name, node.get("score")),
          "write a location for each group");
    }
    Settings attributes = sets.settings(node, "instance_attributes");
    sets.reportOthers(node, "node " + name, "instance_attributes");
    builder.node(new Node(name, node.line(), attributes));
  }
}
