package dev.handoff.importer.model;

import dev.handoff.importer.model.Entry.Node;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Pacemaker cluster configuration.
 *
 * @param format the input format
 * @param clusterName null if the input has none
 * @param ignoredSettings everything in the input that the other components do not hold
 */
public record Configuration(
    Format format,
    @Nullable String clusterName,
    List<Node> nodes,
    List<Entry> resources,
    Defaults defaults,
    List<ConfiguredConstraint> constraints,
    List<IgnoredSetting> ignoredSettings) {

  /**
   * An input format. Only a CIB keeps the order of definition, and pcs may omit node attributes.
   */
  public enum Format {
    CIB,
    CRM,
    PCS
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
