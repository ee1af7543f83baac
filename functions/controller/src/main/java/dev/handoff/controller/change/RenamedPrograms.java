package dev.handoff.controller.change;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Detects service renames that would run the same program twice.
 *
 * <p>Nodes report services only by name. The controller can therefore make a rename safe in just
 * one way: it waits until the removed name has stopped before it starts the added name. Renames for
 * which this does not work are refused. {@link ServiceType#isSameProgram} decides whether two
 * services run the same program.
 */
public final class RenamedPrograms {

  private RenamedPrograms() {}

  /**
   * Returns why a service rename in the next spec is unsafe, or empty if the spec has no unsafe
   * rename.
   */
  public static Optional<String> refusalReason(ClusterRecord record, ClusterSpec next) {
    Map<String, ServiceType> before = programsByServiceName(record.spec());
    Map<String, ServiceType> after = programsByServiceName(next);
    for (Map.Entry<String, ServiceType> service : before.entrySet()) {
      String from = service.getKey();
      ServiceType program = service.getValue();
      for (String to : after.keySet()) {
        boolean renamed =
            serviceHasProgram(after, to, program)
                && !serviceHasProgram(before, to, program)
                && !serviceHasProgram(after, from, program);
        // Refuse the rename if the old name stays in use or the new name is already in use. For
        // example, if two services swap their programs, each node restarts its service immediately,
        // so one node could start the program that another node is still stopping.
        if (renamed && (after.containsKey(from) || before.containsKey(to))) {
          return Optional.of(
              "%s would start the program of %s before that has stopped; give both services names that the current spec does not use"
                  .formatted(to, from));
        }
        // Refuse to rename a supervised process during maintenance. The old process would keep
        // running unmonitored, because the beacon finds a process only by its service name. A
        // systemd unit does not have this problem, because the unit's name stays the same.
        if (renamed && record.maintenance() && program instanceof ServiceType.Supervised) {
          return Optional.of(
              "the process of %s would keep running unwatched beside %s; run 'handoff maintenance off' before you rename it"
                  .formatted(from, to));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean serviceHasProgram(
      Map<String, ServiceType> programs, String service, ServiceType program) {
    ServiceType configured = programs.get(service);
    return configured != null && configured.isSameProgram(program);
  }

  private static Map<String, ServiceType> programsByServiceName(ClusterSpec spec) {
    Map<String, ServiceType> programs = new TreeMap<>();
    for (GroupSpec group : spec.groups()) {
      for (Service service : group.controlledServices()) {
        programs.put(service.name(), service.kind());
      }
    }
    return programs;
  }
}
