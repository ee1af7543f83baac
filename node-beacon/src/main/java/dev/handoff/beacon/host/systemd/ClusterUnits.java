package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes a systemd drop-in for each unit that the beacon manages. Pacemaker's has the first two of
 * these lines ({@code systemd_create_override} in {@code lib/services/systemd.c}):
 *
 * <ul>
 *   <li>{@code Restart=no}, so that the beacon counts the crashes of a unit such as haproxy;
 *   <li>{@code Before=handoff-services.target}: a shutdown stops the unit after the beacon, which
 *       can so stop its services in order. The target is always active, so a restart of the beacon
 *       does not wait for a unit that is starting or stopping;
 *   <li>{@code ConditionPathExists=} and {@code ExecStopPost=}: see {@link UnitFlags}.
 * </ul>
 *
 * <p>During a shutdown the order also delays the beacon's own stop of the unit, so a beacon that
 * leaves removes the drop-in first. A reboot removes all of them; {@code
 * handoff-block-units.service} restores the conditions from a list before other units start.
 */
public final class ClusterUnits {

  /** systemd sorts the drop-ins of all folders by name, and the last one wins. */
  static final String DROP_IN_NAME = "zz-handoff-beacon.conf";

  private static final String ORDERING_SETTINGS =
      """
      # Written by handoff-beacon, see handoff-beacon(8).
      [Unit]
      Before=handoff-services.target
      """;

  /** Turns off the settings by which systemd would refuse or undo what the cluster decides. */
  private static final String CLUSTER_CONTROL_SETTINGS =
      """
      StartLimitIntervalSec=0
      RefuseManualStart=no
      RefuseManualStop=no
      StopWhenUnneeded=no
      """;

  /** How the cluster uses a unit. */
  enum Use {
    EXCLUSIVE,
    EVERYWHERE,
    /** The unit is not managed, but an agent needs it to stop its service. */
    NEEDED
  }

  private final Path unitDirectory;
  private final @Nullable String stateDirectory;
  private final UnitFlags flags;
  private final boolean underSystemd;
  private Map<String, Use> unitsWithDropIns = Map.of();
  private boolean shuttingDown;

  /**
   * Writes nothing unless systemd booted the machine and started this beacon. Otherwise the beacon
   * unit may belong to another beacon.
   *
   * @param runDirectory the machine's {@code /run}
   * @param environment of this process
   */
  public ClusterUnits(Path runDirectory, Map<String, String> environment) {
    this.unitDirectory = runDirectory.resolve("systemd/system");
    this.stateDirectory = environment.get("STATE_DIRECTORY");
    this.underSystemd = isStartedBySystemd(runDirectory, environment);
    this.flags = new UnitFlags(runDirectory.resolve("handoff"), underSystemd);
  }

  /** Whether systemd has booted the machine and started this beacon. */
  public static boolean isStartedBySystemd(Path runDirectory, Map<String, String> environment) {
    return environment.containsKey("NOTIFY_SOCKET")
        && Files.isDirectory(runDirectory.resolve("systemd/system"));
  }

  /** Returns the full names of the units that a plan manages or needs. */
  public static Map<String, Use> unitUses(Plan plan) {
    Map<String, Use> units = new TreeMap<>();
    for (GroupSpec group : plan.groups()) {
      for (Service service : group.services()) {
        if (!group.options(service.name()).managed()) {
          continue;
        }
        if (service.kind() instanceof ServiceType.Systemd kind) {
          boolean everywhere = service.runs() == Service.Runs.EVERYWHERE;
          units.put(
              ServiceType.Systemd.fullName(kind.unit()),
              everywhere ? Use.EVERYWHERE : Use.EXCLUSIVE);
        } else if (service.kind() instanceof ServiceType.Ocf kind
            && ServiceType.Ocf.canonicalName(kind.agent()).startsWith("heartbeat:docker")) {
          units.putIfAbsent("docker.service", Use.NEEDED);
        }
      }
    }
    return units;
  }

  /** Returns the full names of all units in a plan, managed or not. */
  public static Set<String> allUnitNames(Plan plan) {
    Set<String> units = new TreeSet<>();
    for (GroupSpec group : plan.groups()) {
      for (Service service : group.services()) {
        if (service.kind() instanceof ServiceType.Systemd kind) {
          units.add(ServiceType.Systemd.fullName(kind.unit()));
        }
      }
    }
    return units;
  }

