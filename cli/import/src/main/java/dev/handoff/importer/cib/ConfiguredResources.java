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

/** The resources of a CIB as they were configured. */
final class ConfiguredResources {

  private final References references;
  private final ConfiguredSets sets;
  private final ConfigurationBuilder builder;
  private final Map<String, Element> templates = new HashMap<>();

  ConfiguredResources(References references, ConfiguredSets sets, ConfigurationBuilder builder) {
    this.references = references;
    this.sets = sets;
    this.builder = builder;
  }

  void read(Element section) throws MalformedConfigurationException {
    for (Element template : section.children("template")) {
      templates.put(template.required("id"), template);
    }
    for (Element element : section.children()) {
      builder.about("");
      @Nullable Entry entry = entry(element);
      if (entry != null) {
        builder.resource(entry);
      }
    }
  }

  private @Nullable Entry entry(Element element) throws MalformedConfigurationException {
    return switch (element.name()) {
      case "primitive" -> primitive(element, Settings.NONE);
      case "group" -> group(element, Settings.NONE);
      case "clone", "master" -> clone(element);
      case "template" -> null;
      default -> {
        builder.unread(
            element.line(),
            element.name() + " " + element.get("id", ""),
            "containers are not managed; a service may run one");
        yield null;
      }
    };
  }

  /** Reads a primitive. It inherits the parameters of its group and its clone. */
  private Primitive primitive(Element element, Settings inherited)
      throws MalformedConfigurationException {
    String id = element.required("id");
    String name = element.is("template") ? null : element.get("template");
    Element shape = name == null ? element : templates.get(name);
    if (shape == null) {
      throw new MalformedConfigurationException(
          element.line(), 0, "resource %s: no template %s".formatted(id, name));
    }
    builder.about(id);
    sets.reportOthers(element, id, "instance_attributes", "meta_attributes", "operations");
    // The sets of a template compete with the primitive's own by their scores.
    Element both = new Element(element.name(), element.line(), Map.of());
    Stream.of(shape, element).distinct().forEach(part -> part.children().forEach(both::add));
    Primitive own =
        new Primitive(
            id,
            element.line(),
            new Agent(shape.required("class"), shape.get("provider", ""), shape.required("type")),
            sets.settings(both, "instance_attributes").orElse(inherited),
            sets.settings(both, "meta_attributes"),
            operations(element));
    return name == null ? own : own.with(primitive(shape, Settings.NONE));
  }

  private List<Operation> operations(Element element) throws MalformedConfigurationException {
    List<Operation> operations = new ArrayList<>();
    for (Element child : element.children("operations")) {
      for (Element op : references.resolve(child).children("op")) {
        Settings parameters = sets.settings(op, "instance_attributes");
        Settings all =
            op.settings()
                .without("id", "name")
                .orElse(parameters)
                .orElse(sets.settings(op, "meta_attributes"));
        operations.add(new Operation(op.required("name"), op.line(), all, parameters));
      }
    }
    return operations;
  }

  private Group group(Element element, Settings inherited) throws MalformedConfigurationException {
    String id = element.required("id");
    Settings parameters = sets.settings(element, "instance_attributes").orElse(inherited);
    List<Primitive> members = new ArrayList<>();
    for (Element child : element.children("primitive")) {
      members.add(primitive(child, parameters));
    }
    if (members.isEmpty()) {
      throw new MalformedConfigurationException(
          element.line(), 0, "group %s has no members".formatted(id));
    }
    builder.about(id);
    sets.reportOthers(element, id, "primitive", "meta_attributes", "instance_attributes");
    return new Group(id, element.line(), sets.settings(element, "meta_attributes"), members);
  }

  private Clone clone(Element element) throws MalformedConfigurationException {
    String id = element.required("id");
    Element child = element.child(element.child("group") == null ? "primitive" : "group");
    if (child == null) {
      throw new MalformedConfigurationException(
          element.line(), 0, "clone %s has no primitive or group".formatted(id));
    }
    Settings parameters = sets.settings(element, "instance_attributes");
    Entry of = child.is("group") ? group(child, parameters) : primitive(child, parameters);
    builder.about(id);
    sets.reportOthers(element, id, "primitive", "group", "meta_attributes", "instance_attributes");
    Settings meta = sets.settings(element, "meta_attributes");
    boolean roles = element.is("master") || meta.isTrue("promotable");
    return new Clone(id, element.line(), meta, roles, of);
  }
}
