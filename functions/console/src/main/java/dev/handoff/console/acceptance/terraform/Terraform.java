package dev.handoff.console.acceptance.terraform;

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
 * The program {@code terraform} (or {@code tofu}) in the folder of one root module. It writes to
 * files and never to a pipe of this process: when this process is killed, Terraform finishes what
 * it has begun and saves its state.
 */
public final class Terraform {

  /** Another Terraform, of a command that was killed, may still be at work. */
  private static final String WAIT_FOR_LOCK = "-lock-timeout=20m";

  private static final String PLAN = "run.plan";
  private static final String PROCESS = "terraform.pid";
  private static final String STATE = "terraform.tfstate";
  private static final String KILLED_LOG = "terraform.killed.log";
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final int LOOKS_FOR_PROGRESS = 10;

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

  /** Creates and changes what the module asks for. */
  public void apply() throws ClusterClientException {
    run("apply", List.of("-input=false", "-auto-approve", "-json", WAIT_FOR_LOCK), log());
  }

  /** Whether it has ever begun to create something; if not, nothing has to be removed. */
  public boolean hasBegunToCreate() {
    return Files.exists(module.resolve(STATE))
        || Files.exists(module.resolve(KILLED_LOG))
        || !new TerraformLog(log()).unfinished(true).isEmpty();
  }

  /**
   * What {@link #apply} would do, and what there is now, as {@code terraform show -json} has it.
   */
  public JsonObject plan(String... options) throws ClusterClientException {
    List<String> words = new ArrayList<>(List.of("-input=false", "-json", WAIT_FOR_LOCK));
    words.add("-out=" + PLAN);
    words.addAll(List.of(options));
    run("plan", words, log());
    return json("show", "-json", PLAN);
  }

  /** Carries out the last {@link #plan}. */
  public void applyPlan() throws ClusterClientException {
    run("apply", List.of("-input=false", "-json", WAIT_FOR_LOCK, PLAN), log());
  }

  /**
   * Takes something that exists into the state.
   *
   * @return whether there is such a thing
   */
  public boolean adopt(String address, String id) throws ClusterClientException {
    int code =
        start("import", List.of("-input=false", "-no-color", WAIT_FOR_LOCK, address, id), log());
    return code == 0;
  }

  /** The module's outputs: each has a member {@code value}. */
  public JsonObject outputs() throws ClusterClientException {
    return json("output", "-json");
  }

  /** Addresses of the resources in the state; data sources are none. */
  public List<String> state() throws ClusterClientException {
    Path out = module.resolve("state.txt");
    run("state", List.of("list"), empty(out));
    return read(out).lines().filter(line -> !isData(line)).toList();
  }

  private static boolean isData(String address) {
    return address.startsWith("data.") || address.contains(".data.");
  }

  /**
   * Waits for a Terraform that a killed command has left at work.
   *
   * @return whether it was at work
   */
  public boolean awaitFormer() {
    Optional<ProcessHandle> former = former();
    former.ifPresent(process -> {
      progress.accept(
          "waiting for terraform, which is still at work (process " + process.pid() + ")");
      process.onExit().join();
    });
    return former.isPresent();
  }

  /** A process id may belong to another process by now, which has another start time. */
  private Optional<ProcessHandle> former() {
    Path file = module.resolve(PROCESS);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String[] noted = read(file).strip().split(" ", -1);
    return noted.length == 2
        ? ProcessHandle.of(Long.parseLong(noted[0])).filter(p -> started(p).equals(noted[1]))
        : Optional.empty();
  }

  private static String started(ProcessHandle process) {
    return process.info().startInstant().map(Object::toString).orElse("unknown");
  }

  /**
   * Puts the last good copy in the place of a state that a killed Terraform has left half written.
   *
   * @return whether that was necessary
   */
  public boolean restoreState() {
    return new StateCopy(module).restore();
  }

  /** Begins a new log; the former one stays beside it. */
  void closeLog() {
    try {
      Files.move(log(), module.resolve(KILLED_LOG), StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(log() + " cannot be renamed", e);
    }
  }

  /** Everything that it has written, one JSON object a line as far as it is able to. */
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
          "terraform %s failed: %s (all of it: %s)"
              .formatted(command, new TerraformLog(out).errors(before), out),
          false);
    }
  }

  private String progress(String command) {
    return command.equals("apply") ? ": " + new TerraformLog(log()).progress() : " is at work";
  }

  /** Runs it to its end, also when this thread is interrupted: killed, it would lose its state. */
  private int start(String command, List<String> options, Path out) {
    List<String> words = new ArrayList<>(List.of(program.toString(), "-chdir=" + module, command));
    words.addAll(options);
    ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().putAll(environment);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(out.toFile()));
    builder.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
    StateCopy copy = new StateCopy(module);
    boolean interrupted = false;
    try {
      Process process = builder.start();
      Files.writeString(module.resolve(PROCESS), process.pid() + " " + started(process.toHandle()));
      for (int look = 1; ; look++) {
        try {
          if (process.waitFor(LOOK)) {
            return process.exitValue();
          }
          copy.take();
          if (look % LOOKS_FOR_PROGRESS == 0) {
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
