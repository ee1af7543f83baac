package dev.handoff.beacon.metrics;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;

/**
 * The labels that distinguish the monitors of one service.
 *
 * @param position the monitor's 1-based position in the service's list, or 0 if the beacon added
 *     the monitor itself
 * @param check the key that selects this kind of check in the spec
 */
record MonitorLabels(int position, String check) {

  static MonitorLabels of(Service service, Monitor monitor) {
    return new MonitorLabels(
        service.monitors().indexOf(monitor) + 1, checkTypeLabel(service, monitor.check()));
  }

  private static String checkTypeLabel(Service service, Check check) {
    return switch (check) {
      case Check.Http _ -> "http";
      case Check.Tcp _ -> "tcp";
      case Check.Udp _ -> "udp";
      case Check.Dns _ -> "dns";
      case Check.Haproxy _ -> "haproxy";
      case Check.Command _ -> "command";
      case Check.PidFile _, Check.Processes _ -> "process";
      // Use the label "command" for a command service, to match the spec. The user wrote this check
      // as the service's first 'command' monitor, although it is stored as a built-in check.
      case Check.Own _ -> service.kind() instanceof ServiceType.Command ? "command" : "built-in";
      // Use the type of the first check, because all checks of an AnyOf have the same type. They
      // come from one list of targets in the spec.
      case Check.AnyOf any -> checkTypeLabel(service, any.checks().getFirst());
    };
  }
}
