package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.exec.ExitStatusText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Output of {@code systemctl show} for a unit.
 *
 * @param values the requested properties, by their systemd names
 */
record UnitProperties(Map<String, String> values) {

  /**
   * The {@code systemctl show} option that requests all properties used here and in {@link
   * UnitAdvice}.
   */
  static final String PROPERTY_OPTION =
      "--property=ActiveState,SubState,MainPID,Job,Result,ExecMainCode,ExecMainStatus,"
          + "InvocationID,InactiveExitTimestampMonotonic,ActiveEnterTimestampMonotonic,"
          + "TriggeredBy,Restart,"
          + "LoadState,UnitFileState,Type,RemainAfterExit,ConsistsOf,PartOf,DropInPaths,"
          + "BindsTo,Id,ControlGroup,KillMode,Triggers,Accept,Names,Requires,Wants,WantedBy,What,Where";

  UnitProperties {
    values = Map.copyOf(values);
  }

  /** Parses {@code Key=value} pairs separated by newlines or bars. */
  static UnitProperties parse(String lines) {
    Map<String, String> values = new TreeMap<>();
    for (String line : lines.split("\\R|\\|", -1)) {
      int equalsIndex = line.indexOf('=');
      if (equalsIndex > 0) {
        values.put(line.substring(0, equalsIndex).strip(), line.substring(equalsIndex + 1).strip());
      }
    }
    return new UnitProperties(values);
  }

  /** Returns whether the unit is stopped and not in transition. */
  boolean isDown() {
    return property("ActiveState").equals("inactive") || property("ActiveState").equals("failed");
  }

  /** Returns whether the unit is stopped, and no job is about to change that. */
  boolean isIdle() {
    return isDown() && !hasJob();
  }

  /**
   * Returns whether the unit's control group, or any control group below it, currently contains a
   * process. Reads the kernel's live state.
   */
  boolean hasProcesses() {
    String group = property("ControlGroup");
    // Try both mount points of cgroup v2, because a system that also has cgroup v1 mounts v2 at
    // /sys/fs/cgroup/unified.
    for (String root : List.of("/sys/fs/cgroup", "/sys/fs/cgroup/unified")) {
      try {
        return !group.isEmpty()
            && Files.readString(Path.of(root, group, "cgroup.events")).contains("populated 1");
      } catch (IOException _) {
        // Try the next location, because the control group is either gone or under a different
        // mount point.
      }
    }
    // With only cgroup v1, assume that the control group has processes as long as it exists,
    // because it can be removed only when it is empty.
    return Files.exists(Path.of("/sys/fs/cgroup/systemd", group, "cgroup.procs"));
  }

  boolean isActive() {
    return property("ActiveState").equals("active")
        || property("ActiveState").equals("reloading")
        || property("ActiveState").equals("refreshing");
  }

  /** Returns whether a start is running, as opposed to the pause before an automatic restart. */
  boolean isActivating() {
    return property("ActiveState").equals("activating")
        && !property("SubState").startsWith("auto-restart");
  }

  boolean isDeactivating() {
    return property("ActiveState").equals("deactivating");
  }

  /** Returns whether a start, a stop or a restart is queued or running. */
  boolean hasJob() {
    return numericProperty("Job") != 0;
  }

  /** Returns the sockets, timers and paths that start the unit. */
  List<String> triggeredBy() {
    return parseUnitNames("TriggeredBy");
  }

  /** Returns the units that declare {@code PartOf=} this unit, and therefore stop with it. */
  List<String> parts() {
    return parseUnitNames("ConsistsOf");
  }

  /** Returns the units that this unit declares itself {@code PartOf=}. */
  List<String> parents() {
    return parseUnitNames("PartOf");
  }

  /** Returns the units that this unit starts, if it is a socket, timer or path unit. */
  List<String> triggeredUnits() {
    return parseUnitNames("Triggers");
  }

  /** Returns whether this is a socket that starts one service instance for each connection. */
  boolean startsInstancePerConnection() {
    return property("Accept").equals("yes");
  }

  /** Returns the units that declare {@code Wants=} on this unit, and therefore start it. */
  List<String> wantedBy() {
    return parseUnitNames("WantedBy");
  }

  /** Returns the file system checks that a start of this unit begins with, if it is a mount. */
  List<String> fileSystemChecks() {
    return Stream.concat(parseUnitNames("Requires").stream(), parseUnitNames("Wants").stream())
        .filter(name -> property("Id").endsWith(".mount") && name.startsWith("systemd-fsck@"))
        .toList();
  }

  /** Returns the unit's full name and its aliases. */
  List<String> names() {
    return parseUnitNames("Names");
  }

  /**
   * Returns the unit names that a property lists. Removes the quoting that systemctl adds to a name
   * that contains a backslash.
   */
  private List<String> parseUnitNames(String propertyName) {
    String names = property(propertyName).replace("\"", "").replace("\\\\", "\\");
    return names.isEmpty() ? List.of() : List.of(names.split(" ", -1));
  }

  /**
   * Returns whether systemd can restart the unit after a crash, through {@code Restart=} or a
   * triggering unit, before a monitor has noticed the crash.
   */
  boolean canRestartAutomatically() {
    return !triggeredBy().isEmpty() || hasRestartPolicy();
  }

  boolean hasRestartPolicy() {
    return !property("Restart").isEmpty() && !property("Restart").equals("no");
  }

  /**
   * Returns when the unit last became active, on the clock of {@link System#nanoTime}
   * (CLOCK_MONOTONIC).
   */
  long activeSinceNanos() {
    return numericProperty("ActiveEnterTimestampMonotonic") * 1000;
  }

  /**
   * Returns how long ago systemd began to start the unit, or null if it does not say.
   *
   * @param nowNanos the current time on the clock of {@link System#nanoTime}
   */
  @Nullable Duration age(long nowNanos) {
    long startedNanos = numericProperty("InactiveExitTimestampMonotonic") * 1000;
    return startedNanos == 0 ? null : Duration.ofNanos(Math.max(0, nowNanos - startedNanos));
  }

  /** Returns the pid of the unit's main process, or zero if the unit has none. */
  long mainPid() {
    return numericProperty("MainPID");
  }

  /**
   * Returns a description of how the unit's last run ended, such as ", result timeout", to append
   * to the unit's state. Returns an empty string if there is nothing to report.
   */
  String describeLastExit() {
    String result = property("Result");
    String suffix = result.isEmpty() || result.equals("success") ? "" : ", result " + result;
    int status = (int) numericProperty("ExecMainStatus");
    return switch ((int) numericProperty("ExecMainCode")) {
      case 1 -> suffix + ", its main process " + ExitStatusText.describe(status);
      case 2 -> suffix + ", its main process was " + ExitStatusText.describe(128 + status);
      case 3 ->
          suffix
              + ", its main process was "
              + ExitStatusText.describe(128 + status)
              + " and dumped core";
      default -> suffix; // Add no exit status, because no main process has exited.
    };
  }

  String property(String propertyName) {
    return values.getOrDefault(propertyName, "");
  }

  private long numericProperty(String propertyName) {
    return property(propertyName).matches("[0-9]{1,15}")
        ? Long.parseLong(property(propertyName))
        : 0;
  }
}
