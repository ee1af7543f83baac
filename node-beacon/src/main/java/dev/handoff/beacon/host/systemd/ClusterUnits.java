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
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a systemd drop-in for each unit that the beacon manages. Pacemaker's drop-in has
 * equivalents of the first two of these settings ({@code systemd_create_override} in {@code
 * lib/services/systemd.c}):
 *
 * <ul>
 *   <li>{@code Restart=no}, so that the beacon counts the crashes of a unit such as haproxy;
 *   <li>{@code Before=handoff-services.target}, so that a system shutdown stops the unit after the
 *       beacon, and the beacon can stop its services in order. The target is always active, so a
 *       restart of the beacon does not wait for a unit that is starting or stopping;
 *   <li>{@code ConditionPathExists=} and {@code ExecStopPost=}, which {@link UnitFlags} explains.
 * </ul>
 *
 * <p>During a system shutdown, this ordering would also delay the beacon's own request to stop the
 * unit, so an exiting beacon removes the ordering first.
 *
 * <p>Each of the {@link BlockedMembers} gets only the start condition, with the flag of its
 * exclusive unit. A reboot removes all drop-ins, and the package restores the start conditions from
 * the {@link BootList}.
 */
public final class ClusterUnits {

  /**
   * The file name of the beacon's drop-in. It starts with "zz" because systemd sorts the drop-ins
   * of all folders by name, and the last drop-in wins.
   */
  static final String DROP_IN_NAME = "zz-handoff-beacon.conf";

  private static final String ORDERING_SETTINGS =
      """
      # Written by handoff-beacon, see handoff-beacon(8).
      [Unit]
      Before=handoff-services.target
      """;

