package dev.handoff.beacon.host.exec;

import java.util.Map;

/** Formats exit codes. */
public final class ExitStatusText {

  private static final Map<Integer, String> SIGNALS =
      Map.of(
          1, "SIGHUP", 2, "SIGINT", 6, "SIGABRT", 9, "SIGKILL", 11, "SIGSEGV", 13, "SIGPIPE", 15,
          "SIGTERM");

  private ExitStatusText() {}

  /**
   * Returns a description of an exit code, for example {@code exited with 1} or {@code killed by
   * SIGKILL}.
   */
  public static String describe(int exitCode) {
    if (exitCode <= 128) {
      return "exited with " + exitCode;
    }
    return "killed by " + SIGNALS.getOrDefault(exitCode - 128, "signal " + (exitCode - 128));
  }
}
