package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.exec.CommandRun.Result;
import dev.handoff.beacon.host.exec.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The systemd unit that runs this beacon. */
public final class OwnUnit {

  private static final String NAME = "handoff-beacon.service";
  private static final Duration SYSTEMCTL_TIMEOUT = Duration.ofSeconds(10);

  private OwnUnit() {}

  /**
   * Returns whether systemd will restart the beacon. A restart and a stop send the same signal, but
   * only {@code systemctl stop} and a shutdown queue a stop job. Without a job the process was
   * signalled directly, and {@code Restart=always} applies.
   *
   * @return false if a stop job is queued, if this process does not run in the packaged unit, or if
   *     systemd does not answer
   * @throws InterruptedException if the thread is interrupted while it waits for {@code systemctl}
   */
  public static boolean willRestart() throws InterruptedException {
    if (!isRunningInBeaconUnit()) {
      return false;
    }
    Systemctl systemctl = new Systemctl("systemctl");
    Result jobs =
        Task.runWithTimeout(
            SYSTEMCTL_TIMEOUT,
            task -> systemctl.call(task, List.of(NAME), "list-jobs", "--no-legend"));
    return jobs instanceof Result.Exited r && r.code() == 0 && !r.output().contains(" stop ");
  }

  private static boolean isRunningInBeaconUnit() {
    try {
      return Files.readString(Path.of("/proc/self/cgroup")).contains("/" + NAME + "\n");
    } catch (IOException _) {
      return false;
    }
  }
}
