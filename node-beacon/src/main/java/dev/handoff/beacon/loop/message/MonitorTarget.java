package dev.handoff.beacon.loop.message;

import dev.handoff.events.spec.Service;

/** What one {@link Action.RunMonitor} checks. */
public sealed interface MonitorTarget {

  /** The health of a service on this node. */
  record LocalService(Service service) implements MonitorTarget {}

  /** Whether a service that runs on this node could start again, by its {@code backup-check}. */
  record BackupCheck(String service) implements MonitorTarget {}

  /**
   * A group on another node, by its {@code outside-check}.
   *
   * @param host the name of the node that is checked, or the group's shared IP address
   * @param isBackup the owner checks a backup; otherwise a backup checks the owner
   */
  record Outside(String group, String host, boolean isBackup) implements MonitorTarget {}
}
