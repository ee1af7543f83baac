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
 * Saves a token and its key in a file for the next beacon. Getting new ones takes seconds of CPU,
 * during which the node sends no beats. The file adds no risk, because any local process can query
 * the metadata service. It is valid for one boot only, because a machine cloned from this disk has
 * another identity.
 */
final class SessionTokenCache {

  private static final Path BOOT_ID_FILE = Path.of("/proc/sys/kernel/random/boot_id");

  private final Path file;
  private final String boot;

  /** The file's content. */
  record SavedSession(String boot, String id, String pem) {}

  /**
   * Creates a cache in a file.
   *
   * @param boot id of the machine's boot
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
      return null; // Not Linux; then each beacon gets a token of its own.
    }
  }

  /**
   * Returns the content saved during this boot, or null.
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
   * Replaces the content. Only the beacon's user can read the file.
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
