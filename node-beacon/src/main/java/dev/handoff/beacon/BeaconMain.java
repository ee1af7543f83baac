package dev.handoff.beacon;

import dev.handoff.beacon.check.CheckCommand;
import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.ConfigReader;
import dev.handoff.beacon.config.ConfigResult;
import dev.handoff.beacon.host.Transports;
import dev.handoff.beacon.host.monitor.HostHeader;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.host.systemd.ClusterUnits;
import dev.handoff.beacon.linux.MemoryLock;
import dev.handoff.beacon.log.BeaconLog;
import dev.handoff.beacon.metrics.MetricsSocket;
import dev.handoff.beacon.transport.StoreHttp;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.beacon.transport.aws.PoolInstance;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The entry point of {@code handoff-beacon}. Its commands run a node's beacon ({@code run}, the
 * default), validate the configuration ({@code validate}), run every check of the plan once ({@code
 * check}), print the running beacon's metrics ({@code metrics}), or wait for the first heartbeat
 * ({@code wait}). See {@link #USAGE}.
 *
 * <ul>
 *   <li>On SIGTERM or SIGINT, the node leaves the cluster. The beacon stops its groups, sends the
 *       last heartbeat, stops the services that run everywhere and exits with 0. If the state
 *       directory has a file {@code keep-services}, or systemd is only restarting the unit, the
 *       beacon exits at once and leaves everything running.
 *   <li>SIGKILL acts like a crash: the services keep running, and the next beacon finds them.
 * </ul>
 *
 * <p>{@code run} exits with 0 after a clean shutdown, 1 after a fatal error, and 2 if the
 * configuration or command line is invalid. For {@code check} see {@link CheckCommand#run}. {@code
 * metrics} exits with 1 if no beacon answers, and {@code wait} exits with 1 if no heartbeat is
 * stored.
 */
public final class BeaconMain {

  private static final Path BOOT_ID_FILE = Path.of("/proc/sys/kernel/random/boot_id");

  private static final String DEFAULT_CONFIG_FILE = "/etc/handoff/beacon.yaml";

  /**
   * The system property that makes the beacon lock itself in RAM. The installed package sets the
   * property. The lab does not, so that its beacons lock no memory on a developer's laptop.
   */
  private static final String LOCK_MEMORY_PROPERTY = "handoff.lock-memory";

  private static final List<String> COMMANDS =
      List.of("run", "validate", "check", "metrics", "wait");

  private static final String USAGE =
      """
      usage: handoff-beacon run      [--config FILE]   runs this node's beacon
             handoff-beacon validate [--config FILE]   reports the mistakes in the configuration
             handoff-beacon check    [--config FILE]   runs every monitor and probe once
             handoff-beacon metrics  [--config FILE]   prints the running beacon's metrics
             handoff-beacon wait     [--config FILE]   waits until a heartbeat is stored, or says why not
             handoff-beacon --version
      FILE is\
      """
          + (" " + DEFAULT_CONFIG_FILE + " by default.");

  private BeaconMain() {}

  public static void main(String[] args) {
    List<String> arguments = List.of(args);
    if (arguments.equals(List.of("--help"))) {
      System.out.println(USAGE);
      System.exit(0);
    }
    if (arguments.equals(List.of("--version"))) {
      System.out.println(
          "handoff-beacon " + Objects.requireNonNullElse(StoreCalls.VERSION, "(not packaged)"));
      System.exit(0);
    }
    boolean hasCommand = !arguments.isEmpty() && COMMANDS.contains(arguments.getFirst());
    String command = hasCommand ? arguments.getFirst() : "run";
    List<String> options = arguments.subList(hasCommand ? 1 : 0, arguments.size());
    if (hasCommand && options.isEmpty()) {
      options = List.of("--config", DEFAULT_CONFIG_FILE);
    }
    System.exit(
        switch (command) {
          case "validate" -> readConfig(options, System.err::println) == null ? 2 : 0;
          case "check" -> runCheckCommand(options, System.out, System.err);
          case "metrics" -> printMetrics(options, System.out, System.err);
          case "wait" -> awaitFirstBeat(options);
          default -> runBeacon(options);
        });
  }

  /**
   * Runs a beacon until shutdown. It logs to standard error.
   *
   * @return the exit code
   */
  private static int runBeacon(List<String> args) {
    Logger log = BeaconLog.open();
    BeaconConfig config =
        readConfig(args, BeaconLog.isJournal() ? log::error : System.err::println);
    return config == null ? 2 : runBeacon(config, log);
  }

  private static int runCheckCommand(List<String> args, PrintStream out, PrintStream err) {
    BeaconConfig config = readConfig(args, err::println);
    try {
      return config == null ? 2 : CheckCommand.run(config, out, err);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }

  private static int awaitFirstBeat(List<String> args) {
    BeaconConfig config = readConfig(args, System.err::println);
    try {
      return config == null
          ? 2
          : FirstBeat.await(config.stateDirectory(), FirstBeat.TIMEOUT, System.out, System.err);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }

  /** Prints the local beacon's metrics in the Prometheus text format. */
  static int printMetrics(List<String> args, PrintStream out, PrintStream err) {
    BeaconConfig config = readConfig(args, err::println);
    if (config == null) {
      return 2;
    }
    Path socket = MetricsSocket.pathIn(config.stateDirectory());
    try {
      out.writeBytes(MetricsSocket.fetch(socket));
      out.flush();
      return out.checkError() ? 1 : 0;
    } catch (IOException e) {
      err.println("no beacon answers at " + socket + ": " + e.getMessage());
      return 1;
    }
  }

  /** Reads the configuration, or reports the errors and returns null. */
  private static @Nullable BeaconConfig readConfig(List<String> args, Consumer<String> errors) {
    if (args.size() != 2 || !args.getFirst().equals("--config")) {
      errors.accept(USAGE);
      return null;
    }
    HostHeader.allow();
    StoreHttp.disableDnsCache();
    return switch (ConfigReader.read(Path.of(args.getLast()), System.getenv())) {
      case ConfigResult.Invalid invalid -> {
        invalid.problems().forEach(problem -> errors.accept(problem.toString()));
        yield null;
      }
      case ConfigResult.Valid valid -> valid.config();
    };
  }

  /**
   * Opens the state directory. Under systemd, its runtime directory is in {@code /run}, which is in
   * memory, because a disk that is full, read-only or hung must not hold up a lease or a stop.
   */
  private static StateDirectory openStateDirectory(Path root) throws IOException {
    Path run = Path.of("/run");
    return ClusterUnits.isStartedBySystemd(run, System.getenv()) && Files.isWritable(run)
        ? StateDirectory.open(root, run.resolve("handoff"))
        : StateDirectory.open(root);
  }

  private static int runBeacon(BeaconConfig fileConfig, Logger log) {
    try (StateDirectory state = openStateDirectory(fileConfig.stateDirectory())) {
      PoolInstance poolMember =
          fileConfig.node().equals(BeaconConfig.AUTO)
              ? new PoolInstance(Objects.requireNonNull(fileConfig.ec2Metadata()), log)
              : null;
      BeaconConfig config =
          poolMember == null ? fileConfig : fileConfig.withNode(poolMember.readNodeName());
      Transport transport = Transports.open(config, log);
      BeaconProcess beacon = new BeaconProcess(config, readBootId(config), state, transport, log);
      if (poolMember != null) {
        poolMember.watchNotices(beacon::post);
      }
      // Lock the memory as the last step of the startup, because the lock covers only the libraries
      // that are already loaded.
      if (Boolean.getBoolean(LOCK_MEMORY_PROPERTY) && !MemoryLock.tryLock()) {
        log.info(
            "cannot lock the beacon in memory, which needs the capability CAP_IPC_LOCK;"
                + " heartbeats may be late if this machine runs out of memory");
      }
      CountDownLatch loopEnded = new CountDownLatch(1);
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> shutDownAndWait(beacon, loopEnded), "shutdown"));
      try {
        beacon.run();
      } finally {
        loopEnded.countDown();
      }
      return 0;
    } catch (IOException e) {
      log.error("the beacon cannot continue: " + e.getMessage());
      return 1;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }

  /**
   * Requests a shutdown and keeps the JVM alive until the beacon's loop has ended. Runs as the
   * JVM's shutdown hook.
   */
  private static void shutDownAndWait(BeaconProcess beacon, CountDownLatch loopEnded) {
    if (loopEnded.getCount() == 0) {
      return;
    }
    beacon.shutdown();
    try {
      loopEnded.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    // Force exit code 0. Otherwise the JVM's exit code would report the signal, even after a clean
    // shutdown.
    Runtime.getRuntime().halt(0);
  }

  private static String readBootId(BeaconConfig config) throws IOException {
    return config.boot() != null ? config.boot() : Files.readString(BOOT_ID_FILE).strip();
  }
}
