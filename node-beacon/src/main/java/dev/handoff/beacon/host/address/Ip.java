package dev.handoff.beacon.host.address;

import dev.handoff.beacon.host.exec.Programs;
import dev.handoff.beacon.host.exec.Task;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs the {@code ip} command of iproute2. */
final class Ip {
  private Ip() {}

  /**
   * Runs {@code ip} and returns its complete output. The output is not truncated, because a listing
   * may be long.
   *
   * @param arguments the command's arguments, separated by single spaces
   * @throws IOException if the command cannot be run, fails, or is killed with the task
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
