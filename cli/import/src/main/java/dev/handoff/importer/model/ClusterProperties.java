package dev.handoff.importer.model;

import java.util.Map;
import java.util.Set;

/** The names of Pacemaker's cluster properties, from version 1.1 to 3.0. */
public final class ClusterProperties {
  /** The older name of each property that Pacemaker 3.0 renamed. */
  private static final Map<String, String> OLD_NAMES_BY_NEW_NAME =
      Map.of(
          "fencing-enabled",
          "stonith-enabled",
          "fencing-action",
          "stonith-action",
          "fencing-reaction",
          "fence-reaction",
          "fencing-timeout",
          "stonith-timeout",
          "fencing-watchdog-timeout",
          "stonith-watchdog-timeout",
          "fencing-max-attempts",
          "stonith-max-attempts",
          "stop-removed-resources",
          "stop-orphan-resources",
          "cancel-removed-actions",
          "stop-orphan-actions");

  private static final Set<String> INTERNAL_PROPERTIES =
      splitIntoNames(
          """
          dc-version cluster-infrastructure last-lrm-refresh have-watchdog dc-deadtime
          cluster-recheck-interval election-timeout shutdown-escalation cluster-delay
          join-integration-timeout join-finalization-timeout transition-delay load-threshold
          crmd-integration-timeout crmd-finalization-timeout crmd-transition-delay
          node-action-limit batch-limit migration-limit cluster-ipc-limit expected-quorum-votes
          pe-error-series-max pe-warn-series-max pe-input-series-max node-pending-timeout
          stonith-timeout stonith-max-attempts concurrent-fencing priority-fencing-delay
          stop-orphan-actions remove-after-stop
          """);

  private static final Set<String> BEHAVIOUR_PROPERTIES =
      splitIntoNames(
          """
          cluster-name no-quorum-policy shutdown-lock shutdown-lock-limit enable-acl
          symmetric-cluster maintenance-mode start-failure-is-fatal enable-startup-probes
          fence-remote-without-quorum stonith-enabled stonith-action fence-reaction
          stonith-watchdog-timeout startup-fencing stop-all-resources stop-orphan-resources
          node-health-strategy node-health-base node-health-green node-health-yellow
          node-health-red placement-strategy
          """);

  private ClusterProperties() {}

  private static Set<String> splitIntoNames(String text) {
    return Set.of(text.strip().split("\\s+", -1));
  }

  /** Returns a property's name in Pacemaker 2.1. */
  public static String oldName(String name) {
    return OLD_NAMES_BY_NEW_NAME.getOrDefault(name, name);
  }

  /** Returns whether a property only tunes or describes Pacemaker's daemons. */
  public static boolean isInternal(String name) {
    return INTERNAL_PROPERTIES.contains(oldName(name));
  }

  /** Returns whether this is the old or new name of a Pacemaker property. */
  public static boolean isKnown(String name) {
    return isInternal(name) || BEHAVIOUR_PROPERTIES.contains(oldName(name));
  }
}
