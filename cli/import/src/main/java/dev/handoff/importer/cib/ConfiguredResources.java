package dev.handoff.importer.cib;

import dev.handoff.importer.model.Agent;
import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Clone;
import dev.handoff.importer.model.Entry.Group;
import dev.handoff.importer.model.Entry.Operation;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the primitives, groups and clones of a CIB into a {@link ConfigurationBuilder}. */
final class ConfiguredResources {

  private final References references;
  private final ConfiguredSets attributeSets;
  private final ConfigurationBuilder builder;
  private final Map<String, Element> templates = new HashMap<>();

  ConfiguredResources(
      References references, ConfiguredSets attributeSets, ConfigurationBuilder builder) {
    this.references = references;
    this.attributeSets = attributeSets;
    this.builder = builder;
  }

  void read(Element section) throws MalformedConfigurationException {
    for (Element template : section.children("template")) {
      templates.put(template.requireAttribute("id"), template);
    }
    for (Element element : section.children()) {
      builder.setSubject("");
      @Nullable Entry entry = readResource(element);
      if (entry != null) {
        builder.addResource(entry);
      }
    }
  }

  private @Nullable Entry readResource(Element element) throws MalformedConfigurationException {
    return switch (element.name()) {
      case "primitive" -> readPrimitive(element, Settings.NONE);
      case "group" -> readGroup(element, Settings.NONE);
      case "clone", "master" -> readClone(element);
      case "template" -> null;
      default -> {
        builder.recordUnsupported(
            element.line(),
            element.name() + " " + element.get("id", ""),
            "containers are not managed; a service may run one");
        yield null;
      }
    };
  }

  /**
   * Reads a primitive, and merges in its template and the parameters that it inherits from an
   * enclosing group or clone.
   */
  private Primitive readPrimitive(Element element, Settings inheritedParameters)
      throws MalformedConfigurationException {
    String id = element.requireAttribute("id");
    String templateName = element.hasName("template") ? null : element.get("template");
    Element templateOrSelf = templateName == null ? element : templates.get(templateName);
    if (templateOrSelf == null) {
      throw new MalformedConfigurationException(
          element.line(), 0, "resource %s: no template %s".formatted(id, templateName));
    }
    builder.setSubject(id);
    attributeSets.reportIgnoredChildren(
        element, id, "instance_attributes", "meta_attributes", "operations");
    // Put the attribute sets of the template and of the primitive into one element, because the
    // sets' scores decide which value wins, wherever a set is defined.
    Element merged = new Element(element.name(), element.line(), Map.of());
    Stream.of(templateOrSelf, element)
        .distinct()
        .forEach(part -> part.children().forEach(merged::addChild));
    Primitive primitive =
        new Primitive(
            id,
            element.line(),
            new Agent(
                templateOrSelf.requireAttribute("class"),
                templateOrSelf.get("provider", ""),
                templateOrSelf.requireAttribute("type")),
            attributeSets
                .readMergedSettings(merged, "instance_attributes")
                .withDefaults(inheritedParameters),
            attributeSets.readMergedSettings(merged, "meta_attributes"),
            readOperations(element));
    return templateName == null
        ? primitive
        : primitive.withTemplate(readPrimitive(templateOrSelf, Settings.NONE));
  }

  private List<Operation> readOperations(Element element) throws MalformedConfigurationException {
    List<Operation> operations = new ArrayList<>();
    for (Element child : element.children("operations")) {
      for (Element op : references.resolveIdRef(child).children("op")) {
        Settings parameters = attributeSets.readMergedSettings(op, "instance_attributes");
        Settings allSettings =
            op.settings()
                .without("id", "name")
                .withDefaults(parameters)
                .withDefaults(attributeSets.readMergedSettings(op, "meta_attributes"));
        operations.add(
            new Operation(op.requireAttribute("name"), op.line(), allSettings, parameters));
      }
    }
    return operations;
  }

  private Group readGroup(Element element, Settings inheritedParameters)
      throws MalformedConfigurationException {
    String id = element.requireAttribute("id");
    Settings parameters =
        attributeSets
            .readMergedSettings(element, "instance_attributes")
            .withDefaults(inheritedParameters);
    List<Primitive> members = new ArrayList<>();
    for (Element child : element.children("primitive")) {
      members.add(readPrimitive(child, parameters));
    }
    if (members.isEmpty()) {
      throw new MalformedConfigurationException(
          element.line(), 0, "group %s has no members".formatted(id));
    }
    builder.setSubject(id);
    attributeSets.reportIgnoredChildren(
        element, id, "primitive", "meta_attributes", "instance_attributes");
    return new Group(
        id, element.line(), attributeSets.readMergedSettings(element, "meta_attributes"), members);
  }

  private Clone readClone(Element element) throws MalformedConfigurationException {
    String id = element.requireAttribute("id");
    Element child = element.findChild(element.findChild("group") == null ? "primitive" : "group");
    if (child == null) {
      throw new MalformedConfigurationException(
          element.line(), 0, "clone %s has no primitive or group".formatted(id));
    }
    Settings parameters = attributeSets.readMergedSettings(element, "instance_attributes");
    Entry clonedEntry =
        child.hasName("group") ? readGroup(child, parameters) : readPrimitive(child, parameters);
    builder.setSubject(id);
    attributeSets.reportIgnoredChildren(
        element, id, "primitive", "group", "meta_attributes", "instance_attributes");
    Settings meta = attributeSets.readMergedSettings(element, "meta_attributes");
    boolean promotable = element.hasName("master") || meta.isTrue("promotable");
    return new Clone(id, element.line(), meta, promotable, clonedEntry);
  }
}
