package dev.handoff.beacon.metrics;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;

/**
 * The labels that distinguish the monitors of one service.
 *
 * @param position in the service's list, from 1; 0: the beacon has added this monitor itself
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
      // The first 'command' monitor of a command service is stored as that service's own check.
      case Check.Own _ -> service.kind() instanceof ServiceType.Command ? "command" : "built-in";
      // A list of targets is the value of one key, so all its checks are of the same kind.
      case Check.AnyOf any -> checkTypeLabel(service, any.checks().getFirst());
    };
  }
}
