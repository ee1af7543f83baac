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
  static final String FILE = "zz-handoff-beacon.conf";

  private static final String ORDER =
      """
      # Written by handoff-beacon, see handoff-beacon(8).
      [Unit]
      Before=handoff-services.target
      """;

  /** Turns off the settings by which systemd would refuse or undo what the cluster decides. */
  private static final String OBEY =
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

  private final Path folder;
  private final @Nullable String stateDirectory;
  private final UnitFlags flags;
  private final boolean listening;
  private Map<String, Use> marked = Map.of();
  private boolean leaving;

  /**
   * Writes nothing unless systemd booted the machine and started this beacon. Otherwise the beacon
   * unit may belong to another beacon.
   *
   * @param run the machine's {@code /run}
   * @param environment of this process
   */
  public ClusterUnits(Path run, Map<String, String> environment) {
    this.folder = run.resolve("systemd/system");
    this.stateDirectory = environment.get("STATE_DIRECTORY");
    this.listening = isStartedBySystemd(run, environment);
    this.flags = new UnitFlags(run.resolve("handoff"), listening);
  }

  /** Whether systemd has booted the machine and started this beacon. */
  public static boolean isStartedBySystemd(Path run, Map<String, String> environment) {
    return environment.containsKey("NOTIFY_SOCKET")
        && Files.isDirectory(run.resolve("systemd/system"));
  }

  /** Returns the full names of the units that a plan manages or needs. */
  public static Map<String, Use> of(Plan plan) {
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
            && ServiceType.Ocf.name(kind.agent()).startsWith("heartbeat:docker")) {
          units.putIfAbsent("docker.service", Use.NEEDED);
        }
      }
    }
    return units;
  }

  /** Returns the full names of all units in a plan, managed or not. */
  public static Set<String> named(Plan plan) {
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
  synchronized boolean mark(Map<String, Use> units) throws IOException {
    if (leaving || !listening) {
      return false;
    }
    marked = new TreeMap<>(units);
    boolean changed =
        removeAllBut(units.keySet().stream().map(this::file).collect(Collectors.toSet()));
    for (Map.Entry<String, Use> unit : units.entrySet()) {
      Files.createDirectories(flags.failed(unit.getKey()).getParent());
      changed |= write(file(unit.getKey()), text(unit.getKey(), unit.getValue()));
    }
    return changed;
  }

  /** Restores drop-ins deleted by {@code systemctl revert}. Returns whether to reload. */
  synchronized boolean restore() throws IOException {
    return !marked.keySet().stream().map(this::file).allMatch(Files::exists) && mark(marked);
  }

  /** Lists the exclusive units and their flags for {@code handoff-block-units.service}. */
  void keepForNextBoot(Map<String, Use> units) throws IOException {
    if (listening && stateDirectory != null) {
      StateDirectory.replace(
          Path.of(stateDirectory, "exclusive-units"),
          units.entrySet().stream()
              .filter(unit -> unit.getValue() == Use.EXCLUSIVE)
              .map(unit ->
                  ServiceType.Systemd.fullName(unit.getKey())
                      + " "
                      + flags.noStart(unit.getKey())
                      + "\n")
              .collect(Collectors.joining()));
    }
  }

  /** Begins the shutdown. From now on units are only released. */
  synchronized void leave() {
    leaving = true;
  }

  synchronized boolean isLeaving() {
    return leaving;
  }

  /** Releases a unit to systemd during shutdown. Returns whether to reload. */
  synchronized boolean release(String unit) throws IOException {
    return leaving && listening && Files.deleteIfExists(file(unit));
  }

  /** Releases all remaining units during shutdown. Returns whether to reload. */
  synchronized boolean releaseAll() throws IOException {
    return leaving && listening && removeAllBut(Set.of());
  }

  private boolean removeAllBut(Set<Path> wanted) throws IOException {
    boolean changed = false;
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(folder, "*.d")) {
      for (Path own : folders) {
        Path file = own.resolve(FILE);
        changed |= !wanted.contains(file) && Files.deleteIfExists(file);
      }
    }
    return changed;
  }

  private Path file(String unit) {
    return folder.resolve(ServiceType.Systemd.fullName(unit) + ".d", FILE);
  }

  private String text(String unit, Use use) {
    String ofServices =
        """
        [Service]
        Restart=no
        RestartForceExitStatus=
        ExecStopPost=-+/bin/sh -c '[ "$$SERVICE_RESULT" = success ] || : >%s'
        """
            .formatted(flags.failed(unit));
    String service = ServiceType.Systemd.fullName(unit).endsWith(".service") ? ofServices : "";
    return switch (use) {
      case NEEDED -> ORDER;
      case EVERYWHERE -> ORDER + OBEY + service;
      case EXCLUSIVE ->
          ORDER + OBEY + "ConditionPathExists=!" + flags.noStart(unit) + "\n" + service;
    };
  }

  private static boolean write(Path file, String text) throws IOException {
    if (Files.exists(file) && Files.readString(file).equals(text)) {
      return false;
    }
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    StateDirectory.replace(file, text);
    return true;
  }
}
