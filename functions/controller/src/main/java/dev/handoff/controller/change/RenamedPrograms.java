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
 * Finds the renames that would run a program twice. Nodes report services by name. So a handover
 * can wait for a name that a spec drops, and hold back a name that it adds, but it cannot follow a
 * program from one name to another in any other way. {@link ServiceType#isSameProgram} says when
 * two programs are the same.
 */
public final class RenamedPrograms {

  private RenamedPrograms() {}

  /** Returns why the next spec must not replace that of the record; empty: it may. */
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
        // Two services swap their programs. Each node restarts its own service at once, and one
        // starts the program that the other is still stopping.
        if (renamed && (after.containsKey(from) || before.containsKey(to))) {
          return Optional.of(
              "%s would start the program of %s before that has stopped; give both services names that the current spec does not use"
                  .formatted(to, from));
        }
        // Maintenance stops nothing. A unit would be found again under its new name, but a beacon
        // knows a process only by the name of its service.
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
