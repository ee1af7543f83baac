package dev.handoff.beacon.transport.oci;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Saves a token and its key in a file for the next beacon. Getting new ones takes a second of CPU,
 * during which the node sends no beats. The file adds no risk, because any local process can query
 * the metadata service. It is valid for one boot only, because a machine cloned from this disk has
 * another identity.
 */
final class SessionTokenCache {

  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private final Path file;
  private final String boot;

  /** The file's content. */
  record Content(SecurityToken token, PrivateKey key) {}

  /**
   * @param boot id of the machine's boot
   */
  SessionTokenCache(Path file, String boot) {
    this.file = file;
    this.boot = boot;
  }

  /** Returns the cache for the current boot, or null if the kernel has no boot id. */
  static @Nullable SessionTokenCache in(Path folder) {
    try {
      return new SessionTokenCache(
          folder.resolve("oci-session.json"), Files.readString(BOOT_ID).strip());
    } catch (IOException _) {
      return null; // Not Linux; then each beacon gets a token of its own.
    }
  }

  /**
   * Returns the content saved during this boot, or null.
   *
   * @throws IOException if the file is corrupt
   */
  @Nullable Content read() throws IOException {
    try {
      JsonObject kept = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
      if (!kept.getAsJsonPrimitive("boot").getAsString().equals(boot)) {
        return null;
      }
      return new Content(
          SecurityToken.of(kept.toString()),
          Pem.of(kept.getAsJsonPrimitive("key").getAsString()).rsaKey());
    } catch (NoSuchFileException _) {
      return null;
    } catch (JsonParseException
        | IllegalStateException
        | NullPointerException
        | GeneralSecurityException e) {
      throw new IOException(file + " is damaged", e);
    }
  }

  /**
   * Replaces the content. Only the beacon's user can read the file.
   *
   * @throws IOException if the write fails
   */
  void write(Content content) throws IOException {
    JsonObject kept = new JsonObject();
    kept.addProperty("boot", boot);
    kept.addProperty("token", content.token().text());
    kept.addProperty("key", pem(content.key()));
    Path next = file.resolveSibling(file.getFileName() + ".next");
    Files.deleteIfExists(next);
    Files.createFile(
        next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(next, kept.toString());
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  private static String pem(PrivateKey key) {
    String base64 = Base64.getEncoder().encodeToString(key.getEncoded());
    return "-----BEGIN PRIVATE KEY-----\n" + base64 + "\n-----END PRIVATE KEY-----\n";
  }
}