  UnitFlags flags() {
    return flags;
  }

  /**
   * Marks exactly these units.
   *
   * @return whether systemd needs a reload
   */
  synchronized boolean syncDropIns(Map<String, Use> units) throws IOException {
    if (shuttingDown || !underSystemd) {
      return false;
    }
    unitsWithDropIns = new TreeMap<>(units);
    boolean changed =
        removeDropInsExcept(
            units.keySet().stream().map(this::dropInPath).collect(Collectors.toSet()));
    for (Map.Entry<String, Use> unit : units.entrySet()) {
      Files.createDirectories(flags.failedFlagPath(unit.getKey()).getParent());
      changed |=
          writeIfChanged(dropInPath(unit.getKey()), formatDropIn(unit.getKey(), unit.getValue()));
    }
    return changed;
  }

  /** Restores drop-ins deleted by {@code systemctl revert}. Returns whether to reload. */
  synchronized boolean restoreDropIns() throws IOException {
    return !unitsWithDropIns.keySet().stream().map(this::dropInPath).allMatch(Files::exists)
        && syncDropIns(unitsWithDropIns);
  }

  /** Lists the exclusive units and their flags for {@code handoff-block-units.service}. */
  void saveExclusiveUnitsForBoot(Map<String, Use> units) throws IOException {
    if (underSystemd && stateDirectory != null) {
      StateDirectory.replaceFileAtomically(
          Path.of(stateDirectory, "exclusive-units"),
          units.entrySet().stream()
              .filter(unit -> unit.getValue() == Use.EXCLUSIVE)
              .map(unit ->
                  ServiceType.Systemd.fullName(unit.getKey())
                      + " "
                      + flags.noStartFlagPath(unit.getKey())
                      + "\n")
              .collect(Collectors.joining()));
    }
  }

  /** Begins the shutdown. From now on units are only released. */
  synchronized void prepareForShutdown() {
    shuttingDown = true;
  }

  synchronized boolean isShuttingDown() {
    return shuttingDown;
  }

  /** Releases a unit to systemd during shutdown. Returns whether to reload. */
  synchronized boolean releaseIfShuttingDown(String unit) throws IOException {
    return shuttingDown && underSystemd && Files.deleteIfExists(dropInPath(unit));
  }

  /** Releases all remaining units during shutdown. Returns whether to reload. */
  synchronized boolean releaseAllIfShuttingDown() throws IOException {
    return shuttingDown && underSystemd && removeDropInsExcept(Set.of());
  }

  private boolean removeDropInsExcept(Set<Path> filesToKeep) throws IOException {
    boolean changed = false;
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(unitDirectory, "*.d")) {
      for (Path dropInFolder : folders) {
        Path file = dropInFolder.resolve(DROP_IN_NAME);
        changed |= !filesToKeep.contains(file) && Files.deleteIfExists(file);
      }
    }
    return changed;
  }

  private Path dropInPath(String unit) {
    return unitDirectory.resolve(ServiceType.Systemd.fullName(unit) + ".d", DROP_IN_NAME);
  }

  private String formatDropIn(String unit, Use use) {
    String serviceSection =
        """
        [Service]
        Restart=no
        RestartForceExitStatus=
        ExecStopPost=-+/bin/sh -c '[ "$$SERVICE_RESULT" = success ] || : >%s'
        """
            .formatted(flags.failedFlagPath(unit));
    String service = ServiceType.Systemd.fullName(unit).endsWith(".service") ? serviceSection : "";
    return switch (use) {
      case NEEDED -> ORDERING_SETTINGS;
      case EVERYWHERE -> ORDERING_SETTINGS + CLUSTER_CONTROL_SETTINGS + service;
      case EXCLUSIVE ->
          ORDERING_SETTINGS
              + CLUSTER_CONTROL_SETTINGS
              + "ConditionPathExists=!"
              + flags.noStartFlagPath(unit)
              + "\n"
              + service;
    };
  }

  private static boolean writeIfChanged(Path file, String text) throws IOException {
    if (Files.exists(file) && Files.readString(file).equals(text)) {
      return false;
    }
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    StateDirectory.replaceFileAtomically(file, text);
    return true;
  }
}
