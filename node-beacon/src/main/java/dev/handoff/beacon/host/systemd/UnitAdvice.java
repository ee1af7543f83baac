package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.driver.Advice;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.ArrayList;
import java.util.List;

/** Checks a unit's settings for use in a cluster. */
final class UnitAdvice {

  private UnitAdvice() {}

  static List<Advice> checkSettings(Service service, String unitName, UnitProperties unit) {
    String loadState = unit.property("LoadState");
    if (!loadState.isEmpty() && !loadState.equals("loaded")) {
      return List.of(
          Advice.failure("unit is %s: see 'systemctl status %s'".formatted(loadState, unitName)));
    }
    List<String> warnings = new ArrayList<>();
    String id = unit.property("Id");
    boolean isAlias = !id.isEmpty() && !id.equals(ServiceType.Systemd.fullName(unitName));
    if (isAlias) {
      warnings.add(
          "%s is only an alias, which can disappear: name %s in the spec".formatted(unitName, id));
    }
    String noProcessWarning = undetectableCrashWarning(service, unit);
    if (!noProcessWarning.isEmpty()) {
      warnings.add(noProcessWarning);
    }
    String dropIns = unit.property("DropInPaths");
    int ownDropInIndex = dropIns.indexOf(ClusterUnits.DROP_IN_NAME + " ");
    if (ownDropInIndex >= 0 && unit.hasRestartPolicy()) {
      warnings.add(
          "Restart=%s overrides the beacon's Restart=no: remove it from%s"
              .formatted(
                  unit.property("Restart"),
                  dropIns.substring(ownDropInIndex + ClusterUnits.DROP_IN_NAME.length())));
    }
    String leftoverWarning = leftoverProcessesWarning(service, unit);
    if (!leftoverWarning.isEmpty()) {
      warnings.add(leftoverWarning);
    }
    if (service.runs() != Service.Runs.EVERYWHERE) {
      for (String trigger : unit.triggeredBy()) {
        warnings.add(
            "%s can start it while the cluster does not manage it: disable that if it is not needed"
                .formatted(trigger));
      }
      if (unit.property("UnitFileState").equals("enabled-runtime") && !unit.wantedBy().isEmpty()) {
        // A generator enables the unit again at each boot, as Debian's does for PostgreSQL.
        warnings.add(
            "unit starts with %s, even after 'systemctl disable %s': make sure that no boot starts that"
                .formatted(String.join(" and ", unit.wantedBy()), unitName));
      } else if (!isAlias && unit.property("UnitFileState").startsWith("enabled")) {
        // Do not advise disabling the unit behind an alias, because that deletes the alias.
        warnings.add("unit is enabled at boot: run 'systemctl disable %s'".formatted(unitName));
      }
    }
    return warnings.stream().map(Advice::warning).toList();
  }

  /**
   * Returns the single warning about a running unit's settings to include in heartbeats, or an
   * empty string if there is none.
   */
  static String warningForRunningUnit(Service service, UnitProperties unit) {
    String noProcessWarning = undetectableCrashWarning(service, unit);
    return noProcessWarning.isEmpty() ? leftoverProcessesWarning(service, unit) : noProcessWarning;
  }

  /**
   * Returns a warning if an exclusive unit's {@code KillMode} lets processes survive a stop, or an
   * empty string otherwise.
   */
  private static String leftoverProcessesWarning(Service service, UnitProperties unit) {
    String mode = unit.property("KillMode");
    if (service.runs() == Service.Runs.EVERYWHERE || !List.of("process", "none").contains(mode)) {
      return "";
    }
    return "KillMode=%s leaves processes: a stop waits for them, and kills them at stop-timeout. Containers and login sessions run on, even with self-fencing"
        .formatted(mode);
  }

  /**
   * Returns a warning if a crash would go undetected, or an empty string otherwise. A crash goes
   * undetected if the unit stays active without a main process, and the service's monitors check
   * only the unit's state.
   */
  private static String undetectableCrashWarning(Service service, UnitProperties unit) {
    boolean staysActive =
        unit.property("SubState").equals("exited")
            || unit.property("RemainAfterExit").equals("yes");
    if (!staysActive
        || unit.mainPid() != 0
        || !service.monitors().stream().allMatch(m -> m.check() instanceof Monitor.Check.Own)) {
      return "";
    }
    String parts = unit.property("ConsistsOf");
    return "unit has no process, so a crash is not seen: add a tcp monitor, or name "
        + (parts.isEmpty() ? "the unit that has one" : parts);
  }
}
