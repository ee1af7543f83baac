package dev.handoff.importer.pcs;

import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Kind;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.NodeSelector;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Texts;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.importer.pcs.PcsPairs.AnnotatedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the constraints in the output of {@code pcs config}, in both the old format and the format
 * that pcs 0.11 introduced.
 */
final class PcsConstraints {

  private static final String ROLE = "(?:(?<role>\\w+) )?";

  private static final Pattern LOCATION =
      Pattern.compile(
          ROLE
              + "resource(?<pattern> pattern)? '(?<rsc>[^']+)'"
              + "(?: (?<likes>prefers|avoids) node '(?<node>[^']+)' with score (?<score>\\S+))?");
  private static final Pattern COLOCATION =
      Pattern.compile(
          ROLE + "resource '(?<rsc>[^']+)' with (?:(?<withRole>\\w+) )?resource '(?<with>[^']+)'");
  private static final Pattern ORDER =
      Pattern.compile(
          "(?:(?<action>\\w+) )?resource '(?<first>[^']+)'"
              + " then (?:(?<thenAction>\\w+) )?resource '(?<then>[^']+)'");
  private static final Pattern OLD_COLOCATION = Pattern.compile("(?<rsc>\\S+) with (?<with>\\S+)");
  private static final Pattern OLD_ORDER =
      Pattern.compile(
          "(?:(?<action>\\w+) )?(?<first>\\S+) then (?:(?<thenAction>\\w+) )?(?<then>\\S+)");

  private final ConfigurationBuilder builder;
  private final PcsSets sets;

  PcsConstraints(ConfigurationBuilder builder) {
    this.builder = builder;
    this.sets = new PcsSets(builder);
  }

  void read(PcsLine section) throws MalformedConfigurationException {
    for (PcsLine line : section.children()) {
      builder.setSubject("");
      if (line.label().equals("Resource Sets") && section.label().startsWith("Location")) {
        builder.recordUnsupported(
            line.line(), "locations of resource sets", "import the output of 'pcs cluster cib'");
        continue;
      }
      if (line.label().equals("Resource Sets")) {
        sets.readSingleLineConstraints(
            line, section.label().startsWith("Order") ? Kind.ORDER : Kind.COLOCATION);
        continue;
      }
      switch (section.label()) {
        case "Location Constraints" -> readLocation(line);
        case "Location Set Constraints" ->
            builder.recordUnsupported(line.line(), line.text(), "write a location for each group");
        case "Colocation Constraints" -> readColocation(line);
        case "Ordering Constraints", "Order Constraints" -> readOrderConstraint(line);
        case "Colocation Set Constraints" -> sets.readMultiLineConstraint(line, Kind.COLOCATION);
        default -> sets.readMultiLineConstraint(line, Kind.ORDER);
      }
    }
  }

  private void readLocation(PcsLine line) throws MalformedConfigurationException {
    if (line.label().equals("Resource")) {
      for (PcsLine child : line.children()) {
        readOldFormatLocation(line.textAfterLabel(), child);
      }
      return;
    }
    AnnotatedText annotated = PcsPairs.extractAnnotations(line.text(), line.line());
    Matcher match = LOCATION.matcher(annotated.text());
    if (line.label().equals("Resource pattern")
        || (match.matches() && match.group("pattern") != null)) {
      builder.recordUnsupported(
          line.line(),
          "location of " + Texts.truncate(line.text()),
          "name patterns are not supported: write a location for each group");
      return;
    }
    if (!match.matches()) {
      throw line.syntaxError("resource 'name' prefers node 'name' with score …");
    }
    String id = constraintIdOf(annotated);
    Map<String, Setting> settings = readNestedSettings(line);
    putIfNotNull(settings, "role", match.group("role"), line);
    if (match.group("node") == null) {
      readLocationRules(match.group("rsc"), id, line, settings);
      return;
    }
    boolean avoids = match.group("likes").equals("avoids");
    putIfNotNull(settings, "score", (avoids ? "-" : "") + match.group("score"), line);
    addLocationConstraint(
        id, line, match.group("rsc"), new NodeSelector.OnNode(match.group("node")), settings);
  }

  private void addLocationConstraint(
      String id, PcsLine line, String resource, NodeSelector where, Map<String, Setting> settings)
      throws MalformedConfigurationException {
    builder.addConstraint(new Location(id, line.line(), resource, where, new Settings(settings)));
  }

  /**
   * Reads a location constraint in the old pcs format, such as {@code Enabled on: node (score:50)}.
   * The nodes may also be listed on separate lines below the heading.
   */
  private void readOldFormatLocation(String resource, PcsLine line)
      throws MalformedConfigurationException {
    String label = line.label().replaceFirst(" \\(.*", "");
    switch (label) {
      case "Enabled on", "Disabled on" -> {
        if (!line.textAfterLabel().isEmpty()) {
          readNodeLocation(resource, line, line.textAfterLabel());
        }
        for (PcsLine node : line.children()) {
          readNodeLocation(
              resource, node, node.label().equals("Node") ? node.textAfterLabel() : node.text());
        }
      }
      case "Constraint" -> {
        AnnotatedText annotated = PcsPairs.extractAnnotations(line.textAfterLabel(), line.line());
        Map<String, Setting> settings = new LinkedHashMap<>(annotated.annotations().byName());
        readLocationRules(resource, annotated.text(), line, settings);
      }
      default -> throw line.syntaxError("Enabled on:, Disabled on: or Constraint:");
    }
  }

