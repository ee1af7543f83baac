package dev.handoff.lab.client;

import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A file under {@code ~/.handoff/labs} with the endpoint of a running lab. Only its owner can read
 * it. It exists while the lab runs.
 */
public final class LabFile implements AutoCloseable {

  private static final FileAttribute<Set<PosixFilePermission>> PRIVATE_DIRECTORY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
  private static final FileAttribute<Set<PosixFilePermission>> PRIVATE_FILE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private final Path file;

  private LabFile(Path file) {
    this.file = file;
  }

  /**
   * The connection details of a running lab.
   *
   * @param url the loopback URL of the lab's operator API
   * @param token the token that the operator API requires
   */
  public record Endpoint(String cluster, long pid, String url, String token) {}

  /** Returns the directory of this user's lab files. */
  public static Path directory() {
    return Path.of(System.getProperty("user.home"), ".handoff", "labs");
  }

  /**
   * Writes the file through which other commands find the lab that runs in this process.
   *
   * @throws IOException if the directory or the file cannot be created
   */
  public static LabFile write(Path directory, String cluster, String url, String token)
      throws IOException {
    Files.createDirectories(directory, PRIVATE_DIRECTORY);
    long pid = ProcessHandle.current().pid();
    Path file = directory.resolve(pid + ".json");
    Files.deleteIfExists(file);
    Files.createFile(file, PRIVATE_FILE);
    Files.writeString(
        file, Json.write(new Endpoint(cluster, pid, url, token)), StandardOpenOption.WRITE);
    return new LabFile(file);
  }

  /**
   * Returns the running labs, newest first. Removes stale files.
   *
   * @throws IOException if the directory cannot be listed
   */
  public static List<Endpoint> listRunningLabs(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    List<Path> files;
    try (Stream<Path> all = Files.list(directory)) {
      files =
          all.filter(file -> file.toString().endsWith(".json"))
              .sorted(Comparator.comparingLong(LabFile::lastModifiedMillis).reversed())
              .toList();
    }
    List<Endpoint> running = new ArrayList<>();
    for (Path file : files) {
      readOrDeleteIfStale(file).ifPresent(running::add);
    }
    return List.copyOf(running);
  }

  private static Optional<Endpoint> readOrDeleteIfStale(Path file) throws IOException {
    try {
      Endpoint endpoint = Json.read(Files.readString(file), Endpoint.class);
      if (ProcessHandle.of(endpoint.pid()).map(ProcessHandle::isAlive).orElse(false)) {
        return Optional.of(endpoint);
      }
      Files.deleteIfExists(file);
      return Optional.empty();
    } catch (MalformedMessageException e) {
      // Skip the file without deleting it, because a lab may still be writing it, or it may be from
      // another version of Handoff.
      return Optional.empty();
    }
  }

  private static long lastModifiedMillis(Path file) {
    try {
      return Files.getLastModifiedTime(file).toMillis();
    } catch (IOException e) {
      return 0; // Treat the file as the oldest, because another process may just have deleted it.
    }
  }

  @Override
  public void close() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " could not be removed", e);
    }
  }
}
