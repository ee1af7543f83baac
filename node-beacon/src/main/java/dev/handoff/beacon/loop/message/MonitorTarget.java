package dev.handoff.beacon.loop.message;

import dev.handoff.events.spec.Service;

/** The service or group that an {@link Action.RunMonitor} checks. */
public sealed interface MonitorTarget {

  /** A service on this node, whose health is checked. */
  record LocalService(Service service) implements MonitorTarget {}

  /**
   * A running service on this node, of which the backup check tests whether it could start again.
   */
  record BackupCheck(Service service) implements MonitorTarget {}

  /**
   * A group on another node, which is tested with its {@code outside-check}.
   *
   * @param host the name of the node that is checked, or the group's shared IP address
   * @param isBackup true if the owner checks a backup, or false if a backup checks the owner
   */
  record Outside(String group, String host, boolean isBackup) implements MonitorTarget {}
}
