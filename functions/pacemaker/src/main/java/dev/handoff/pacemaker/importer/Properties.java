package dev.handoff.pacemaker.importer;

import dev.handoff.events.yaml.Forms;
import dev.handoff.pacemaker.model.ClusterProperties;
import dev.handoff.pacemaker.model.Entry.Primitive;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.pacemaker.model.Settings.Setting;
import java.util.List;
import java.util.Map;

/** Turns the properties of the cluster into the head of a spec. */
final class Properties {

  private static final String FENCING = "the controller powers nodes off by itself: fence: stop";

  private static final Map<String, String> WHY =
      Map.ofEntries(
          Map.entry("stonith-action", FENCING),
          Map.entry("stonith-watchdog-timeout", "an isolated node reboots: isolation: do: reboot"),
          Map.entry("startup-fencing", FENCING),
          Map.entry("fence-reaction", FENCING),
          Map.entry("default-action-timeout", "give it to op_defaults: timeout"),
          Map.entry("node-health-strategy", "write a location rule on a node attribute"),
          Map.entry("placement-strategy", "nodes are not counted by capacity"),
          Map.entry("shutdown-lock", "a group leaves a node that shuts down"),
          Map.entry("enable-acl", "who may do what is the cloud's business"));

  private final Conversion conversion;
  private final Remarks remarks;
  private final ConsumableSettings claims;

  Properties(Conversion conversion) {
    this.conversion = conversion;
    this.remarks = conversion.findings();
    this.claims = new ConsumableSettings("property", conversion.from().defaults().properties());
  }

  /** The field {@code cluster}. */
  Field cluster() {
    Setting property = claims.take("cluster-name");
    String told = conversion.from().clusterName();
    String name = property != null ? property.value() : told;
    if (name == null || name.isEmpty()) {
      return Field.toFillIn("cluster", "imported", "the name of the cluster");
    }
    String fitted = Names.fitted(name, Forms.CLUSTER_NAME, "[^A-Za-z0-9-]");
    if (!fitted.equals(name)) {
      remarks.changed(
          property == null ? 0 : property.line(),
          "cluster-name=" + Quoting.shortened(name),
          "its name is now '" + fitted + "'");
    }
    return Field.of("cluster", Quoting.yaml(fitted));
  }

  /** The other fields at the head of the spec; reports every property that is none. */
  List<Field> head() throws Malformed {
    List<Field> fields = new java.util.ArrayList<>();
    if (fences()) {
      fields.add(Field.of("fence", "stop"));
    }
    Setting symmetric = claims.take("symmetric-cluster");
    if (symmetric != null && !SettingValues.truth("symmetric-cluster", symmetric)) {
      fields.add(Field.of("symmetric-cluster", "false"));
    }
    Setting stopAll = claims.take("stop-all-resources");
    if (stopAll != null && SettingValues.truth("stop-all-resources", stopAll)) {
      fields.add(Field.of("stop-all-resources", "true"));
    }
    quorum();
    states();
    // These hold as defaults of resources; see MetaAttributes.
    claims.take("default-resource-stickiness");
    claims.take("is-managed-default");
    claims
        .takeAll(ClusterProperties::isInternal)
        .dismissRest(remarks, "it concerns only Pacemaker's own daemons");
    claims.leaveRest(remarks, Properties::why);
    return fields;
  }

  /** What belongs under {@code defaults}, because it is of every resource. */
  List<Field> defaults() throws Malformed {
    Setting fatal = claims.take("start-failure-is-fatal");
    return fatal != null && !SettingValues.truth("start-failure-is-fatal", fatal)
        ? List.of(Field.of("start-failure-is-fatal", "false"))
        : List.of();
  }

  private static String why(String name) {
    return WHY.getOrDefault(
        ClusterProperties.oldName(name),
        ClusterProperties.isKnown(name)
            ? "the controller has nothing like it"
            : "not a known property of Pacemaker");
  }

  /** Pacemaker fences unless it is told not to; without a device it cannot. */
  private boolean fences() throws Malformed {
    Setting enabled = claims.takeFirst("fencing-enabled", "stonith-enabled");
    claims.take("stonith-enabled");
    List<Primitive> devices =
        conversion.from().resources().stream()
            .flatMap(TargetCloud::primitives)
            .filter(p -> p.agent().standard().equalsIgnoreCase("stonith"))
            .toList();
    boolean wanted = enabled == null || SettingValues.truth("stonith-enabled", enabled);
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
          "the controller powers a silent node off itself, by its instance: fence: stop");
    }
    return wanted && !devices.isEmpty();
  }

  private void quorum() {
    Setting policy = claims.take("no-quorum-policy");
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
              + "; to have an isolated node stop its groups, write isolation: {do: stop, after:"
              + " …}");
    }
  }

  private void states() throws Malformed {
    Setting maintenance = claims.take("maintenance-mode");
    if (maintenance != null && SettingValues.truth("maintenance-mode", maintenance)) {
      remarks.leftOut(
          maintenance.line(),
          "property: maintenance-mode=true",
          "a state, not a setting: after 'handoff apply', handoff maintenance on");
    }
    for (String name : List.of("shutdown-lock", "enable-acl")) {
      claims.takeIf(name, "false");
    }
    claims.takeIf("node-health-strategy", "none");
    claims.takeIf("placement-strategy", "default");
  }
}
