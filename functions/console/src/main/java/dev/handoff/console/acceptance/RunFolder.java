package dev.handoff.console.acceptance;

import dev.handoff.cli.InvalidInput;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedEvent;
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
 * The folder of a run: what it is doing, Terraform's state, a copy of the modules that it was
 * created with, and the reports.
 */
public final class RunFolder implements AutoCloseable {

  private final Path folder;
  private final FileChannel channel;

  private RunFolder(Path folder, FileChannel channel) {
    this.folder = folder;
    this.channel = channel;
  }

  /**
   * Opens it for this process alone; creates it if it is not there.
   *
   * @throws InvalidInput if it cannot be used, holds other files than a run's, or another process
   *     uses it
   */
  public static RunFolder open(Path folder) throws InvalidInput {
    FileChannel channel = null;
    try {
      Files.createDirectories(folder);
      Path lock = folder.resolve("lock");
      if (!Files.exists(lock) && !Files.exists(folder.resolve("run.json")) && !isEmpty(folder)) {
        throw new InvalidInput(
            folder + ": it holds other files than those of a run; choose a new --folder");
      }
      channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      @Nullable FileLock held = channel.tryLock();
      if (held == null) {
        channel.close();
        throw new InvalidInput(
            folder + ": another acceptance run is using it; wait, or choose another --folder");
      }
      return new RunFolder(folder.toRealPath(), channel);
    } catch (IOException e) {
      throw new InvalidInput(folder + ": it cannot be used: " + e);
    }
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.findAny().isEmpty();
    }
  }

  /**
   * The run that it holds; empty if there is none.
   *
   * @throws InvalidInput if its file cannot be understood
   */
  public Optional<Run> read() throws InvalidInput {
    Path file = runFile();
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(Json.read(Files.readString(file), Run.class));
    } catch (IOException | MalformedEvent e) {
      throw new InvalidInput(
          "%s cannot be read: %s. Terraform's state is in %s"
              .formatted(file, e.getMessage(), modules()));
    }
  }

  /** Replaces the run in one step: whenever this process is killed, one of both is there. */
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
   * Begins a new run, in place of an earlier one that is over. Everything that it needs is copied,
   * so that it can be removed also when nothing else is there any more.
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
      throw new UncheckedIOException("what is to be installed cannot be copied to " + files, e);
    }
    Run begun = run.with(site.variables(files));
    write(begun);
    return begun;
  }

  private Path runFile() {
    return folder.resolve("run.json");
  }

  /**
   * Copies the modules, in place of those of an earlier run. A later version of Handoff so removes
   * a run with the modules that created it.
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

  /** Leaves out what Terraform writes into a module that was used in place. */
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

  /** Where a report is, by the ending of its name. */
  public Path report(String ending) {
    return folder.resolve("report." + ending);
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
