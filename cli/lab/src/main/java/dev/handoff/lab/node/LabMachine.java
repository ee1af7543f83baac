package dev.handoff.lab.node;

import dev.handoff.lab.cloud.EmbeddedFence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A lab node: a real beacon process, its state directory and its services. Each power-on gets a new
 * boot id.
 */
public final class LabMachine implements EmbeddedFence.Machine {

  /**
   * How long a graceful shutdown may take. This is longer than the services in the examples need to
   * stop.
   */
  private static final int SHUTDOWN_TIMEOUT_SECONDS = 30;

  private final String node;
  private final Path directory;
  private final BeaconLauncher launcher;
  private final Consumer<String> errors;
  private final Map<String, StoppedProcessReaper> reapers = new HashMap<>();
  private @Nullable Process beacon;
  private boolean frozen;
  private long bootCount;

  /** Starts the beacon of a node. */
  @FunctionalInterface
  public interface BeaconLauncher {
    /**
     * Starts the beacon.
     *
     * @param directory the directory for the beacon's configuration, state and log
     * @throws IOException if the configuration cannot be written, or the process cannot be started
     */
    Process start(String node, String bootId, Path directory) throws IOException;
  }

  /** Power state of a machine. */
  public enum State {
    ON,
    OFF,
    FROZEN
  }

  /**
   * Creates a machine that is off.
   *
   * @param directory the directory for all of the machine's files
   * @param errors receives errors, such as an unexpected beacon exit
   */
  public LabMachine(String node, Path directory, BeaconLauncher launcher, Consumer<String> errors) {
    this.node = node;
    this.directory = directory;
    this.launcher = launcher;
    this.errors = errors;
  }

  /**
   * Boots the machine, unless it is running.
   *
   * @throws IOException if the beacon cannot be started
   */
  public synchronized void boot() throws IOException {
    if (beacon != null) {
      return;
    }
    Files.createDirectories(directory);
    Process started = launcher.start(node, UUID.randomUUID().toString(), directory);
    beacon = started;
    long thisBoot = ++bootCount;
    Thread.ofVirtual().start(() -> watchForBeaconExit(started, thisBoot));
  }

  private void watchForBeaconExit(Process process, long bootNumber) {
    int code = process.onExit().join().exitValue();
    synchronized (this) {
      if (beacon == null || bootCount != bootNumber) {
        return;
      }
      powerOff();
    }
    errors.accept(
        "the beacon of "
            + node
            + " exited unexpectedly (exit code "
            + code
            + "); its log: "
            + directory.resolve("beacon.log"));
  }

  /** Kills all processes of the machine at once, like a power failure. */
  @Override
  public synchronized void powerOff() {
    Process process = beacon;
    beacon = null;
    frozen = false;
    if (process == null) {
      return;
    }
    if (process.isAlive()) {
      // Pause the beacon first, so it cannot spawn processes while we list them.
      Signals.pause(List.of(process.toHandle()));
    }
    Signals.kill(allProcesses(process));
    closeAllReapers();
  }

  /**
   * Shuts the machine down gracefully: the beacon stops its services and reports that it is
   * leaving. The machine is powered off when the beacon has exited or the timeout has expired.
   */
  public synchronized void shutDown() {
    Process process = beacon;
    if (process == null) {
      return;
    }
    thaw();
    process.destroy();
    try {
      process.waitFor(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    powerOff();
  }

  /**
   * Returns whether the service has a process on this machine, even a paused one. This method takes
   * no lock, because it is called very often.
   */
  public boolean isServiceRunning(String service) {
    return readPidFile(pidFile(service)).stream()
        // Exclude zombie processes, which appear alive but have no command.
        .anyMatch(process -> process.isAlive() && process.info().command().isPresent());
  }

  /** Pauses all processes until {@link #thaw}. */
  public synchronized void freeze() {
    if (beacon != null && !frozen) {
      frozen = true;
      pauseProcesses("", allProcesses(beacon));
    }
  }

  public synchronized void thaw() {
    if (beacon != null && frozen) {
      frozen = false;
      resumeProcesses("", allProcesses(beacon));
    }
  }

  /**
   * Sends SIGKILL to a service's processes. Returns false if the service is not running on this
   * machine.
   */
  public synchronized boolean kill(String service) {
    List<ProcessHandle> processes = serviceProcesses(service);
    Signals.kill(processes);
    closeReaper(service);
    return !processes.isEmpty();
  }

  /**
   * Sends SIGSTOP to a service's processes. Returns false if the service is not running on this
   * machine.
   */
  public synchronized boolean hang(String service) {
    List<ProcessHandle> processes = serviceProcesses(service);
    if (!processes.isEmpty()) {
      pauseProcesses(service, processes);
    }
    return !processes.isEmpty();
  }

  /**
   * Sends SIGCONT to a service's processes. Returns false if the service is not running on this
   * machine.
   */
  public synchronized boolean resume(String service) {
    List<ProcessHandle> processes = serviceProcesses(service);
    resumeProcesses(service, processes);
    return !processes.isEmpty();
  }

  /**
   * Pauses processes, and starts a reaper that kills them if the lab exits. The reaper's key is the
   * service's name, or an empty string for the whole machine.
   */
  private void pauseProcesses(String reaperKey, List<ProcessHandle> processes) {
    closeReaper(reaperKey);
    reapers.put(reaperKey, StoppedProcessReaper.startFor(processes));
    Signals.pause(processes);
  }

  private void resumeProcesses(String reaperKey, List<ProcessHandle> processes) {
    closeReaper(reaperKey);
    Signals.resume(processes);
  }

  private void closeReaper(String reaperKey) {
    StoppedProcessReaper reaper = reapers.remove(reaperKey);
    if (reaper != null) {
      reaper.close();
    }
  }

  private void closeAllReapers() {
    reapers.values().forEach(StoppedProcessReaper::close);
    reapers.clear();
  }

  /** Returns the beacon, its descendants and the processes in its pid files. */
  private List<ProcessHandle> allProcesses(Process beaconProcess) {
    Set<ProcessHandle> all = new LinkedHashSet<>(Signals.processTree(beaconProcess.toHandle()));
    try (DirectoryStream<Path> pids =
        Files.newDirectoryStream(directory.resolve("state/services"), "*.pid")) {
      for (Path file : pids) {
        all.addAll(processTreeFromPidFile(file));
      }
    } catch (NoSuchFileException e) {
      // Ignore the missing directory, because it only means that the beacon has not started any
      // service yet.
    } catch (IOException e) {
      throw new UncheckedIOException("the state of " + node + " cannot be read", e);
    }
    return new ArrayList<>(all);
  }

  private List<ProcessHandle> serviceProcesses(String service) {
    return beacon == null ? List.of() : processTreeFromPidFile(pidFile(service));
  }

  private Path pidFile(String service) {
    return directory.resolve("state/services").resolve(service + ".pid");
  }

  private static List<ProcessHandle> processTreeFromPidFile(Path file) {
    return readPidFile(file).map(Signals::processTree).orElse(List.of());
  }

  /**
   * Returns the process that a pid file names, or empty if the file is missing or malformed, or the
   * process has exited. The file contains the pid, a space and the start time.
   */
  private static Optional<ProcessHandle> readPidFile(Path file) {
    try {
      long pid = Long.parseLong(Files.readString(file).strip().split(" ", 2)[0]);
      return ProcessHandle.of(pid);
    } catch (NoSuchFileException | NumberFormatException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read", e);
    }
  }
}
