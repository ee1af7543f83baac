package dev.handoff.beacon.host.address;

import dev.handoff.beacon.host.exec.Programs;
import dev.handoff.beacon.host.exec.Task;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs {@code ip} of iproute2. */
final class Ip {
  private Ip() {}

  /**
   * Returns all that the program has printed. A listing of routes may be long.
   *
   * @param arguments separated by single blanks
   * @throws IOException if it cannot be run, fails, or is killed with the task
   */
  static String run(String arguments, Task task) throws IOException, InterruptedException {
    List<String> command = Programs.resolve(List.of(("ip " + arguments).split(" ", -1)), null);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    Process process = builder.start();
    task.onKill(process::destroyForcibly);
    process.getOutputStream().close();
    String output;
    try (var printed = process.getInputStream()) {
      output = new String(printed.readAllBytes(), StandardCharsets.UTF_8);
    }
    if (process.waitFor() != 0) {
      throw new IOException("'ip %s' has failed: %s".formatted(arguments, output.strip()));
    }
    return output;
  }
}
