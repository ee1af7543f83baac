package dev.handoff.beacon.host.systemd;

import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * Manages the flag files through which the beacon and the drop-ins of {@link ClusterUnits}
 * communicate without a reload of systemd:
 *
 * <ul>
 *   <li>{@code no-start/UNIT}: while it exists, systemd skips every start of the unit, provided
 *       that the unit is exclusive;
 *   <li>{@code failed/UNIT}: systemd creates it when a run of the unit ends with a failure.
 * </ul>
 *
 * <p>A flag that cannot be written never keeps a service from running.
 */
public final class UnitFlags {

  public static final String NO_START = "no-start";

  private final Path folder;
  private final boolean enabled;

  /**
   * The units that were started or found running, and have not been stopped since. An outdated
   * inspection result must not create a no-start flag for these units.
   */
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

  /**
   * Returns the name of a unit's flag file: the unit's full name, with an underscore in place of
   * each character that systemd or a shell would interpret.
   */
  public static String fileName(String unit) {
    return ServiceType.Systemd.fullName(unit).replaceAll("[^A-Za-z0-9@.:-]", "_");
  }

  /**
   * Lets systemd start the unit, and clears its failure flag. Call this before starting the unit,
   * or after finding it running.
   */
  synchronized void allowStart(String unit) {
    runningUnits.add(unit);
    deleteFlagFile(noStartFlagPath(unit));
    deleteFlagFile(failedFlagPath(unit));
  }

  /**
   * Creates the flag that keeps systemd from starting the unit. Call this before stopping the unit.
   */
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
        // Continue without the no-start flag. If another program then starts the unit, the next
        // recheck stops the unit and tries to create the flag again.
      }
    }
  }

  boolean hasFailed(String unit) {
    return enabled && Files.exists(failedFlagPath(unit));
  }

  /**
   * Clears the unit's failure flag, and returns whether the unit has failed since the flag was last
   * cleared.
   */
  boolean consumeFailureFlag(String unit) {
    return deleteFlagFile(failedFlagPath(unit));
  }

  private boolean deleteFlagFile(Path flag) {
    return enabled && flag.toFile().delete();
  }
}
