package dev.handoff.tools.acceptance.terraform;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.handoff.status.client.ClusterClientException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs {@code terraform} (or {@code tofu}) in one root module. Output goes to files, never to a
 * pipe. So Terraform can finish and save its state if this process is killed.
 */
public final class Terraform {

  /** The Terraform of a killed command may still be running. */
  private static final String WAIT_FOR_LOCK = "-lock-timeout=20m";

  private static final String PLAN = "run.plan";
  private static final String PROCESS = "terraform.pid";
  private static final String STATE = "terraform.tfstate";
  private static final String KILLED_LOG = "terraform.killed.log";
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final int POLLS_PER_PROGRESS_LINE = 10;

  private final Path program;
  private final Path module;
  private final Map<String, String> environment;
  private final Consumer<String> progress;

  /**
   * @param module the folder of the root module; the state is kept there, too
   * @param environment all variables of the process, {@code TF_VAR_…} included
   * @param progress receives a line every ten seconds
   */
  public Terraform(
      Path program, Path module, Map<String, String> environment, Consumer<String> progress) {
    this.program = program;
    this.module = module;
    this.environment = Map.copyOf(environment);
    this.progress = progress;
  }

  /** Finds the program on the {@code PATH}; empty if it is not installed. */
  public static Optional<Path> find(Map<String, String> environment) {
    for (String name : List.of("terraform", "tofu")) {
      for (String folder : environment.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
        Path program = Path.of(folder, name);
        if (!folder.isEmpty() && Files.isExecutable(program)) {
          return Optional.of(program);
        }
      }
    }
    return Optional.empty();
  }

  /** Downloads the provider. */
  public void init() throws ClusterClientException {
    run("init", List.of("-input=false", "-no-color"), log());
  }

  /** Applies the module. */
  public void apply() throws ClusterClientException {
    run("apply", List.of("-input=false", "-auto-approve", "-json", WAIT_FOR_LOCK), log());
  }

  /** Returns whether creation ever started. If not, there is nothing to remove. */
  public boolean hasBegunToCreate() {
    return Files.exists(module.resolve(STATE))
        || Files.exists(module.resolve(KILLED_LOG))
        || !new TerraformLog(log()).unfinished(true).isEmpty();
  }

  /** Returns the plan and current state in the format of {@code terraform show -json}. */
  public JsonObject plan(String... options) throws ClusterClientException {
    List<String> args = new ArrayList<>(List.of("-input=false", "-json", WAIT_FOR_LOCK));
    args.add("-out=" + PLAN);
    args.addAll(List.of(options));
    run("plan", args, log());
    return json("show", "-json", PLAN);
  }

  /** Applies the last {@link #plan}. */
  public void applyPlan() throws ClusterClientException {
    run("apply", List.of("-input=false", "-json", WAIT_FOR_LOCK, PLAN), log());
  }

  /**
   * Imports a resource into the state.
   *
   * @return whether the resource exists
   */
  public boolean adopt(String address, String id) throws ClusterClientException {
    int code =
        start("import", List.of("-input=false", "-no-color", WAIT_FOR_LOCK, address, id), log());
    return code == 0;
  }

  /** Returns the module's outputs. Each has a {@code value} member. */
  public JsonObject outputs() throws ClusterClientException {
    return json("output", "-json");
  }

  /** Lists the resource addresses in the state, without data sources. */
  public List<String> state() throws ClusterClientException {
    Path out = module.resolve("state.txt");
    run("state", List.of("list"), empty(out));
    return read(out).lines().filter(line -> !isData(line)).toList();
  }

  private static boolean isData(String address) {
    return address.startsWith("data.") || address.contains(".data.");
  }

  /**
   * Waits for a Terraform that a killed command left running.
   *
   * @return whether one was running
   */
  public boolean awaitPrevious() {
    Optional<ProcessHandle> previous = previous();
    previous.ifPresent(process -> {
      progress.accept(
          "waiting for terraform, which is still running (process " + process.pid() + ")");
      process.onExit().join();
    });
    return previous.isPresent();
  }

  /** Finds the previous process. Compares start times, because process ids are reused. */
  private Optional<ProcessHandle> previous() {
    Path file = module.resolve(PROCESS);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String[] fields = read(file).strip().split(" ", -1);
    return fields.length == 2
        ? ProcessHandle.of(Long.parseLong(fields[0])).filter(p -> started(p).equals(fields[1]))
        : Optional.empty();
  }

  private static String started(ProcessHandle process) {
    return process.info().startInstant().map(Object::toString).orElse("unknown");
  }

  /**
   * Restores the last good state if a killed Terraform left it truncated.
   *
   * @return whether that was necessary
   */
  public boolean restoreState() {
    return new StateCopy(module).restore();
  }

  /** Rotates the log and keeps the previous one. */
  void closeLog() {
    try {
      Files.move(log(), module.resolve(KILLED_LOG), StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(log() + " cannot be renamed", e);
    }
  }

  /** Returns the log file. It has one JSON object per line where Terraform supports that. */
  public Path log() {
    return module.resolve("terraform.log");
  }

  private JsonObject json(String command, String... options) throws ClusterClientException {
    Path out = module.resolve(command + ".json");
    run(command, List.of(options), empty(out));
    try {
      return JsonParser.parseString(read(out)).getAsJsonObject();
    } catch (JsonParseException | IllegalStateException e) {
      throw new ClusterClientException(
          "terraform " + command + " printed no JSON, see " + out + ": " + e, false);
    }
  }

  private static Path empty(Path file) {
    try {
      return Files.writeString(file, "");
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be written", e);
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read", e);
    }
  }

  private void run(String command, List<String> options, Path out) throws ClusterClientException {
    long before = out.equals(log()) && Files.exists(out) ? out.toFile().length() : 0;
    int code = start(command, options, out);
    if (code != 0) {
      throw new ClusterClientException(
          "terraform %s failed: %s (full log: %s)"
              .formatted(command, new TerraformLog(out).errors(before), out),
          false);
    }
  }

  private String progress(String command) {
    return command.equals("apply") ? ": " + new TerraformLog(log()).progress() : " is running";
  }

  /** Runs Terraform to completion, even if interrupted. Killing it would lose its state. */
  private int start(String command, List<String> options, Path out) {
    List<String> args = new ArrayList<>(List.of(program.toString(), "-chdir=" + module, command));
    args.addAll(options);
    ProcessBuilder builder = new ProcessBuilder(args).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().putAll(environment);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(out.toFile()));
    builder.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
    StateCopy copy = new StateCopy(module);
    boolean interrupted = false;
    try {
      Process process = builder.start();
      Files.writeString(module.resolve(PROCESS), process.pid() + " " + started(process.toHandle()));
      for (int poll = 1; ; poll++) {
        try {
          if (process.waitFor(POLL_INTERVAL)) {
            return process.exitValue();
          }
          copy.take();
          if (poll % POLLS_PER_PROGRESS_LINE == 0) {
            progress.accept("terraform " + command + progress(command));
          }
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(program + " cannot be started", e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
