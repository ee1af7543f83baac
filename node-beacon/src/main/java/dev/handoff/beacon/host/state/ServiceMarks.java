package dev.handoff.beacon.host.state;

import dev.handoff.beacon.host.exec.ConfinedPaths;
import dev.handoff.beacon.host.exec.SupervisedPid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers a fact about each service across a restart of the beacon, until the next reboot. A mark
 * is a file that holds the id of the boot.
 */
public final class ServiceMarks {

  private final Path folder;
  private final String suffix;
  private final boolean writable;

  /** Whether a service is marked, for each service whose file could not be changed. */
  private final Map<String, Boolean> unsaved = new ConcurrentHashMap<>();

  ServiceMarks(Path folder, String suffix, boolean writable) {
    this.folder = folder;
    this.suffix = suffix;
    this.writable = writable;
  }

  public boolean contains(String service) {
    Boolean marked = unsaved.get(service);
    return marked != null ? marked : isSaved(service);
  }

  public void add(String service) {
    update(service, true);
  }

  public void remove(String service) {
    update(service, false);
  }

  private void update(String service, boolean marked) {
    if (isSaved(service) == marked || (writable && trySave(service, marked))) {
      unsaved.remove(service);
    } else {
      unsaved.put(service, marked);
    }
  }

  private boolean isSaved(String service) {
    try {
      return Files.readString(file(service)).strip().equals(SupervisedPid.BOOT_ID);
    } catch (IOException _) {
      return false;
    }
  }

  private boolean trySave(String service, boolean marked) {
    try {
      if (marked) {
        Files.createDirectories(folder);
        Files.writeString(file(service), SupervisedPid.BOOT_ID + "\n");
      } else {
        Files.deleteIfExists(file(service));
      }
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private Path file(String service) {
    return ConfinedPaths.resolveInside(folder, service + suffix);
  }
}
