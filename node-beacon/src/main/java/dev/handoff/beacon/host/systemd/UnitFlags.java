package dev.handoff.beacon.host.systemd;

import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * Files through which the beacon and the drop-ins of {@link ClusterUnits} talk without a reload:
 *
 * <ul>
 *   <li>{@code no-start/UNIT}: while it exists, systemd skips every start of the unit;
 *   <li>{@code failed/UNIT}: systemd creates it when a run of the unit ends with a failure.
 * </ul>
 *
 * <p>A flag that cannot be written never keeps a service from running.
 */
public final class UnitFlags {

  public static final String NO_START = "no-start";

  private final Path folder;
  private final boolean enabled;

  /** Units between a start and a stop: the late answer of an inspection must not block them. */
  private final Set<String> runningUnits = new HashSet<>();

  UnitFlags(Path folder, boolean enabled) {
    this.folder = folder;
    this.enabled = enabled;
  }

  Path noStartFlagPath(String unit) {
    return folder.resolve(NO_START, fileName(unit));
  }

  Path failedFlagPath(String unit) {
    return folder.resolve("failed", fileName(unit));
  }

  /** Without the characters that systemd or a shell would interpret. */
  public static String fileName(String unit) {
    return ServiceType.Systemd.fullName(unit).replaceAll("[^A-Za-z0-9@.:-]", "_");
  }

  /** The unit is about to be started, or was found running. */
  synchronized void allowStart(String unit) {
    runningUnits.add(unit);
    deleteFlagFile(noStartFlagPath(unit));
    deleteFlagFile(failedFlagPath(unit));
  }

  /** The unit is about to be stopped. */
  synchronized void blockStart(String unit) {
    runningUnits.remove(unit);
    blockStartUnlessRunning(unit);
  }

  synchronized void blockStartUnlessRunning(String unit) {
    if (enabled && !runningUnits.contains(unit) && !Files.exists(noStartFlagPath(unit))) {
      try {
        Files.createDirectories(folder.resolve(NO_START));
        Files.createFile(noStartFlagPath(unit));
      } catch (IOException _) {
        // Others can start the unit then. The next recheck stops it, and tries this again.
      }
    }
  }

  boolean hasFailed(String unit) {
    return enabled && Files.exists(failedFlagPath(unit));
  }

  /** Whether a run has failed since this was last called. */
  boolean consumeFailureFlag(String unit) {
    return deleteFlagFile(failedFlagPath(unit));
  }

  private boolean deleteFlagFile(Path flag) {
    return enabled && flag.toFile().delete();
  }
}
