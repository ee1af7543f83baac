package dev.handoff.beacon.host.secret;

import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.host.exec.Programs;
import dev.handoff.config.TextFiles;
import dev.handoff.events.text.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the files that an agent's parameters or a process's variables {@linkplain
 * Secrets#refersToFile refer to}. Nothing is cached, so a rotated password needs no restart of the
 * beacon. An error names the file and never quotes it, because errors leave the node.
 */
public final class SecretFiles {

  /** The files in this machine's {@link Secrets#FOLDER}. */
  public static final SecretFiles SYSTEM = new SecretFiles(Path.of(Secrets.FOLDER));

  private static final int MAX_BYTES = 64 * 1024;

  /** The character that {@link TextFiles} puts in the place of an undecodable byte. */
  private static final char UNDECODABLE = '\uFFFD';

  private final Path folder;

  /**
   * Creates a reader.
   *
   * @param folder the folder that {@link Secrets#FOLDER} stands for
   */
  public SecretFiles(Path folder) {
    this.folder = folder;
  }

  /**
   * Returns the parameters or variables, with each reference replaced by its file's content.
   *
   * @throws IOException if a file cannot be used. The message names it, and says what to do
   */
  public Map<String, String> resolve(Map<String, String> settings) throws IOException {
    Map<String, String> resolved = new TreeMap<>(settings);
    for (Map.Entry<String, String> setting : resolved.entrySet()) {
      if (Secrets.refersToFile(setting.getKey(), setting.getValue())) {
        setting.setValue(read(setting.getKey(), setting.getValue()));
      }
    }
    return resolved;
  }

  /** Returns why {@link #resolve} would fail, or empty if all files can be used. */
  public Optional<String> findProblem(Map<String, String> settings) {
    try {
      resolve(settings);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Returns the content of the file that one setting refers to, without a final line break. */
  String read(String name, String reference) throws IOException {
    String content;
    try {
      content = readTrustedFile(locate(reference)).replaceFirst("\r?\n\\z", "");
    } catch (NoSuchFileException e) {
      throw new IOException(
          "%s is missing: create it, with the value of %s".formatted(reference, name), e);
    } catch (UnusableFileException e) {
      throw new IOException(reference + " " + e.getMessage(), e);
    } catch (IOException e) {
      throw new IOException(reference + ": " + TextFiles.describeFailure(e), e);
    }
    if (content.isEmpty()) {
      throw new IOException("%s is empty: write the value of %s to it".formatted(reference, name));
    }
    // The kernel ends a variable at a NUL, and a replaced byte would make a wrong password.
    if (content.indexOf('\0') >= 0 || content.indexOf(UNDECODABLE) >= 0) {
      throw new IOException(reference + " has a NUL or an undecodable byte: save it as UTF-8 text");
    }
    return content;
  }

  /**
   * Returns the file of a reference. A spec is remote input, so the path must stay in the folder.
   * Only a symbolic link that root has put there may lead out of it.
   */
  private Path locate(String reference) throws UnusableFileException {
    try {
      Path name = Path.of(reference.substring(Secrets.FOLDER.length()));
      if (name.isAbsolute() || Allowed.hasParentReference(name)) {
        throw new UnusableFileException("is not a plain path: remove '..' and '//' in the spec");
      }
      return folder.resolve(name);
    } catch (InvalidPathException _) {
      throw new UnusableFileException("is not a valid path: correct it in the spec");
    }
  }

  private static String readTrustedFile(Path file) throws IOException {
    // Reading a pipe or a device might never end.
    if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
      throw new UnusableFileException("is not a regular file: replace it with one");
    }
    Optional<String> access = Programs.findNonRootWriteAccess(file);
    if (access.isPresent()) {
      throw new UnusableFileException("is not trusted: " + access.get());
    }
    return TextFiles.read(file, MAX_BYTES);
  }

  /** A file that the beacon refuses to read. The message continues the file's name. */
  private static final class UnusableFileException extends IOException {
    UnusableFileException(String predicate) {
      super(predicate);
    }
  }
}
