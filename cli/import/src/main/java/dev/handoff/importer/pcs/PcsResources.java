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
      builder.setSubject(child.textAfterLabel());
      Entry entry = readResource(child);
      if (entry != null) {
        builder.addResource(entry);
      }
    }
  }

  private @Nullable Entry readResource(PcsLine line) throws MalformedConfigurationException {
    return switch (line.label()) {
      case "Resource" -> readPrimitive(line);
      case "Group" -> readGroup(line);
      case "Clone", "Master" -> readClone(line);
      case "Bundle" -> {
        builder.recordUnsupported(
            line.line(), line.text(), "containers are not managed; a service may run one");
        yield null;
      }
      default -> throw line.syntaxError("Resource:, Group: or Clone:");
    };
  }

  private Primitive readPrimitive(PcsLine line) throws MalformedConfigurationException {
    Matcher matcher = PRIMITIVE.matcher(line.textAfterLabel());
    if (!matcher.matches()) {
      throw line.syntaxError("Resource: name (class=… type=…)");
    }
    builder.setSubject(matcher.group(1));
    String provider = matcher.group(3) == null ? "" : matcher.group(3);
    Settings parameters = Settings.NONE;
    Settings meta = Settings.NONE;
    List<Operation> operations = new ArrayList<>();
    for (PcsLine child : PcsPairs.sortByPrecedence(line.children())) {
      switch (child.label()) {
        case "Attributes" ->
            parameters = parameters.withDefaults(PcsPairs.readAttributeSet(child, builder));
        case "Meta Attrs", "Meta Attributes" ->
            meta = meta.withDefaults(PcsPairs.readAttributeSet(child, builder));
        case "Operations" -> readOperations(child, operations);
        default -> reportUnsupportedLine(line, child);
      }
    }
    Agent agent = new Agent(matcher.group(2), provider, matcher.group(4));
    return new Primitive(matcher.group(1), line.line(), agent, parameters, meta, operations);
  }

  private void reportUnsupportedLine(PcsLine resourceLine, PcsLine line)
      throws MalformedConfigurationException {
    String id = resourceLine.textAfterLabel().split(" ", 2)[0];
    switch (line.label()) {
      case "Utilization" ->
          builder.recordUnsupported(
              line.line(),
              id + ": " + Texts.truncate(line.text()),
              "placement by capacity is not supported");
      case "Description" ->
          builder.recordNotNeeded(line.line(), id + ": its description", "write it as a comment");
      case "Attributes" ->
          builder.recordUnsupported(
              line.line(), id + ": attributes", "parameters belong to a resource");
      default -> throw line.syntaxError("Attributes:, Meta Attrs: or Operations:");
    }
  }

  /**
   * Reads a resource's operations into the list. The first operation may be on the heading line
   * itself, and the others are on the lines below it.
   */
  private void readOperations(PcsLine heading, List<Operation> result)
      throws MalformedConfigurationException {
    if (!heading.textAfterLabel().isEmpty()) {
      result.add(parseOperation(heading, heading.textAfterLabel()));
    }
    for (PcsLine child : heading.children()) {
      boolean isBlockFormat = child.text().matches("[A-Za-z_-]+:.*");
      if (!isBlockFormat) {
        result.add(parseOperation(child, child.text()));
        continue;
      }
      Map<String, Setting> settings = new LinkedHashMap<>();
      for (PcsLine pairs : child.children()) {
        PcsPairs.parsePairsInto(pairs.text(), pairs, settings);
      }
      result.add(Operation.withoutParameters(child.label(), child.line(), new Settings(settings)));
    }
  }

  private static Operation parseOperation(PcsLine line, String text)
      throws MalformedConfigurationException {
    // Remove the operation's ID, which pcs prints in parentheses at the end of the line.
    int idStart = text.endsWith(")") ? text.lastIndexOf('(') : -1;
    String textWithoutId = idStart < 0 ? text : text.substring(0, idStart);
    String[] parts = textWithoutId.strip().split("\\s+", 2);
    if (parts[0].indexOf('=') >= 0) {
      throw line.syntaxError("the name of an operation");
    }
    Map<String, Setting> settings = new LinkedHashMap<>();
    if (parts.length == 2) {
      PcsPairs.parsePairsInto(parts[1], line, settings);
    }
    return Operation.withoutParameters(parts[0], line.line(), new Settings(settings));
  }

  private Group readGroup(PcsLine line) throws MalformedConfigurationException {
    Settings meta = Settings.NONE;
    List<Primitive> members = new ArrayList<>();
    for (PcsLine child : PcsPairs.sortByPrecedence(line.children())) {
      switch (child.label()) {
        case "Resource" -> members.add(readPrimitive(child));
        case "Meta Attrs", "Meta Attributes" ->
            meta = meta.withDefaults(PcsPairs.readAttributeSet(child, builder));
        default -> reportUnsupportedLine(line, child);
      }
    }
    if (members.isEmpty() || line.textAfterLabel().isEmpty()) {
      throw new MalformedConfigurationException(
          line.line(), line.indent() + 1, "a group without a name or members");
    }
    return new Group(line.textAfterLabel(), line.line(), meta, members);
  }

  private Clone readClone(PcsLine line) throws MalformedConfigurationException {
    Settings meta = Settings.NONE;
    Entry clonedEntry = null;
    for (PcsLine child : PcsPairs.sortByPrecedence(line.children())) {
      switch (child.label()) {
        case "Resource" -> clonedEntry = readPrimitive(child);
        case "Group" -> clonedEntry = readGroup(child);
        case "Meta Attrs", "Meta Attributes" ->
            meta = meta.withDefaults(PcsPairs.readAttributeSet(child, builder));
        default -> reportUnsupportedLine(line, child);
      }
    }
    if (clonedEntry == null || line.textAfterLabel().isEmpty()) {
      throw new MalformedConfigurationException(
          line.line(), line.indent() + 1, "a clone without a name or a resource");
    }
    boolean promotable = line.label().equals("Master") || meta.isTrue("promotable");
    return new Clone(line.textAfterLabel(), line.line(), meta, promotable, clonedEntry);
  }
}
