package dev.handoff.beacon.transport.oci;

import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

/**
 * Saves the instance's token and session key in a file, so that a restarted beacon can reuse them.
 * Getting new ones takes seconds of CPU, during which the node sends no heartbeats.
 *
 * <p>The file adds no risk, because any local process can get credentials from the metadata
 * service. The file is valid for one boot only, because a machine cloned from this disk has another
 * identity.
 */
final class SessionTokenCache {

  private static final Path BOOT_ID_FILE = Path.of("/proc/sys/kernel/random/boot_id");

  private final Path file;
  private final String boot;

  /** The content of the cache file: the boot ID, the key ID with the token, and the private key. */
  record SavedSession(String boot, String id, String pem) {}

  /**
   * Creates a cache in a file.
   *
   * @param boot the ID of the machine's current boot
   */
  SessionTokenCache(Path file, String boot) {
    this.file = file;
    this.boot = boot;
  }

  /** Returns the cache for the current boot, or null if the kernel has no boot id. */
  static @Nullable SessionTokenCache inDirectory(Path folder) {
    try {
      return new SessionTokenCache(
          folder.resolve("oci-session.json"), Files.readString(BOOT_ID_FILE).strip());
    } catch (IOException _) {
      // Use no cache if there is no boot ID, as on systems other than Linux. The beacon then
      // fetches a new token at each start.
      return null;
    }
  }

  /**
   * Returns the key that was saved during this boot, or null if there is none.
   *
   * @throws IOException if the file is corrupt
   */
  @Nullable SigningKey read() throws IOException {
    try {
      SavedSession saved = Json.read(Files.readString(file), SavedSession.class);
      return saved.boot.equals(boot) ? new SigningKey(saved.id, saved.pem) : null;
    } catch (NoSuchFileException _) {
      return null;
    } catch (MalformedMessageException e) {
      throw new IOException(file + " is damaged", e);
    }
  }

  /**
   * Replaces the saved key atomically. Only the beacon's user can read the file.
   *
   * @throws IOException if the write fails
   */
  void write(SigningKey key) throws IOException {
    Path tempFile = file.resolveSibling(file.getFileName() + ".next");
    Files.deleteIfExists(tempFile);
    Files.createFile(
        tempFile,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(tempFile, Json.write(new SavedSession(boot, key.id(), key.pem())));
    Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
