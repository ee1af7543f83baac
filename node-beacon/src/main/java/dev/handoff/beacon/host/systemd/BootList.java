package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.state.StateDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Saves the units that must not start at the next boot, as lines of {@code UNIT FLAG}. The
 * package's script {@code block-units} reads the list.
 *
 * <p>The list is in the state directory, and a copy is in the configuration directory, because a
 * separate {@code /var} is not mounted yet when the script runs. The script reads the newer of the
 * two, so a read-only {@code /etc} does no harm unless {@code /var} is separate too.
 */
final class BootList {

  private static final String FILE_NAME = "exclusive-units";

  private final @Nullable String stateDirectory;
  private final @Nullable String configurationDirectory;

  /**
   * Creates the list's writer.
   *
   * @param environment the variables in which the beacon's unit names the two directories
   */
  BootList(Map<String, String> environment) {
    this.stateDirectory = environment.get("STATE_DIRECTORY");
    this.configurationDirectory = environment.get("CONFIGURATION_DIRECTORY");
  }

  /**
   * Replaces both files, or one of them if the other cannot be written.
   *
   * @param flagsByUnit the no-start flag of each unit, by the unit's full name
   */
  void save(Map<String, Path> flagsByUnit) throws IOException {
    String text =
        flagsByUnit.entrySet().stream()
            .map(unit -> unit.getKey() + " " + unit.getValue() + "\n")
            .collect(Collectors.joining());
    try {
      if (configurationDirectory != null) {
        // Leave an equal copy alone, because tools report each change in /etc.
        ClusterUnits.writeIfChanged(Path.of(configurationDirectory, FILE_NAME), text);
      }
    } finally {
      if (stateDirectory != null) {
        StateDirectory.replaceFileAtomically(Path.of(stateDirectory, FILE_NAME), text);
      }
    }
  }
}
