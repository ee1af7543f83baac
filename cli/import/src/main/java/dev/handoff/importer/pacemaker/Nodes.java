package dev.handoff.importer.pacemaker;

import dev.handoff.config.Formats;
import dev.handoff.events.text.Secrets;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.Entry.Node;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts Pacemaker's nodes to the {@code nodes} of a spec. Pacemaker does not know which cloud
 * instance a node is, so those fields are placeholders that the operator fills in.
 */
final class Nodes {

  private final Conversion conversion;
  private final Remarks remarks;

  Nodes(Conversion conversion) {
    this.conversion = conversion;
    this.remarks = conversion.remarks();
  }

  /**
   * Returns the fields of each node, by the node's name in the spec.
   *
   * @param probeAttributes the names of the node attributes that probes set. Static attributes with
   *     these names are left out.
   */
  Map<String, List<Field>> convertToFieldsByName(Set<String> probeAttributes)
      throws MalformedConfigurationException {
    Map<String, List<Field>> byName = new LinkedHashMap<>();
    List<Node> listed = conversion.configuration().nodes();
    for (Node node : listed.isEmpty() ? inferNodes() : listed) {
      String name = conversion.names().declareNode(node.name(), node.line());
      List<Field> fields = new ArrayList<>(conversion.cloud().nodePlaceholders(name));
      List<Field> attributes = convertAttributes(node, probeAttributes);
      if (!attributes.isEmpty()) {
        fields.add(Field.of("attributes", attributes));
      }
      byName.put(name, fields);
    }
    return byName;
  }

  /**
   * Returns the nodes to use if the configuration lists none. These are the nodes that location
   * constraints mention, plus placeholder nodes if needed to reach two.
   */
  private List<Node> inferNodes() {
    Map<String, Node> nodesByName = new LinkedHashMap<>();
    for (ConfiguredConstraint constraint : conversion.configuration().constraints()) {
      if (constraint instanceof Location location) {
        Locations.referencedNodes(location)
            .forEach(name ->
                nodesByName.putIfAbsent(name, new Node(name, location.line(), Settings.NONE)));
      }
    }
    for (int i = 1; nodesByName.size() < 2; i++) {
      nodesByName.putIfAbsent("node" + i, new Node("node" + i, 0, Settings.NONE));
    }
    remarks.addNote(
        0, "no node is listed", "the spec has " + String.join(" and ", nodesByName.keySet()));
    return List.copyOf(nodesByName.values());
  }

  /**
   * Returns the static attributes of a node, sorted by name, and reports each attribute that is
   * left out.
   */
  private List<Field> convertAttributes(Node node, Set<String> probeAttributes)
      throws MalformedConfigurationException {
    List<Field> attributes = new ArrayList<>();
    for (Map.Entry<String, Setting> entry : node.attributes().byName().entrySet()) {
      String name = entry.getKey();
      Setting setting = entry.getValue();
      String description =
          "node %s: %s=%s"
              .formatted(node.name(), name, Quoting.redactOrTruncate(name, setting.value()));
      if (name.equals("standby") || name.equals("maintenance")) {
        // Pacemaker stores standby and maintenance as node attributes, but a spec does not hold
        // these states. Report them only if they are on, because otherwise nothing is lost.
        if (Values.parseBoolean("node " + node.name() + ": " + name, setting)) {
          remarks.reportLeftOut(
              setting.line(), description, adviceForStandbyOrMaintenance(name, node));
        }
      } else if (probeAttributes.contains(name)) {
        remarks.reportLeftOut(setting.line(), description, "a probe publishes this attribute");
      } else if (Secrets.judgeSetting(name, setting.value()) != Secrets.Verdict.NONE) {
        remarks.reportLeftOut(
            setting.line(),
            description,
            "it may be a secret, and every node and viewer can read a spec: add it yourself if a rule needs it");
      } else if (!Formats.ATTRIBUTE.matches(name)) {
        remarks.reportLeftOut(
            setting.line(),
            description,
            "an attribute " + Formats.ATTRIBUTE.describeAllowedValues());
      } else {
        attributes.add(Field.of(name, Quoting.toYamlScalar(setting.value())));
      }
    }
    attributes.sort(Comparator.comparing(Field::key));
    return attributes;
  }

  private static String adviceForStandbyOrMaintenance(String state, Node node) {
    return state.equals("standby")
        ? "a state, not a setting: after 'handoff apply', handoff standby " + node.name()
        : "there is no per-node maintenance: use standby, or cluster-wide maintenance";
  }
}
