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
 * The failures of this boot, for the next beacon. They are saved before a beat reports them, so the
 * folder should be in memory. Nothing is synced, because a reboot ends them anyway.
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

  /** Returns the failures by service; none if the file is unreadable, or of another boot. */
  public Map<String, FailureRecord> read() {
    try {
      Failures saved = Json.read(Files.readString(file), Failures.class);
      return saved.boot().equals(boot) ? Map.copyOf(saved.services()) : Map.of();
    } catch (IOException | MalformedMessageException _) {
      return Map.of(); // The controller accepts a counter reset.
    }
  }

  /**
   * Replaces the file. Only its owner may read it, because a failure may quote a service's output.
   *
   * @throws IOException if it cannot be written, for example because there is no room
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
