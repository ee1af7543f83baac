package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.driver.Advice;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import java.util.ArrayList;
import java.util.List;

/** Checks a unit's settings for use in a cluster. */
final class UnitAdvice {

  private UnitAdvice() {}

  static List<Advice> of(Service service, String name, UnitProperties unit) {
    String load = unit.text("LoadState");
    if (!load.isEmpty() && !load.equals("loaded")) {
      return List.of(Advice.failure("unit is %s: see 'systemctl status %s'".formatted(load, name)));
    }
    List<String> warnings = new ArrayList<>();
    String blind = withoutProcess(service, unit);
    if (!blind.isEmpty()) {
      warnings.add(blind);
    }
    String dropIns = unit.text("DropInPaths");
    int ours = dropIns.indexOf(ClusterUnits.FILE + " ");
    if (ours >= 0 && unit.hasRestartPolicy()) {
      warnings.add(
          "Restart=%s overrides the beacon's Restart=no: remove it from%s"
              .formatted(
                  unit.text("Restart"), dropIns.substring(ours + ClusterUnits.FILE.length())));
    }
    String leftovers = leavesProcesses(service, unit);
    if (!leftovers.isEmpty()) {
      warnings.add(leftovers);
    }
    if (service.runs() != Service.Runs.EVERYWHERE) {
      for (String trigger : unit.triggers()) {
        warnings.add(
            "%s can start it while the cluster does not manage it: disable that if it is not needed"
                .formatted(trigger));
      }
      if (unit.text("UnitFileState").startsWith("enabled")) {
        warnings.add("unit is enabled at boot: run 'systemctl disable %s'".formatted(name));
      }
    }
    return warnings.stream().map(Advice::warning).toList();
  }

  /** The one warning that the beats of a running unit carry; empty if there is none. */
  static String whileRunning(Service service, UnitProperties unit) {
    String blind = withoutProcess(service, unit);
    return blind.isEmpty() ? leavesProcesses(service, unit) : blind;
  }

  /** The warning for an exclusive unit whose processes outlive its stop; empty for any other. */
  private static String leavesProcesses(Service service, UnitProperties unit) {
    String mode = unit.text("KillMode");
    if (service.runs() == Service.Runs.EVERYWHERE || !List.of("process", "none").contains(mode)) {
      return "";
    }
    return "KillMode=%s leaves processes: a stop waits for them, and kills them at stop-timeout. Containers and login sessions run on, even with self-fencing"
        .formatted(mode);
  }

  /** The warning for a unit whose crash no monitor would see; empty for any other. */
  private static String withoutProcess(Service service, UnitProperties unit) {
    boolean staysActive =
        unit.text("SubState").equals("exited") || unit.text("RemainAfterExit").equals("yes");
    if (!staysActive
        || unit.mainPid() != 0
        || !service.monitors().stream().allMatch(m -> m.check() instanceof Monitor.Check.Own)) {
      return "";
    }
    String parts = unit.text("ConsistsOf");
    return "unit has no process, so a crash is not seen: add a tcp monitor, or name "
        + (parts.isEmpty() ? "the unit that has one" : parts);
  }
}
