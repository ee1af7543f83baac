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
 * Reads what {@code pcs config} prints, in the layouts of pcs 0.9 to 0.12, and {@code pcs resource
 * config}.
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

  private static final Map<String, String> UNSUPPORTED =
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
  private boolean pacemakerNodes;

  private PcsReader() {}

  /** Returns whether a line is a pcs heading. */
  public static boolean begins(String line) {
    int colon = line.indexOf(':');
    return colon > 0 && SECTIONS.contains(line.substring(0, colon));
  }

  /**
   * Reads the text.
   *
   * @throws MalformedConfigurationException if a section is invalid, or the configuration is too
   *     large
   */
  public static Configuration read(String text) throws MalformedConfigurationException {
    PcsReader reader = new PcsReader();
    List<PcsLine> outline = PcsLine.outline(text);
    reader.pacemakerNodes =
        outline.stream()
            .anyMatch(l -> l.label().equals("Pacemaker Nodes") && !l.children().isEmpty());
    for (PcsLine section : outline) {
      reader.builder.about("");
      reader.section(section);
    }
    if (outline.stream().noneMatch(line -> line.label().equals("Resources"))) {
      reader.builder.about("");
      reader.builder.unread(
          0,
          "nodes, constraints and defaults",
          "this text lists only resources: import the output of 'pcs cluster cib'");
    }
    return reader.builder.configuration();
  }

  private void section(PcsLine section) throws MalformedConfigurationException {
    switch (section.label()) {
      case "Cluster Name" -> {
        if (!section.rest().isEmpty()) {
          builder.clusterName(section.rest());
        }
      }
      case "Corosync Nodes" -> {
        if (!pacemakerNodes) {
          nodes(section);
        }
      }
      case "Pacemaker Nodes" -> nodes(section);
      case "Resources", "Stonith Devices" -> resources.read(section);
      case "Resource", "Group", "Clone", "Master", "Bundle" ->
          resources.read(new PcsLine("Resources:", 0, section.line(), List.of(section)));
      case "Cluster UUID" -> builder.notNeeded(section.line(), "Cluster UUID", "it is Corosync's");
      case "Resources Defaults" -> defaults(section, Section.META);
      case "Operations Defaults" -> defaults(section, Section.OPERATIONS);
      case "Cluster Properties" -> defaults(section, Section.PROPERTIES);
      case "Node Attributes" -> attributes(section);
      case "Location Constraints",
          "Location Set Constraints",
          "Ordering Constraints",
          "Order Constraints",
          "Order Set Constraints",
          "Colocation Constraints",
          "Colocation Set Constraints" ->
          constraints.read(section);
      default -> reportUnsupported(section);
    }
  }

  private void reportUnsupported(PcsLine section) throws MalformedConfigurationException {
    String why = UNSUPPORTED.get(section.label());
    if (why == null) {
      builder.unread(
          section.line(),
          "'" + Texts.shortened(section.text()) + "' with " + count(section) + " lines",
          "unknown section of pcs config");
      return;
    }
    for (PcsLine child : section.children()) {
      boolean none = child.text().startsWith("No ") && child.children().isEmpty();
      boolean empty = child.text().equals("Options:") && child.children().isEmpty();
      if (!none && !empty) {
        String what = section.label() + ": " + Texts.shortened(child.text());
        builder.unread(child.line(), what, why);
      }
    }
  }

  private static int count(PcsLine line) {
    return line.children().stream().mapToInt(child -> 1 + count(child)).sum();
  }

  private void nodes(PcsLine section) throws MalformedConfigurationException {
    for (PcsLine child : section.children()) {
      for (String name : child.text().split("\\s+", -1)) {
        builder.node(new Node(name, child.line(), Settings.NONE));
      }
    }
  }

  private void attributes(PcsLine section) throws MalformedConfigurationException {
    for (PcsLine child : section.children()) {
      boolean labelled = child.label().equals("Node");
      String name = labelled ? child.rest() : child.label();
      Settings attributes;
      if (labelled) {
        attributes = Settings.NONE;
        for (PcsLine set : child.children()) {
          attributes = attributes.orElse(PcsPairs.settings(set, builder));
        }
      } else {
        attributes = PcsPairs.settings(child, builder);
      }
      if (name.isEmpty()) {
        throw child.unexpected("the name of a node");
      }
      builder.node(new Node(name, child.line(), attributes));
    }
  }

  /** Reads {@code name: value}, {@code name=value}, or a named set of such lines. */
  private void defaults(PcsLine section, Section kind) throws MalformedConfigurationException {
    Map<String, Setting> settings = new LinkedHashMap<>();
    for (PcsLine child : PcsPairs.byPrecedence(section.children())) {
      int colon = child.text().indexOf(':');
      int equals = child.text().indexOf('=');
      boolean none = child.text().startsWith("No ") && child.children().isEmpty();
      if (child.text().startsWith("Meta Attr")) {
        builder.settings(kind, PcsPairs.settings(child, builder));
      } else if (colon > 0 && (equals < 0 || colon < equals) && child.children().isEmpty()) {
        settings.putIfAbsent(child.label(), new Setting(child.rest(), child.line()));
      } else if (child.text().startsWith("Rule")) {
        builder.unread(
            child.line(), section.label() + " by a rule", "the settings of a spec always apply");
        return;
      } else if (!none) {
        // pcs marks default values.
        PcsPairs.collect(child.text().replace(" (default)", ""), child, settings);
      }
    }
    builder.settings(kind, new Settings(settings));
  }
}
