package dev.handoff.importer.pacemaker;

import dev.handoff.config.Formats;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.ClusterProperties;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Values;
import java.util.List;
import java.util.Map;

/** Converts cluster properties into top-level spec fields. */
final class Properties {

  private static final String FENCING = "the controller powers nodes off by itself: fence: stop";

  private static final Map<String, String> REASONS =
      Map.ofEntries(
          Map.entry("stonith-action", FENCING),
          Map.entry(
              "stonith-watchdog-timeout",
              "a node that is cut off reboots: self-fencing: do: reboot"),
          Map.entry("startup-fencing", FENCING),
          Map.entry("fence-reaction", FENCING),
          Map.entry("default-action-timeout", "set it as op_defaults: timeout"),
          Map.entry("node-health-strategy", "write a location rule on a node attribute"),
          Map.entry("placement-strategy", "placement by capacity is not supported"),
          Map.entry("shutdown-lock", "a group leaves a node that shuts down"),
          Map.entry("enable-acl", "access is controlled by the cloud's permissions"));

  private final Conversion conversion;
  private final Remarks remarks;
  private final ConsumableSettings remaining;

  Properties(Conversion conversion) {
    this.conversion = conversion;
    this.remarks = conversion.remarks();
    this.remaining = new ConsumableSettings("property", conversion.from().defaults().properties());
  }

  /** Returns the {@code cluster} field. */
  Field cluster() {
    Setting property = remaining.take("cluster-name");
    String declared = conversion.from().clusterName();
    String name = property != null ? property.value() : declared;
    if (name == null || name.isEmpty()) {
      return Field.toFillIn("cluster", "imported", "the name of the cluster");
    }
    String fitted = ImportedNames.sanitize(name, Formats.CLUSTER_NAME, "[^A-Za-z0-9-]");
    if (!fitted.equals(name)) {
      remarks.changed(
          property == null ? 0 : property.line(),
          "cluster-name=" + Quoting.shortened(name),
          "its name is now '" + fitted + "'");
    }
    return Field.of("cluster", Quoting.yaml(fitted));
  }

  /** Returns the other top-level fields and reports the remaining properties. */
  List<Field> head() throws MalformedConfigurationException {
    List<Field> fields = new java.util.ArrayList<>();
    if (fences()) {
      fields.add(Field.of("fence", "stop"));
    }
    Setting symmetric = remaining.take("symmetric-cluster");
    if (symmetric != null && !Values.bool("symmetric-cluster", symmetric)) {
      fields.add(Field.of("symmetric-cluster", "false"));
    }
    Setting stopAll = remaining.take("stop-all-resources");
    if (stopAll != null && Values.bool("stop-all-resources", stopAll)) {
      fields.add(Field.of("stop-all-resources", "true"));
    }
    quorum();
    states();
    // These are resource defaults; see MetaAttributes.
    remaining.take("default-resource-stickiness");
    remaining.take("is-managed-default");
    remaining
        .takeAll(ClusterProperties::isInternal)
        .dismissRest(remarks, "it concerns only Pacemaker's own daemons");
    remaining.reportRest(remarks, Properties::why);
    return fields;
  }

  /** Returns the fields for {@code defaults}, which apply to every resource. */
  List<Field> defaults() throws MalformedConfigurationException {
    Setting fatal = remaining.take("start-failure-is-fatal");
    return fatal != null && !Values.bool("start-failure-is-fatal", fatal)
        ? List.of(Field.of("start-failure-is-fatal", "false"))
        : List.of();
  }

  private static String why(String name) {
    return REASONS.getOrDefault(
        ClusterProperties.oldName(name),
        ClusterProperties.isKnown(name)
            ? "the controller has no such setting"
            : "not a known property of Pacemaker");
  }

  /** Returns whether the cluster fences. Pacemaker does by default, but only if it has a device. */
  private boolean fences() throws MalformedConfigurationException {
    Setting enabled = remaining.takeFirst("fencing-enabled", "stonith-enabled");
    remaining.take("stonith-enabled");
    List<Primitive> devices =
        conversion.from().resources().stream()
            .flatMap(Entry::primitives)
            .filter(p -> p.agent().standard().equalsIgnoreCase("stonith"))
            .toList();
    boolean wanted = enabled == null || Values.bool("stonith-enabled", enabled);
    if (wanted && devices.isEmpty() && enabled != null) {
      remarks.leftOut(
          enabled.line(),
          "property: stonith-enabled=true without a device",
          "for fencing by the controller write fence: stop");
    }
    if (wanted && !devices.isEmpty()) {
      remarks.changed(
          devices.getFirst().line(),
          "fencing by " + devices.getFirst().agent(),
          "the controller powers off the instance of an unreachable node: fence: stop");
    }
    return wanted && !devices.isEmpty();
  }

  private void quorum() {
    Setting policy = remaining.take("no-quorum-policy");
    if (policy == null) {
      return;
    }
    String what = "property: no-quorum-policy=" + Quoting.shortened(policy.value());
    String alone = "nodes do not vote, the controller decides alone";
    if (policy.value().equalsIgnoreCase("ignore")) {
      remarks.notNeeded(policy.line(), what, alone);
    } else {
      remarks.leftOut(
          policy.line(),
          what,
          alone
              + "; to have a node that is cut off stop its groups, write self-fencing: {do: stop, after:"
              + " …}");
    }
  }

  private void states() throws MalformedConfigurationException {
    Setting maintenance = remaining.take("maintenance-mode");
    if (maintenance != null && Values.bool("maintenance-mode", maintenance)) {
      remarks.leftOut(
          maintenance.line(),
          "property: maintenance-mode=true",
          "a state, not a setting: after 'handoff apply', handoff maintenance on");
    }
    for (String name : List.of("shutdown-lock", "enable-acl")) {
      remaining.takeIf(name, "false");
    }
    remaining.takeIf("node-health-strategy", "none");
    remaining.takeIf("placement-strategy", "default");
  }
}
