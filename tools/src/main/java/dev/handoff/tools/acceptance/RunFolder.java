package dev.handoff.tools.acceptance;

import dev.handoff.cli.InvalidInputException;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.status.client.ClusterClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The folder of a run. It holds the run's state, Terraform's state, a copy of the modules, and the
 * reports.
 */
public final class RunFolder implements AutoCloseable {

  /** The lock file. No other tool uses this name, so it also marks the folder as a run's. */
  private static final String MARKER = "handoff-acceptance.lock";

  private final Path folder;
  private final FileChannel channel;

  private RunFolder(Path folder, FileChannel channel) {
    this.folder = folder;
    this.channel = channel;
  }

  /**
   * Opens and locks the folder, creating it if needed.
   *
   * @throws InvalidInputException if it is unusable, contains unrelated files, or is locked by
   *     another process
   */
  public static RunFolder open(Path folder) throws InvalidInputException {
    FileChannel channel = null;
    try {
      Files.createDirectories(folder);
      Path lock = folder.resolve(MARKER);
      if (!Files.exists(lock) && !isEmpty(folder)) {
        throw new InvalidInputException(
            folder + ": it holds other files than those of a run; choose a new --folder");
      }
      channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      @Nullable FileLock held = channel.tryLock();
      if (held == null) {
        channel.close();
        throw new InvalidInputException(
            folder + ": another acceptance run is using it; wait, or choose another --folder");
      }
      return new RunFolder(folder.toRealPath(), channel);
    } catch (IOException e) {
      throw new InvalidInputException(folder + ": it cannot be used: " + e);
    }
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.findAny().isEmpty();
    }
  }

  /**
   * Returns the stored run, if any.
   *
   * @throws InvalidInputException if its file cannot be parsed
   */
  public Optional<Run> read() throws InvalidInputException {
    Path file = runFile();
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(Json.read(Files.readString(file), Run.class));
    } catch (IOException | MalformedMessageException e) {
      throw new InvalidInputException(
          "%s cannot be read: %s. Terraform's state is in %s"
              .formatted(file, e.getMessage(), modules()));
    }
  }

  /** Replaces the stored run atomically. */
  public void write(Run run) {
    Path next = folder.resolve("run.json.next");
    try {
      Files.writeString(next, Json.write(run));
      Files.move(next, runFile(), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(runFile() + " cannot be written", e);
    }
  }

  /**
   * Starts a new run, replacing a finished one. Copies all inputs, so the run can be removed even
   * if the originals are gone.
   *
   * @param infra the folder with the Terraform modules
   */
  public Run begin(Run run, Site site, Path infra) throws ClusterClientException {
    copyModules(infra);
    Path files = modules().resolve("files");
    try {
      Files.createDirectories(files);
      for (Map.Entry<String, Path> file : site.files().entrySet()) {
        Files.copy(file.getValue(), files.resolve(file.getKey()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot copy the files to install to " + files, e);
    }
    Run begun = run.with(site.variables(files));
    write(begun);
    return begun;
  }

  private Path runFile() {
    return folder.resolve("run.json");
  }

  /**
   * Copies the modules over those of an earlier run. This lets a later version of Handoff remove a
   * run with the modules that created it.
   *
   * @param infra the folder with {@code terraform} and {@code policies}
   */
  private void copyModules(Path infra) {
    try {
      if (Files.exists(modules())) {
        try (Stream<Path> old = Files.walk(modules())) {
          for (Path file : old.sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(file);
          }
        }
      }
      for (String part : new String[] {"policies", "terraform"}) {
        copy(infra.resolve(part), modules().resolve(part));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the Terraform modules cannot be copied to " + modules(), e);
    }
  }

  /** Copies a module, skipping Terraform's working files. */
  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = from.relativize(file).toString();
        if (!name.contains(".terraform") && !name.contains(".tfstate")) {
          Files.createDirectories(to.resolve(name).getParent());
          Files.copy(file, to.resolve(name));
        }
      }
    }
  }

  Path modules() {
    return folder.resolve("modules");
  }

  /** Returns the report's path for a file extension. */
  public Path report(String extension) {
    return folder.resolve("report." + extension);
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(folder + " cannot be released", e);
    }
  }
}
