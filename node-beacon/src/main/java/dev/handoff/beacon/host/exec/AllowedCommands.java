package dev.handoff.beacon.host.exec;

import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.host.exec.CommandRun.Result;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Secrets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs commands that come from a spec, if this machine allows them. */
public final class AllowedCommands {

  private final Allowed allowList;

  public AllowedCommands(Allowed allowList) {
    this.allowList = allowList;
  }

  /**
   * Runs the command and captures its output, or returns {@link Result.NotRun} if this machine
   * refuses the command. See {@link CommandRun#run(List, Task)}.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for the command
   */
  public Result run(List<String> command, Task task) throws InterruptedException {
    String refusalReason = refusalReason(command, null);
    return refusalReason == null ? CommandRun.run(command, task) : new Result.NotRun(refusalReason);
  }

  /**
   * Runs the command with its output appended to a log, or returns {@link Result.NotRun} if this
   * machine refuses the command. See {@link CommandRun#runLogged(List, Path, Task)}.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for the command
   */
  public Result runLogged(List<String> command, Path log, Task task) throws InterruptedException {
    String refusalReason = refusalReason(command, null);
    return refusalReason == null
        ? CommandRun.runLogged(command, log, task)
        : new Result.NotRun(refusalReason);
  }

  /** Returns why a check must not run, or null if its program and its files are allowed. */
  public @Nullable String refusalReason(Check check) {
    if (check instanceof Check.Command(List<String> command)) {
      return refusalReason(command, null);
    }
    if (check instanceof Check.Http http && http.tls() != null) {
      for (String file : http.tls().files()) {
        if (!allowList.allowsFile(Path.of(file))) {
          return Allowed.describeRefusal(file, "it", "files");
        }
      }
    }
    return null;
  }

  /**
   * Returns why the allow list forbids the process's command or environment variables, or null if
   * it permits them. A program that is named with its path does not have to be installed.
   */
  public @Nullable String allowListViolation(String service, ServiceType.Supervised process) {
    for (Map.Entry<String, String> variable : process.environment().entrySet()) {
      String name = variable.getKey();
      if (!allowList.allowsVariable(name, variable.getValue())) {
        return Allowed.describeRefusal(
            "%s to set '%s'".formatted(service, name), name + "=VALUE", "environment");
      }
    }
    return allowListViolation(process.command(), process.directory());
  }

  /**
   * Returns why a command must not run, or null if it is installed, allowed and safe.
   *
   * @param directory the directory against which a relative program path is resolved, or null for
   *     the root directory
   */
  public @Nullable String refusalReason(List<String> command, @Nullable String directory) {
    Refusal refusal = Programs.findRefusal(command.getFirst(), directory).orElse(null);
    if (refusal instanceof Refusal.MissingProgram) {
      return refusal.reason();
    }
    String violation = allowListViolation(command, directory);
    return violation == null && refusal != null ? refusal.reason() : violation;
  }

  /**
   * Returns why the allow list forbids a command, or null if it permits the command.
   *
   * <p>The program does not have to exist, because it may be on a disk that only the group's owner
   * mounts. However, a bare program name that is not on the search path is forbidden, because there
   * is no path to compare with the allow list.
   */
  public @Nullable String allowListViolation(List<String> command, @Nullable String directory) {
    Path path = Programs.expectedPath(command.getFirst(), directory).orElse(null);
    if (path == null) {
      return "there is no program %s in the beacon's PATH: correct the name, install the program, or write its absolute path"
          .formatted(command.getFirst());
    }
    List<String> arguments = command.subList(1, command.size());
    if (allowList.allowsCommand(path, arguments)) {
      return null;
    }
    return Allowed.hasParentReference(path)
        ? "the beacon.yaml of this machine does not allow '..' in the path of a program: " + path
        : Allowed.describeRefusal(
            formatAllowListEntry(path.normalize(), arguments), "it", "commands");
  }

  /**
   * Returns the allow list entry that permits exactly this command line, in a syntax that is valid
   * in both YAML and HCL. Its secrets are masked first, because the quotes would hide their forms.
   */
  private static String formatAllowListEntry(Path program, List<String> arguments) {
    List<String> command =
        Stream.concat(Stream.of(program.toString()), arguments.stream()).toList();
    return Secrets.maskCommand(command).stream()
        .map(Json::write)
        .collect(Collectors.joining(", ", "[", "]"));
  }
}
