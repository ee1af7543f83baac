package dev.handoff.importer.pacemaker;

import dev.handoff.config.Formats;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.ClusterProperties;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import java.util.List;
import java.util.Map;

/** Converts cluster properties into top-level spec fields. */
final class Properties {

  private static final String FENCING_REASON =
      "the controller powers nodes off by itself: fence: stop";

  private static final Map<String, String> UNSUPPORTED_PROPERTY_REASONS =
      Map.ofEntries(
          Map.entry("stonith-action", FENCING_REASON),
          Map.entry(
              "stonith-watchdog-timeout",
              "a node that is cut off reboots: self-fencing: do: reboot"),
          Map.entry("startup-fencing", FENCING_REASON),
          Map.entry("fence-reaction", FENCING_REASON),
          Map.entry("default-action-timeout", "set it as op_defaults: timeout"),
          Map.entry("node-health-strategy", "write a location rule on a node attribute"),
          Map.entry("placement-strategy", "placement by capacity is not supported"),
          Map.entry("shutdown-lock", "a group leaves a node that shuts down"),
          Map.entry("enable-acl", "access is controlled by the cloud's permissions"));

  private final Remarks remarks;
  private final ConsumableSettings remaining;

  Properties(Conversion conversion) {
    this.remarks = conversion.remarks();
    this.remaining =
        new ConsumableSettings("property", conversion.configuration().defaults().properties());
  }

  /**
   * Returns the spec's {@code cluster} field with the cluster's name, or with a placeholder if the
   * configuration has no name.
   */
  Field convertClusterName() {
    Setting property = remaining.take("cluster-name");
    if (property == null || property.value().isEmpty()) {
      return Field.placeholder("cluster", "imported", "the name of the cluster");
    }
    String name = property.value();
    String sanitizedName = ImportedNames.sanitize(name, Formats.CLUSTER_NAME, "[^A-Za-z0-9-]");
    if (!sanitizedName.equals(name)) {
      remarks.reportChanged(
          property.line(),
          "cluster-name=" + Quoting.truncate(name),
          "its name is now '" + sanitizedName + "'");
    }
    return Field.of("cluster", Quoting.toYamlScalar(sanitizedName));
  }

  /**
   * Returns the top-level spec fields for cluster properties such as {@code symmetric-cluster}, and
   * reports all properties that have not been converted so far.
   */
  List<Field> convertRemainingProperties() throws MalformedConfigurationException {
    List<Field> fields = new java.util.ArrayList<>();
    remaining.takeMatching(FencingAndQuorum::handlesProperty);
    Setting symmetric = remaining.take("symmetric-cluster");
    if (symmetric != null && !Values.parseBoolean("symmetric-cluster", symmetric)) {
      fields.add(Field.of("symmetric-cluster", "false"));
    }
    Setting stopAll = remaining.take("stop-all-resources");
    if (stopAll != null && Values.parseBoolean("stop-all-resources", stopAll)) {
      fields.add(Field.of("stop-all-resources", "true"));
    }
    reportMaintenanceAndSkipDefaults();
    // Do not report these two properties, because MetaAttributes converts them as resource
    // defaults.
    remaining.take("default-resource-stickiness");
    remaining.take("is-managed-default");
    remaining
        .takeMatching(ClusterProperties::isInternal)
        .reportRemainingAsNotNeeded(remarks, "it concerns only Pacemaker's own daemons");
    remaining.reportRemainingAsLeftOut(remarks, Properties::unsupportedPropertyReason);
    return fields;
  }

  /** Returns the fields for {@code defaults}, which apply to every resource. */
  List<Field> convertResourceDefaults() throws MalformedConfigurationException {
    Setting fatal = remaining.take("start-failure-is-fatal");
    return fatal != null && !Values.parseBoolean("start-failure-is-fatal", fatal)
        ? List.of(Field.of("start-failure-is-fatal", "false"))
        : List.of();
  }

  private static String unsupportedPropertyReason(String name) {
    return UNSUPPORTED_PROPERTY_REASONS.getOrDefault(
        ClusterProperties.oldName(name),
        ClusterProperties.isKnown(name)
            ? "the controller has no such setting"
            : "not a known property of Pacemaker");
  }

  private void reportMaintenanceAndSkipDefaults() throws MalformedConfigurationException {
    Setting maintenance = remaining.take("maintenance-mode");
    if (maintenance != null && Values.parseBoolean("maintenance-mode", maintenance)) {
      remarks.reportLeftOut(
          maintenance.line(),
          "property: maintenance-mode=true",
          "a state, not a setting: after 'handoff apply', handoff maintenance on");
    }
    for (String name : List.of("shutdown-lock", "enable-acl")) {
      remaining.discardIfEquals(name, "false");
    }
    remaining.discardIfEquals("node-health-strategy", "none");
    remaining.discardIfEquals("placement-strategy", "default");
  }
}