  /**
   * The drop-in lines that keep systemd from refusing or undoing a start or stop that the cluster
   * has requested.
   */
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
    /**
     * The unit is not managed, but a resource agent needs it in order to stop a service. For
     * example, {@code heartbeat:docker} needs {@code docker.service}.
     */
    NEEDED
  }

  private final Path unitDirectory;
  private final BootList bootList;
  private final UnitFlags flags;
  private final boolean underSystemd;
  private Map<String, Use> unitsWithDropIns = Map.of();
  private Map<String, Set<String>> membersWithDropIns = Map.of();
  private boolean shuttingDown;

  /**
   * Creates the writer of drop-ins. It writes nothing unless systemd booted the machine and started
   * this beacon, because the beacon's systemd unit may otherwise belong to another beacon.
   *
   * @param runDirectory the machine's {@code /run} directory
   * @param environment the environment variables of this process
   */
  public ClusterUnits(Path runDirectory, Map<String, String> environment) {
    this.unitDirectory = runDirectory.resolve("systemd/system");
    this.bootList = new BootList(environment);
    this.underSystemd = isStartedBySystemd(runDirectory, environment);
    this.flags = new UnitFlags(runDirectory.resolve("handoff"), underSystemd);
  }

  /** Returns whether systemd has booted the machine and started this beacon. */
  public static boolean isStartedBySystemd(Path runDirectory, Map<String, String> environment) {
    return environment.containsKey("NOTIFY_SOCKET")
        && Files.isDirectory(runDirectory.resolve("systemd/system"));
  }

  /**
   * Returns the systemd units that a plan manages or needs, as a map from each unit's full name to
   * the way the cluster uses it.
   */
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
   * Writes a drop-in for each of the given units and members, and removes the beacon's drop-ins
   * from all other units.
   *
   * @param members the result of {@link BlockedMembers#find}
   * @return whether a drop-in changed, so that systemd needs a reload
   */
  synchronized boolean syncDropIns(Map<String, Use> units, Map<String, Set<String>> members)
      throws IOException {
    if (shuttingDown || !underSystemd) {
      return false;
    }
    Map<String, Use> byFullName = new TreeMap<>();
    units.forEach((unit, use) -> byFullName.put(ServiceType.Systemd.fullName(unit), use));
    unitsWithDropIns = byFullName;
    membersWithDropIns = new TreeMap<>(members);
    membersWithDropIns.keySet().removeAll(byFullName.keySet());
    boolean changed = removeDropInsExcept(expectedDropIns());
    for (Map.Entry<String, Use> unit : units.entrySet()) {
      Files.createDirectories(flags.failedFlagPath(unit.getKey()).getParent());
      changed |=
          writeIfChanged(dropInPath(unit.getKey()), formatDropIn(unit.getKey(), unit.getValue()));
    }
    for (Map.Entry<String, Set<String>> member : membersWithDropIns.entrySet()) {
      changed |= writeIfChanged(dropInPath(member.getKey()), formatMemberDropIn(member.getValue()));
    }
    return changed;
  }

  private Set<Path> expectedDropIns() {
    return Stream.concat(unitsWithDropIns.keySet().stream(), membersWithDropIns.keySet().stream())
        .map(this::dropInPath)
        .collect(Collectors.toSet());
  }

  /**
   * Restores drop-ins that were deleted, for example by {@code systemctl revert}. Returns whether
   * systemd needs a reload.
   */
  synchronized boolean restoreDropIns() throws IOException {
    return !expectedDropIns().stream().allMatch(Files::exists)
        && syncDropIns(unitsWithDropIns, membersWithDropIns);
  }

  /** Saves the exclusive units and their members, so that the next boot blocks them. */
  void saveExclusiveUnitsForBoot(Map<String, Use> units, Map<String, Set<String>> members)
      throws IOException {
    if (!underSystemd) {
      return;
    }
    Map<String, Path> flagsByUnit = new TreeMap<>();
    // One flag is enough for a member of several units, because a boot sets them all.
    members.forEach((member, parents) ->
        flagsByUnit.put(member, flags.noStartFlagPath(Collections.min(parents))));
    units.forEach((unit, use) -> {
      if (use == Use.EXCLUSIVE) {
        flagsByUnit.put(ServiceType.Systemd.fullName(unit), flags.noStartFlagPath(unit));
      }
    });
    bootList.save(flagsByUnit);
  }

  /** Records that the beacon is shutting down. From now on, drop-ins are only released. */
  synchronized void prepareForShutdown() {
    shuttingDown = true;
  }

  synchronized boolean isShuttingDown() {
    return shuttingDown;
  }

  /**
   * Removes a unit's drop-in if the beacon is shutting down, so that its ordering does not delay
   * the stop. An exclusive unit keeps its start condition until the beacon exits, or a socket or
   * timer would start it again. Returns whether systemd needs a reload.
   */
  synchronized boolean releaseIfShuttingDown(String unit) throws IOException {
    if (!shuttingDown || !underSystemd) {
      return false;
    }
    return unitsWithDropIns.get(ServiceType.Systemd.fullName(unit)) == Use.EXCLUSIVE
        ? writeIfChanged(dropInPath(unit), "[Unit]\n" + formatStartCondition(unit))
        : Files.deleteIfExists(dropInPath(unit));
  }

  /**
   * Removes all remaining drop-ins if the beacon is shutting down. Returns whether systemd needs a
   * reload.
   */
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
          ORDERING_SETTINGS + CLUSTER_CONTROL_SETTINGS + formatStartCondition(unit) + service;
    };
  }

  private String formatStartCondition(String unit) {
    return "ConditionPathExists=!" + flags.noStartFlagPath(unit) + "\n";
  }

  /** Returns the drop-in of a member, which may start as soon as one of its units may. */
  private String formatMemberDropIn(Set<String> parents) {
    // Use "|", which means "or", only if necessary, because it mixes with the unit's own "|" lines.
    String condition = parents.size() > 1 ? "ConditionPathExists=|!" : "ConditionPathExists=!";
    return parents.stream()
        .map(parent -> condition + flags.noStartFlagPath(parent) + "\n")
        .collect(Collectors.joining("", "[Unit]\n", ""));
  }

  /** Replaces a file unless it has the text already, and returns whether it was replaced. */
  static boolean writeIfChanged(Path file, String text) throws IOException {
    if (Files.exists(file) && Files.readString(file).equals(text)) {
      return false;
    }
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    StateDirectory.replaceFileAtomically(file, text);
    return true;
  }
}
