package dev.handoff.pacemaker.cib;

import dev.handoff.pacemaker.model.Configuration;
import dev.handoff.pacemaker.model.ConfigurationBuilder;
import dev.handoff.pacemaker.model.ConfigurationBuilder.Section;
import dev.handoff.pacemaker.model.Entry.Node;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.pacemaker.model.Settings;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Reads the configuration of a CIB as it was written: all of it, whether or not the controller has
 * a counterpart. {@link CibReader} reads what decides about placement.
 */
public final class ConfigurationReader {

  private static final Map<String, String> ELSEWHERE =
      Map.of(
          "fencing-topology", "the controller fences by itself: fence: stop",
          "tags", "constraints name groups and resources",
          "acls", "who may do what is the cloud's business",
          "alerts", "people are told through the topic of 'alerts'");

  private final ConfigurationBuilder draft;
  private final ConfiguredSets sets;
  private final ConfiguredResources resources;
  private final ConfiguredConstraints constraints;

  private ConfigurationReader(Element root, ConfigurationBuilder draft) {
    this.draft = draft;
    References references = new References(root);
    sets = new ConfiguredSets(references, draft);
    resources = new ConfiguredResources(references, sets, draft);
    constraints = new ConfiguredConstraints(references, draft);
  }

  /**
   * Reads a document: a whole CIB, or its configuration.
   *
   * @throws Malformed if it is neither, or not well-formed, or too large
   */
  public static Configuration read(byte[] document) throws Malformed {
    try {
      Element root = XmlTree.read(document);
      return new ConfigurationReader(root, new ConfigurationBuilder(Configuration.CIB)).read(root);
    } catch (InvalidCib e) {
      throw e.asMalformed();
    }
  }

  /**
   * Reads the element of an {@code xml} statement of crm into a draft.
   *
   * @param line where the element begins, counted from one
   * @throws Malformed if it is not well-formed
   */
  public static void readElement(String xml, int line, ConfigurationBuilder draft)
      throws Malformed {
    Element element;
    try {
      element = XmlTree.read(("\n".repeat(line - 1) + xml).getBytes(StandardCharsets.UTF_8));
    } catch (InvalidCib e) {
      throw e.asMalformed();
    }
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
        .forEach(e -> draft.removed(e.get("id", "")));
    new ConfigurationReader(element, draft)
        .section(element.name().endsWith("_defaults") ? element : section);
  }

  private Configuration read(Element root) throws Malformed {
    Element configuration = root.is("configuration") ? root : root.child("configuration");
    if (configuration == null || !(root.is("cib") || root.is("configuration"))) {
      throw new Malformed(
          root.line(), 0, "<%s> is not a CIB with a <configuration>".formatted(root.name()));
    }
    for (Element section : configuration.children()) {
      section(section);
    }
    Element status = root.child("status");
    if (status != null && !status.children().isEmpty()) {
      draft.notNeeded(
          status.line(),
          "the status: what runs where, fail-counts, transient attributes",
          "that is the present, not the configuration");
    }
    return draft.configuration();
  }

  private void section(Element section) throws Malformed {
    draft.about("");
    switch (section.name()) {
      case "crm_config" ->
          draft.settings(Section.PROPERTIES, sets.settings(section, "cluster_property_set"));
      case "rsc_defaults" ->
          draft.settings(Section.META, sets.settings(section, "meta_attributes"));
      case "op_defaults" ->
          draft.settings(Section.OPERATIONS, sets.settings(section, "meta_attributes"));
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
      default -> elsewhere(section);
    }
  }

  private void elsewhere(Element section) throws Malformed {
    String why = ELSEWHERE.getOrDefault(section.name(), "not a part of a CIB that is known here");
    for (Element child : section.children()) {
      String id = child.get("id", "");
      draft.unread(child.line(), (section.name() + ": " + child.name() + " " + id).strip(), why);
    }
  }

  private void node(Element node) throws Malformed {
    String name = node.get("uname", node.get("id", ""));
    String type = node.get("type", "member");
    if (!node.is("node") || name.isEmpty()) {
      throw new Malformed(node.line(), 0, "<%s> is not a node with a uname".formatted(node.name()));
    }
    if (!type.equalsIgnoreCase("member") && !type.equalsIgnoreCase("normal")) {
      draft.unread(
          node.line(),
          "node %s of type %s".formatted(name, type),
          "every node of a cluster runs a beacon of its own");
      return;
    }
    if (!node.get("score", "0").equals("0")) {
      draft.unread(
          node.line(),
          "node %s: score %s".formatted(name, node.get("score")),
          "write a location for each group");
    }
    Settings attributes = sets.settings(node, "instance_attributes");
    sets.leaveOthers(node, "node " + name, "instance_attributes");
    draft.node(new Node(name, node.line(), attributes));
  }
}