  private void readNodeLocation(String resource, PcsLine line, String text)
      throws MalformedConfigurationException {
    AnnotatedText annotated = PcsPairs.extractAnnotations(text, line.line());
    if (annotated.text().isEmpty() || annotated.text().indexOf(' ') >= 0) {
      throw line.syntaxError("the name of a node");
    }
    Map<String, Setting> settings = new LinkedHashMap<>(annotated.annotations().byName());
    String id = constraintIdOf(annotated);
    settings.remove("id");
    addLocationConstraint(id, line, resource, new NodeSelector.OnNode(annotated.text()), settings);
  }

  private void readLocationRules(
      String resource, String id, PcsLine line, Map<String, Setting> settings)
      throws MalformedConfigurationException {
    builder.setSubject(resource);
    settings.remove("role");
    List<PcsLine> rules = new ArrayList<>();
    for (PcsLine child : line.children()) {
      if (child.text().startsWith("Rules")) {
        rules.addAll(child.children());
      } else if (child.text().startsWith("Rule")) {
        rules.add(child);
      }
    }
    if (rules.isEmpty()) {
      throw line.syntaxError("a rule or a node");
    }
    for (PcsLine rule : rules) {
      Map<String, Setting> ruleSettings = new LinkedHashMap<>(settings);
      try {
        PcsRule ruleParser = new PcsRule(rule);
        ruleSettings.putAll(ruleParser.options().byName());
        ruleSettings.remove("boolean-op");
        addLocationConstraint(
            id, line, resource, new NodeSelector.ByRule(ruleParser.read()), ruleSettings);
      } catch (UnsupportedFeatureException e) {
        builder.recordUnsupported(rule.line(), "location " + id, "its rule has " + e.getMessage());
      }
    }
  }

  private static String constraintIdOf(AnnotatedText annotated) {
    Setting id = annotated.annotations().get("id");
    return id == null ? "" : id.value();
  }

  private static void putIfNotNull(
      Map<String, Setting> settings, String name, @Nullable String value, PcsLine line) {
    if (value != null) {
      settings.put(name, new Setting(value, line.line()));
    }
  }

  /**
   * Returns the {@code name=value} settings on the lines nested under a constraint. Skips rules,
   * and reports a lifetime as unsupported.
   */
  private Map<String, Setting> readNestedSettings(PcsLine line)
      throws MalformedConfigurationException {
    Map<String, Setting> settings = new LinkedHashMap<>();
    for (PcsLine child : line.children()) {
      if (child.text().startsWith("Lifetime")) {
        builder.recordUnsupported(
            child.line(), "a lifetime of a constraint", "obsolete in Pacemaker itself");
      } else if (!child.text().startsWith("Rule")) {
        PcsPairs.parsePairsInto(child.text(), child, settings);
      }
    }
    return settings;
  }

  private void readColocation(PcsLine line) throws MalformedConfigurationException {
    AnnotatedText annotated = PcsPairs.extractAnnotations(line.text(), line.line());
    Matcher match = COLOCATION.matcher(annotated.text());
    Matcher oldFormatMatch = OLD_COLOCATION.matcher(annotated.text());
    Map<String, Setting> settings = readNestedSettings(line);
    if (match.matches()) {
      putIfNotNull(settings, "rsc-role", match.group("role"), line);
      putIfNotNull(settings, "with-rsc-role", match.group("withRole"), line);
    } else if (!oldFormatMatch.matches()) {
      throw line.syntaxError("name with name");
    }
    annotated.annotations().byName().forEach(settings::putIfAbsent);
    settings.remove("id");
    Matcher found = match.matches() ? match : oldFormatMatch;
    builder.addConstraint(
        new Colocation(
            constraintIdOf(annotated),
            line.line(),
            found.group("rsc"),
            found.group("with"),
            new Settings(settings)));
  }

  private void readOrderConstraint(PcsLine line) throws MalformedConfigurationException {
    boolean oneWay = line.text().contains("(non-symmetrical)");
    AnnotatedText annotated =
        PcsPairs.extractAnnotations(line.text().replace("(non-symmetrical)", ""), line.line());
    Matcher match = ORDER.matcher(annotated.text());
    Matcher found = match.matches() ? match : OLD_ORDER.matcher(annotated.text());
    if (!found.matches()) {
      throw line.syntaxError("start name then start name");
    }
    Map<String, Setting> settings = readNestedSettings(line);
    annotated.annotations().byName().forEach(settings::putIfAbsent);
    settings.remove("id");
    Setting options = settings.remove("Options");
    if (options != null) {
      PcsPairs.parsePairsInto(options.value(), line, settings);
    }
    putIfNotNull(settings, "symmetrical", oneWay ? "false" : null, line);
    putIfNotNull(settings, "first-action", found.group("action"), line);
    putIfNotNull(settings, "then-action", found.group("thenAction"), line);
    builder.addConstraint(
        new Order(
            constraintIdOf(annotated),
            line.line(),
            found.group("first"),
            found.group("then"),
            new Settings(settings)));
  }
}
