package dev.handoff.pacemaker.cib;

import static dev.handoff.pacemaker.cib.ConfiguredSets.required;

import dev.handoff.pacemaker.model.Agent;
import dev.handoff.pacemaker.model.ConfigurationBuilder;
import dev.handoff.pacemaker.model.Entry;
import dev.handoff.pacemaker.model.Entry.Clone;
import dev.handoff.pacemaker.model.Entry.Group;
import dev.handoff.pacemaker.model.Entry.Operation;
import dev.handoff.pacemaker.model.Entry.Primitive;
import dev.handoff.pacemaker.model.Entry.Template;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.pacemaker.model.Settings;
import dev.handoff.pacemaker.model.Settings.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The resources of a CIB as they were configured. */
final class ConfiguredResources {

  private final References references;
  private final ConfiguredSets sets;
  private final ConfigurationBuilder builder;
  private final Map<String, Template> templates = new HashMap<>();

  ConfiguredResources(References references, ConfiguredSets sets, ConfigurationBuilder builder) {
    this.references = references;
    this.sets = sets;
    this.builder = builder;
  }

  void read(Element section) throws Malformed {
    for (Element template : section.children("template")) {
      templates.put(required(template, "id"), Template.of(primitive(template)));
    }
    for (Element element : section.children()) {
      builder.about("");
      @Nullable Entry entry = entry(element);
      if (entry != null) {
        builder.resource(entry);
      }
    }
  }

  private @Nullable Entry entry(Element element) throws Malformed {
    return switch (element.name()) {
      case "primitive" -> primitive(element);
      case "group" -> group(element);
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

  private Primitive primitive(Element element) throws Malformed {
    String id = required(element, "id");
    builder.about(id);
    String name = element.get("template");
    Template template = name == null ? null : templates.get(name);
    if (name != null && template == null) {
      throw new Malformed(element.line(), 0, "resource %s: no template %s".formatted(id, name));
    }
    Agent agent =
        template != null
            ? template.agent()
            : new Agent(
                required(element, "class"), element.get("provider", ""), required(element, "type"));
    sets.reportOthers(element, id, "instance_attributes", "meta_attributes", "operations");
    Primitive own =
        new Primitive(
            id,
            element.line(),
            agent,
            sets.settings(element, "instance_attributes"),
            sets.settings(element, "meta_attributes"),
            operations(element));
    return template == null ? own : own.with(template);
  }

  private List<Operation> operations(Element element) throws Malformed {
    List<Operation> operations = new ArrayList<>();
    for (Element child : element.children("operations")) {
      for (Element op : ConfiguredSets.resolved(references, child).children("op")) {
        Map<String, Setting> settings = new LinkedHashMap<>();
        op.attributes().forEach((name, value) -> settings.put(name, new Setting(value, op.line())));
        settings.remove("id");
        settings.remove("name");
        Settings inner =
            sets.settings(op, "instance_attributes").orElse(sets.settings(op, "meta_attributes"));
        operations.add(
            new Operation(required(op, "name"), op.line(), new Settings(settings).orElse(inner)));
      }
    }
    return operations;
  }

  private Group group(Element element) throws Malformed {
    String id = required(element, "id");
    List<Primitive> members = new ArrayList<>();
    for (Element child : element.children("primitive")) {
      members.add(primitive(child));
    }
    if (members.isEmpty()) {
      throw new Malformed(element.line(), 0, "group %s has no members".formatted(id));
    }
    builder.about(id);
    sets.reportOthers(element, id, "primitive", "meta_attributes");
    return new Group(id, element.line(), sets.settings(element, "meta_attributes"), members);
  }

  private Clone clone(Element element) throws Malformed {
    String id = required(element, "id");
    Element primitive = element.child("primitive");
    Element group = element.child("group");
    Entry of = primitive != null ? primitive(primitive) : group != null ? group(group) : null;
    if (of == null) {
      throw new Malformed(element.line(), 0, "clone %s has no primitive or group".formatted(id));
    }
    builder.about(id);
    sets.reportOthers(element, id, "primitive", "group", "meta_attributes");
    Settings meta = sets.settings(element, "meta_attributes");
    Setting promotable = meta.get("promotable");
    boolean roles =
        element.is("master") || (promotable != null && Values.isTrue(promotable.value()));
    return new Clone(id, element.line(), meta, roles, of);
  }
}
