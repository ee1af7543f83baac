package dev.handoff.importer.model;

import dev.handoff.importer.model.Entry.Node;
import java.util.List;

/**
 * A Pacemaker cluster configuration.
 *
 * @param format the input format
 * @param ignoredSettings the parts of the input that this model cannot represent
 */
public record Configuration(
    Format format,
    List<Node> nodes,
    List<Entry> resources,
    Defaults defaults,
    List<ConfiguredConstraint> constraints,
    List<IgnoredSetting> ignoredSettings) {

  /**
   * The format of a Pacemaker configuration. Only CIB XML preserves the order in which items were
   * defined.
   */
  public enum Format {
    CIB,
    CRM
  }

  /**
   * Cluster-wide defaults.
   *
   * @param meta resource meta-attributes
   * @param operations operation attributes
   * @param properties cluster properties
   */
  public record Defaults(Settings meta, Settings operations, Settings properties) {}

  public Configuration {
    nodes = List.copyOf(nodes);
    resources = List.copyOf(resources);
    constraints = List.copyOf(constraints);
    ignoredSettings = List.copyOf(ignoredSettings);
  }
}
