package dev.handoff.importer.pcs;

import dev.handoff.importer.model.Agent;
import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Clone;
import dev.handoff.importer.model.Entry.Group;
import dev.handoff.importer.model.Entry.Operation;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads resources as {@code pcs config} prints them. */
final class PcsResources {

  private static final Pattern PRIMITIVE =
      Pattern.compile("(\\S+) \\(class=(\\S+?)(?: provider=(\\S+?))? type=(\\S+?)\\)");

  private final ConfigurationBuilder builder;

  PcsResources(ConfigurationBuilder builder) {
    this.builder = builder;
  }

  void read(PcsLine section) throws MalformedConfigurationException {
    for (PcsLine child : section.children()) {
      if (child.text().toLowerCase(java.util.Locale.ROOT).startsWith("no ")) {
        continue;
      }
      builder.about(child.rest());
      Entry entry = entry(child);
      if (entry != null) {
        builder.resource(entry);
      }
    }
  }

  private @Nullable Entry entry(PcsLine line) throws MalformedConfigurationException {
    return switch (line.label()) {
      case "Resource" -> primitive(line);
      case "Group" -> group(line);
      case "Clone", "Master" -> clone(line);
      case "Bundle" -> {
        builder.unread(
            line.line(), line.text(), "containers are not managed; a service may run one");
        yield null;
      }
      default -> throw line.unexpected("Resource:, Group: or Clone:");
    };
  }

  private Primitive primitive(PcsLine line) throws MalformedConfigurationException {
    Matcher matcher = PRIMITIVE.matcher(line.rest());
    if (!matcher.matches()) {
      throw line.unexpected("Resource: name (class=… type=…)");
    }
    builder.about(matcher.group(1));
    String provider = matcher.group(3) == null ? "" : matcher.group(3);
    Settings parameters = Settings.NONE;
    Settings meta = Settings.NONE;
    List<Operation> operations = new ArrayList<>();
    for (PcsLine child : PcsPairs.byPrecedence(line.children())) {
      switch (child.label()) {
        case "Attributes" -> parameters = parameters.orElse(PcsPairs.settings(child, builder));
        case "Meta Attrs", "Meta Attributes" ->
            meta = meta.orElse(PcsPairs.settings(child, builder));
        case "Operations" -> operations(child, operations);
        default -> other(line, child);
      }
    }
    Agent agent = new Agent(matcher.group(2), provider, matcher.group(4));
    return new Primitive(matcher.group(1), line.line(), agent, parameters, meta, operations);
  }

  private void other(PcsLine owner, PcsLine line) throws MalformedConfigurationException {
    String id = owner.rest().split(" ", 2)[0];
    switch (line.label()) {
      case "Utilization" ->
          builder.unread(
              line.line(),
              id + ": " + Texts.shortened(line.text()),
              "placement by capacity is not supported");
      case "Description" ->
          builder.notNeeded(line.line(), id + ": its description", "write it as a comment");
      case "Attributes" ->
          builder.unread(line.line(), id + ": attributes", "parameters belong to a resource");
      default -> throw line.unexpected("Attributes:, Meta Attrs: or Operations:");
    }
  }

  /** The first operation may be on the heading line. The others are below it. */
  private void operations(PcsLine heading, List<Operation> into)
      throws MalformedConfigurationException {
    if (!heading.rest().isEmpty()) {
      into.add(operation(heading, heading.rest()));
    }
    for (PcsLine child : heading.children()) {
      boolean named = child.text().matches("[A-Za-z_-]+:.*");
      if (!named) {
        into.add(operation(child, child.text()));
        continue;
      }
      Map<String, Setting> settings = new LinkedHashMap<>();
      for (PcsLine pairs : child.children()) {
        PcsPairs.collect(pairs.text(), pairs, settings);
      }
      into.add(Operation.withoutParameters(child.label(), child.line(), new Settings(settings)));
    }
  }

  private static Operation operation(PcsLine line, String text)
      throws MalformedConfigurationException {
    // The id is in parentheses at the end.
    int id = text.endsWith(")") ? text.lastIndexOf('(') : -1;
    String bare = id < 0 ? text : text.substring(0, id);
    String[] parts = bare.strip().split("\\s+", 2);
    if (parts[0].indexOf('=') >= 0) {
      throw line.unexpected("the name of an operation");
    }
    Map<String, Setting> settings = new LinkedHashMap<>();
    if (parts.length == 2) {
      PcsPairs.collect(parts[1], line, settings);
    }
    return Operation.withoutParameters(parts[0], line.line(), new Settings(settings));
  }

  private Group group(PcsLine line) throws MalformedConfigurationException {
    Settings meta = Settings.NONE;
    List<Primitive> members = new ArrayList<>();
    for (PcsLine child : PcsPairs.byPrecedence(line.children())) {
      switch (child.label()) {
        case "Resource" -> members.add(primitive(child));
        case "Meta Attrs", "Meta Attributes" ->
            meta = meta.orElse(PcsPairs.settings(child, builder));
        default -> other(line, child);
      }
    }
    if (members.isEmpty() || line.rest().isEmpty()) {
      throw new MalformedConfigurationException(
          line.line(), line.indent() + 1, "a group without a name or members");
    }
    return new Group(line.rest(), line.line(), meta, members);
  }

  private Clone clone(PcsLine line) throws MalformedConfigurationException {
    Settings meta = Settings.NONE;
    Entry of = null;
    for (PcsLine child : PcsPairs.byPrecedence(line.children())) {
      switch (child.label()) {
        case "Resource" -> of = primitive(child);
        case "Group" -> of = group(child);
        case "Meta Attrs", "Meta Attributes" ->
            meta = meta.orElse(PcsPairs.settings(child, builder));
        default -> other(line, child);
      }
    }
    if (of == null || line.rest().isEmpty()) {
      throw new MalformedConfigurationException(
          line.line(), line.indent() + 1, "a clone without a name or a resource");
    }
    boolean roles = line.label().equals("Master") || meta.isTrue("promotable");
    return new Clone(line.rest(), line.line(), meta, roles, of);
  }
}
