package dev.handoff.tools.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs {@code handoff acceptance} in a separate process that can be killed. */
final class CommandProcess {

  private CommandProcess() {}

  /**
   * Starts it.
   *
   * @param folder for the run ({@code run}) and for what the process prints ({@code output})
   * @param variables in addition to those of this process
   */
  static Process start(Path folder, Map<String, String> variables, List<String> words)
      throws IOException {
    String classPath = System.getProperty("java.class.path");
    Path classPathFile = Files.writeString(folder.resolve("class-path"), classPath);
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dhandoff.dynamodb-local=" + classPathFile,
                "-Duser.home=" + folder,
                "-Dhandoff.home=" + root(),
                "-cp",
                classPath,
                "dev.handoff.tools.Tools",
                "acceptance",
                "--region",
                "eu-central-1",
                "--folder",
                folder.resolve("run").toString()));
    command.addAll(words);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(variables);
    return builder
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("output").toFile()))
        .start();
  }

  /** Options of a new run: the function's zip, and a package that no instance installs. */
  static List<String> newRun(Path folder, Path function) throws IOException {
    Path beacon = Files.writeString(folder.resolve("beacon.rpm"), "no instance installs it");
    return List.of("--yes", "--package", beacon.toString(), "--function", function.toString());
  }

  private static Path root() {
    return Path.of(System.getProperty("basedir", "")).toAbsolutePath().resolve("..").normalize();
  }
}
