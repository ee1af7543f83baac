package dev.handoff.beacon.host.state;

import dev.handoff.beacon.threads.Background;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Remembers the systemd unit behind each alias that a spec has named, such as {@code
 * redis-server.service} behind {@code redis}.
 *
 * <p>{@code systemctl disable} deletes a unit's aliases, even while the unit runs. systemd then
 * reports the alias as inactive, so a beacon that knew only the alias would take a running service
 * for stopped. The names are saved, as lines of {@code ALIAS UNIT}, so that they outlast a restart
 * and a reboot. Thread-safe.
 */
public final class UnitAliases {

  private final Path file;
  private final boolean writable;
  private final Map<String, String> unitsByAlias = new ConcurrentHashMap<>();

  /**
   * Reads the saved names. A file that is missing or unreadable counts as empty.
   *
   * @param writable whether changes are saved, or only kept in memory
   */
  public UnitAliases(Path file, boolean writable) {
    this.file = file;
    this.writable = writable;
    try {
      for (String line : Files.readAllLines(file)) {
        String[] names = line.split(" ", -1);
        if (names.length == 2) {
          unitsByAlias.put(names[0], names[1]);
        }
      }
    } catch (IOException _) {
      // Start without names. The next inspection resolves each alias that still exists.
    }
  }

  /** Returns the full name of the unit behind an alias. Returns any other name unchanged. */
  public String resolve(String name) {
    return unitsByAlias.getOrDefault(ServiceType.Systemd.fullName(name), name);
  }

  /**
   * Records the unit that a name stands for. Saves it in the background, because the disk may hang.
   *
   * @param unit the unit's full name, which is its {@code Id}
   */
  public void record(String name, String unit) {
    unitsByAlias.put(ServiceType.Systemd.fullName(name), unit);
    if (writable) {
      Background.run(this::save);
    }
  }

  private synchronized void save() {
    try {
      StateDirectory.replaceFileAtomically(
          file,
          unitsByAlias.entrySet().stream()
              .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
              .collect(Collectors.joining()));
    } catch (IOException _) {
      // Keep the names in memory. They are lost only if the alias goes and the beacon restarts.
    }
  }
}
