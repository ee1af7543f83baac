package dev.handoff.beacon.host.state;

import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/**
 * Saves the service failures of the current boot, so that a restarted beacon still knows them. The
 * folder should be in memory, because failures are saved before a heartbeat reports them. The file
 * is not synced to disk, because a reboot clears the failures anyway.
 */
public final class FailureFile {

  private record Failures(String boot, Map<String, FailureRecord> services) {}

  private final Path folder;
  private final Path file;
  private final String boot;

  public FailureFile(Path folder, String boot) {
    this.folder = folder;
    this.file = folder.resolve("failures.json");
    this.boot = boot;
  }

  /**
   * Returns the saved failures by service name, or an empty map if the file is unreadable or from
   * another boot.
   */
  public Map<String, FailureRecord> read() {
    try {
      Failures saved = Json.read(Files.readString(file), Failures.class);
      return saved.boot().equals(boot) ? Map.copyOf(saved.services()) : Map.of();
    } catch (IOException | MalformedMessageException _) {
      // Start with no failures, which is safe because the controller accepts a reset of the failure
      // counters.
      return Map.of();
    }
  }

  /**
   * Replaces the saved failures atomically. Only the file's owner may read them, because a failure
   * may quote a service's output.
   *
   * @throws IOException if the file cannot be written, for example because the file system is full
   */
  public void save(Map<String, FailureRecord> failures) throws IOException {
    Path tempFile = folder.resolve("failures.json.next");
    Files.createDirectories(folder);
    Files.deleteIfExists(tempFile);
    Files.createFile(
        tempFile,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(tempFile, Json.write(new Failures(boot, failures)));
    Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
