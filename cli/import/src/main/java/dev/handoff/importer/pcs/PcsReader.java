package dev.handoff.importer.pcs;

import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.ConfigurationBuilder.Section;
import dev.handoff.importer.model.Entry.Node;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Texts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the output of {@code pcs config} and {@code pcs resource config}, in the formats of pcs 0.9
 * to 0.12.
 */
public final class PcsReader {

  private static final Set<String> SECTIONS =
      Set.of(
          "Cluster Name",
          "Resource",
          "Group",
          "Clone",
          "Master",
          "Corosync Nodes",
          "Pacemaker Nodes",
          "Resources",
          "Stonith Devices",
          "Location Constraints",
          "Resources Defaults",
          "Cluster Properties");

  private static final Map<String, String> UNSUPPORTED_SECTION_REASONS =
      Map.of(
          "Fencing Levels", "the controller fences by itself: fence: stop",
          "Ticket Constraints", "multi-site clusters are not supported",
          "Ticket Set Constraints", "multi-site clusters are not supported",
          "Alerts", "notifications are sent to the topic in 'alerts'",
          "Tags", "constraints name groups and resources",
          "Node Utilization", "placement by capacity is not supported",
          "Quorum", "nodes do not vote: the controller decides alone");

  private final ConfigurationBuilder builder = new ConfigurationBuilder(Configuration.Format.PCS);
  private final PcsResources resources = new PcsResources(builder);
  private final PcsConstraints constraints = new PcsConstraints(builder);
  private boolean hasPacemakerNodes;

  private PcsReader() {}

  /** Returns whether a line is a pcs heading. */
  public static boolean isSectionHeading(String line) {
    int colon = line.indexOf(':');
    return colon > 0 && SECTIONS.contains(line.substring(0, colon));
  }

  /**
   * Parses the output of {@code pcs config} into a configuration.
   *
   * @throws MalformedConfigurationException if a section is invalid, or the configuration is too
   *     large
   */
  public static Configuration read(String text) throws MalformedConfigurationException {
    PcsReader reader = new PcsReader();
    List<PcsLine> outline = PcsLine.parseTree(text);
    reader.hasPacemakerNodes =
        outline.stream()
            .anyMatch(l -> l.label().equals("Pacemaker Nodes") && !l.children().isEmpty());
    for (PcsLine section : outline) {
      reader.builder.setSubject("");
      reader.readSection(section);
    }
    if (outline.stream().noneMatch(line -> line.label().equals("Resources"))) {
      reader.builder.setSubject("");
      reader.builder.recordUnsupported(
          0,
          "nodes, constraints and defaults",
          "this text lists only resources: import the output of 'pcs cluster cib'");
    }
    return reader.builder.build();
  }

  private void readSection(PcsLine section) throws MalformedConfigurationException {
    switch (section.label()) {
      case "Cluster Name" -> {
        if (!section.textAfterLabel().isEmpty()) {
          builder.setClusterName(section.textAfterLabel());
        }
      }
      case "Corosync Nodes" -> {
        if (!hasPacemakerNodes) {
          readNodes(section);
        }
      }
      case "Pacemaker Nodes" -> readNodes(section);
      case "Resources", "Stonith Devices" -> resources.read(section);
      case "Resource", "Group", "Clone", "Master", "Bundle" ->
          resources.read(new PcsLine("Resources:", 0, section.line(), List.of(section)));
      case "Cluster UUID" ->
          builder.recordNotNeeded(section.line(), "Cluster UUID", "it is Corosync's");
      case "Resources Defaults" -> readClusterSettings(section, Section.META);
      case "Operations Defaults" -> readClusterSettings(section, Section.OPERATIONS);
      case "Cluster Properties" -> readClusterSettings(section, Section.PROPERTIES);
      case "Node Attributes" -> readNodeAttributes(section);
      case "Location Constraints",
          "Location Set Constraints",
          "Ordering Constraints",
          "Order Constraints",
          "Order Set Constraints",
          "Colocation Constraints",
          "Colocation Set Constraints" ->
          constraints.read(section);
      default -> reportUnsupportedSection(section);
    }
  }

  private void reportUnsupportedSection(PcsLine section) throws MalformedConfigurationException {
    String reason = UNSUPPORTED_SECTION_REASONS.get(section.label());
    if (reason == null) {
      builder.recordUnsupported(
          section.line(),
          "'" + Texts.truncate(section.text()) + "' with " + countNestedLines(section) + " lines",
          "unknown section of pcs config");
      return;
    }
    for (PcsLine child : section.children()) {
      boolean isEmptyNotice = child.text().startsWith("No ") && child.children().isEmpty();
      boolean empty = child.text().equals("Options:") && child.children().isEmpty();
      if (!isEmptyNotice && !empty) {
        String description = section.label() + ": " + Texts.truncate(child.text());
        builder.recordUnsupported(child.line(), description, reason);
      }
    }
  }

  private static int countNestedLines(PcsLine line) {
    return line.children().stream().mapToInt(child -> 1 + countNestedLines(child)).sum();
  }

  private void readNodes(PcsLine section) throws MalformedConfigurationException {
    for (PcsLine child : section.children()) {
      for (String name : child.text().split("\\s+", -1)) {
        builder.addNode(new Node(name, child.line(), Settings.NONE));
      }
    }
  }

  private void readNodeAttributes(PcsLine section) throws MalformedConfigurationException {
    for (PcsLine child : section.children()) {
      boolean labelled = child.label().equals("Node");
      String name = labelled ? child.textAfterLabel() : child.label();
      Settings attributes;
      if (labelled) {
        attributes = Settings.NONE;
        for (PcsLine set : child.children()) {
          attributes = attributes.withDefaults(PcsPairs.readAttributeSet(set, builder));
        }
      } else {
        attributes = PcsPairs.readAttributeSet(child, builder);
      }
      if (name.isEmpty()) {
        throw child.syntaxError("the name of a node");
      }
      builder.addNode(new Node(name, child.line(), attributes));
    }
  }

  /**
   * Reads a section of cluster properties or defaults. Each entry is {@code name: value}, {@code
   * name=value}, or a named set of pairs.
   */
  private void readClusterSettings(PcsLine section, Section kind)
      throws MalformedConfigurationException {
    Map<String, Setting> settings = new LinkedHashMap<>();
    for (PcsLine child : PcsPairs.sortByPrecedence(section.children())) {
      int colon = child.text().indexOf(':');
      int equals = child.text().indexOf('=');
      boolean isEmptyNotice = child.text().startsWith("No ") && child.children().isEmpty();
      if (child.text().startsWith("Meta Attr")) {
        builder.addSettings(kind, PcsPairs.readAttributeSet(child, builder));
      } else if (colon > 0 && (equals < 0 || colon < equals) && child.children().isEmpty()) {
        settings.putIfAbsent(child.label(), new Setting(child.textAfterLabel(), child.line()));
      } else if (child.text().startsWith("Rule")) {
        builder.recordUnsupported(
            child.line(), section.label() + " by a rule", "the settings of a spec always apply");
        return;
      } else if (!isEmptyNotice) {
        // Remove the suffix " (default)", with which pcs marks default values, so that it does not
        // become part of the value.
        PcsPairs.parsePairsInto(child.text().replace(" (default)", ""), child, settings);
      }
    }
    builder.addSettings(kind, new Settings(settings));
  }
}
