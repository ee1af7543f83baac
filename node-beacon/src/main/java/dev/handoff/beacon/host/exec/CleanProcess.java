package dev.handoff.beacon.host.exec;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds processes with a minimal environment. */
public final class CleanProcess {

  private static final Path SETSID = Path.of("/usr/bin/setsid");

  private CleanProcess() {}

  /**
   * Returns a builder for a process that runs in the root directory, reads no input, merges stderr
   * into stdout, and has only {@code PATH} and {@code LANG} in its environment.
   */
  static ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.put("PATH", Programs.PATH);
    environment.put("LANG", "C.UTF-8");
    builder.directory(new File("/"));
    builder.redirectErrorStream(true);
    builder.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
    return builder;
  }

  /**
   * Returns a builder for a process that leads its own process group, if {@code setsid} is
   * installed. The group outlives its leader, so the children of a crashed service can still be
   * found.
   */
  public static ProcessBuilder groupLeaderBuilder(List<String> command) {
    if (!Files.isExecutable(SETSID)) {
      return builder(command);
    }
    List<String> wrapped = new ArrayList<>();
    wrapped.add(SETSID.toString());
    wrapped.addAll(command);
    return builder(wrapped);
  }
}
