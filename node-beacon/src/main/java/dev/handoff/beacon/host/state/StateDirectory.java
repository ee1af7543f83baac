package dev.handoff.beacon.host.state;

import dev.handoff.beacon.host.exec.ConfinedPaths;
import dev.handoff.beacon.host.exec.ProcessMark;
import dev.handoff.beacon.host.exec.ProcessStat;
import dev.handoff.beacon.host.exec.ServiceLog;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.events.Beat;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * On-disk state that lets the beacon restart without disruption:
 *
 * <ul>
 *   <li>{@code boots}: the ids of this boot and of the one before it, a line each;
 *   <li>{@code plan.json}: the latest plan, used at startup if there is no {@code lease-plan.json};
 *   <li>{@code services/NAME.pid}: the process of a supervised service, as {@code PID START-TIME
 *       BOOT-ID}. On Linux it leads its own process group. A killed beacon leaves its services
 *       running; kill these groups to stop them;
 *   <li>{@code logs/NAME.log}: service output;
 *   <li>{@code keep-services}: if it exists at shutdown, the beacon leaves all services running,
 *       sends no heartbeat to announce that it is leaving, and removes the file. Used to replace
 *       only the beacon;
 *   <li>{@code exclusive-units}: the units that systemd must not start at boot;
 *   <li>{@code unit-aliases}: see {@link UnitAliases};
 *   <li>{@code metrics.sock}: serves the running beacon's metrics;
 *   <li>{@code lock}: held while a beacon runs.
 * </ul>
 *
 * <p>The {@linkplain #runtimeDirectory runtime directory} has the files that are needed only until
 * the next reboot:
 *
 * <ul>
 *   <li>{@code services/NAME.start}: the process of the last start action of a command or OCF
 *       service, in the format of a pid file, until the service has been stopped;
 *   <li>{@code services/NAME.passed}: exists if the monitor of a command service has passed since
 *       that start;
 *   <li>{@code services/NAME.running} and {@code services/NAME.stopping}: see {@link
 *       #runningCommands} and {@link #unfinishedStops};
 *   <li>{@code lease}, {@code lease-plan.json} and {@code failures.json}: see {@code KillTimer} and
 *       {@link FailureFile}.
 * </ul>
 *
 * <p>No service depends on these files. A file that is unreadable, corrupt or from another boot is
 * treated as missing, and the pids are also kept in memory.
 */
public final class StateDirectory implements AutoCloseable {

  private final Path root;
  private final Path runtimeDirectory;
  private final String identity;
  private final UnitAliases unitAliases;
  private final ServiceMarks runningCommands;
  private final ServiceMarks unfinishedStops;

  /**
   * The channel that holds the directory's lock, or null if the directory was opened with {@link
   * #openReadOnly}.
   */
  private final @Nullable FileChannel lockFile;

  /**
   * The main process of each service by service name, or empty for a stopped service. This map
   * takes precedence over the pid files, which exist for a restarted beacon.
   */
  private final Map<String, Optional<SupervisedPid>> pids = new ConcurrentHashMap<>();

  private StateDirectory(
      Path root, Path runtimeDirectory, @Nullable FileChannel lockFile, String identity) {
    this.root = root;
    this.runtimeDirectory = runtimeDirectory;
    this.identity = identity;
    this.lockFile = lockFile;
    this.unitAliases = new UnitAliases(root.resolve("unit-aliases"), lockFile != null);
    this.runningCommands = new ServiceMarks(startFolder(), ".running", lockFile != null);
    this.unfinishedStops = new ServiceMarks(startFolder(), ".stopping", lockFile != null);
  }

  /**
   * Like {@link #open(Path, Path)}, with the state directory as its own runtime directory.
   *
   * @throws IOException if the directory cannot be created or opened, or another beacon is using it
   */
  public static StateDirectory open(Path root) throws IOException {
    return open(root, root);
  }

  /**
   * Opens and locks the state directory. Creates it if necessary, and makes it accessible only to
   * its owner.
   *
   * @throws IOException if the directory cannot be created or opened, or another beacon is using it
   */
  public static StateDirectory open(Path root, Path runtimeDirectory) throws IOException {
    Path lock = root.resolve("lock");
    boolean readOnly = Files.exists(lock) && !Files.isWritable(lock);
    if (!readOnly) {
      Files.createDirectories(root.resolve("services"));
      Files.createDirectories(root.resolve("logs"));
      Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
    }
    FileChannel channel =
        readOnly
            ? FileChannel.open(lock, StandardOpenOption.READ)
            : FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (!tryLock(channel, readOnly)) {
      channel.close();
      throw new IOException(root + " is in use by another beacon");
    }
    return new StateDirectory(
        root,
        runtimeDirectory,
        channel,
        root.toRealPath() + " " + Files.getAttribute(root, "fileKey"));
  }

  /** Opens the directory read-only, even while a beacon uses it. Creates nothing. */
  public static StateDirectory openReadOnly(Path root) {
    return new StateDirectory(root, root, null, root.toString());
  }

  private static boolean tryLock(FileChannel channel, boolean shared) throws IOException {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, shared) != null;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }

  /**
   * Records the id of the current boot. Returns the id of the most recent earlier boot in which a
   * beacon ran, or null if none is known.
   */
  public @Nullable String recordBootAndGetPrevious(String boot) {
    Path file = root.resolve("boots");
    List<String> saved =
        Objects.requireNonNullElse(readFileOrNullOnError(file), "").lines().toList();
    String previousBoot =
        saved.stream()
            .filter(id -> !id.equals(boot) && !id.isBlank() && id.length() <= Beat.MAX_LENGTH)
            .findFirst()
            .orElse(null);
    try {
      writeStateFile(file, boot + "\n" + (previousBoot == null ? "" : previousBoot + "\n"));
    } catch (IOException _) {
      // Ignore the failed write. After the next reboot, the beacon then reports an older boot as
      // the previous boot, which is harmless because that boot has ended too.
    }
    return previousBoot;
  }

  /**
   * Returns the saved plan, or empty if it is missing or unreadable.
   *
   * @throws IOException if the directory was opened read-only, and the file exists but cannot be
   *     read
   */
  public Optional<Plan> loadPlan() throws IOException {
    Path file = root.resolve("plan.json");
    // Report read errors only in read-only mode, where a user who lacks a permission needs to see
    // the error. A running beacon ignores them, because it can fetch the plan again.
    String json = lockFile == null ? readFileIfExists(file) : readFileOrNullOnError(file);
    try {
      return json == null ? Optional.empty() : Optional.of(Json.read(json, Plan.class));
    } catch (MalformedMessageException e) {
      // Ignore a plan that cannot be parsed, for example because another beacon version wrote it.
      // The beacon then uses the plan from the state store.
      return Optional.empty();
    }
  }

  /**
   * Saves the plan, so that a restarted beacon can load it.
   *
   * @throws IOException if the plan cannot be written. The previous plan is then deleted, if
   *     possible
   */
  public void savePlan(Plan plan) throws IOException {
    Path file = root.resolve("plan.json");
    try {
      writeStateFile(file, Json.write(plan));
    } catch (IOException e) {
      // Delete the outdated plan, because it may have a longer timeout than the plan that we failed
      // to save. A restarted beacon would then hold its lease for too long. Having no plan is safe:
      // the beacon continues the saved lease.
      Files.deleteIfExists(file);
      throw e;
    }
  }

  /**
   * Deletes the {@code keep-services} flag file, and returns whether it existed. If it did, the
   * beacon must leave its services running when it exits.
   *
   * @throws IllegalStateException if the directory was opened read-only
   */
  public boolean consumeKeepServicesFlag() {
    requireWritable();
    return root.resolve("keep-services").toFile().delete();
  }

  /**
   * Rotates each service log that is above its size limit. Services may keep writing.
   *
   * @throws IllegalStateException if the directory was opened read-only
   */
  public void rotateLogs() {
    requireWritable();
    File[] logs = root.resolve("logs").toFile().listFiles((_, name) -> name.endsWith(".log"));
    for (File log : Objects.requireNonNullElse(logs, new File[0])) {
      try {
        ServiceLog.rotateIfTooLarge(log.toPath());
      } catch (IOException _) {
        // Ignore the failed rotation, because no service depends on its log and the next call tries
        // again.
      }
    }
  }

  public Path root() {
    return root;
  }

  /**
   * Returns the directory for files that are needed only until the next reboot. It may not exist
   * yet.
   */
  public Path runtimeDirectory() {
    return runtimeDirectory;
  }

  public UnitAliases unitAliases() {
    return unitAliases;
  }

  /**
   * Returns the command services that a beacon has started or found running, and that have not been
   * found stopped since.
   */
  public ServiceMarks runningCommands() {
    return runningCommands;
  }

  /**
   * Returns the command services whose stop command was killed or has outlived its beacon, and that
   * have since been found neither stopped nor healthy.
   */
  public ServiceMarks unfinishedStops() {
    return unfinishedStops;
  }

  public Path logFile(String service) {
    return ConfinedPaths.resolveInside(root.resolve("logs"), service + ".log");
  }

  /** Records a service's current process. */
  public void recordServicePid(String service, SupervisedPid pid) {
    pids.put(service, Optional.of(pid));
    try {
      writeStateFile(pidFile(service), pid.toPidFileText());
    } catch (IOException _) {
      // Ignore the failed write, because a restarted beacon can also find the process by its
      // ProcessMark.
    }
  }

  /**
   * Returns a service's last known process, or empty if none is recorded. The process may have
   * exited since.
   */
  public Optional<SupervisedPid> findServicePid(String service) {
    return Objects.requireNonNullElseGet(
        pids.get(service),
        () ->
            Optional.ofNullable(readFileOrNullOnError(pidFile(service)))
                .flatMap(SupervisedPid::parse));
  }

  /**
   * Forgets a service's last known process.
   *
   * @throws IllegalStateException if the directory was opened read-only
   */
  public void clearServicePid(String service) {
    requireWritable();
    pids.put(service, Optional.empty());
    try {
      Files.deleteIfExists(pidFile(service));
    } catch (IOException _) {
      // Ignore the failed deletion, because a restarted beacon notices that the process in the
      // stale pid file has exited.
    }
  }

  /**
   * Returns the marker number that identifies a service's processes. It depends on the state
   * directory, so that it differs between beacons on the same machine.
   */
  public ProcessMark processMark(String service) {
    return ProcessMark.of(identity + "/" + service);
  }

  /**
   * Records the process that runs a service's start command, so that a restarted beacon can wait
   * for it. The file is not synced to disk, because a reboot ends the process anyway.
   */
  public void recordStartCommandPid(String service, SupervisedPid pid) {
    // Record the present time for a command that has exited before its start time could be read.
    SupervisedPid timed =
        pid.startedTicks() == 0 ? new SupervisedPid(pid.pid(), ProcessStat.nowTicks()) : pid;
    try {
      Files.createDirectories(startFolder());
      Files.deleteIfExists(passFile(service));
      Files.writeString(startCommandPidFile(service), timed.toPidFileText());
    } catch (IOException _) {
      // Let the start continue without the pid file. If the beacon restarts during the start, the
      // new beacon cannot wait for the start command. A later recheck still finds the running
      // service.
    }
  }

  /**
   * Returns the process of a service's last start command, or empty if none is recorded. The
   * process has usually exited.
   */
  public Optional<SupervisedPid> findStartCommandPid(String service) {
    // Ignore a pid whose start time is unknown, because a later process with the same pid could be
    // mistaken for the command.
    return Optional.ofNullable(readFileOrNullOnError(startCommandPidFile(service)))
        .flatMap(SupervisedPid::parse)
        .filter(pid -> pid.startedTicks() != 0);
  }

  /**
   * Returns how long ago a beacon ran the start command of a service, or empty if none has since
   * the boot, or the service has been stopped since.
   */
  public Optional<Duration> findTimeSinceStart(String service) {
    return findStartCommandPid(service).flatMap(SupervisedPid::age);
  }

  /** Forgets a service's last start command, because the service has been stopped. */
  public void clearStartCommandPid(String service) {
    try {
      Files.deleteIfExists(startCommandPidFile(service));
    } catch (IOException _) {
      // Ignore the failed deletion. At worst, a restarted beacon stops the service once more.
    }
  }

  /**
   * Records that the monitor of a command service has passed since its last start. Does nothing if
   * the directory was opened read-only.
   */
  public void recordPassSinceStart(String service) {
    try {
      if (lockFile != null && !hasPassedSinceStart(service)) {
        Files.createFile(passFile(service));
      }
    } catch (IOException _) {
      // Ignore the failed write. At worst, a restarted beacon waits for the start timeout.
    }
  }

  public boolean hasPassedSinceStart(String service) {
    return Files.exists(passFile(service));
  }

  private Path passFile(String service) {
    return ConfinedPaths.resolveInside(startFolder(), service + ".passed");
  }

  private Path startCommandPidFile(String service) {
    return ConfinedPaths.resolveInside(startFolder(), service + ".start");
  }

  private Path startFolder() {
    return runtimeDirectory.resolve("services");
  }

  public Path pidFolder() {
    return root.resolve("services");
  }

  public Path pidFile(String service) {
    return ConfinedPaths.resolveInside(pidFolder(), service + ".pid");
  }

  @Override
  public void close() throws IOException {
    if (lockFile != null) {
      lockFile.close();
    }
  }

  private void requireWritable() {
    if (lockFile == null) {
      throw new IllegalStateException(root + " was opened for reading");
    }
  }

  private static @Nullable String readFileOrNullOnError(Path file) {
    try {
      return readFileIfExists(file);
    } catch (IOException _) {
      return null;
    }
  }

  private static @Nullable String readFileIfExists(Path file) throws IOException {
    try {
      return Files.readString(file);
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  private void writeStateFile(Path target, String content) throws IOException {
    requireWritable();
    replaceFileAtomically(target, content);
  }

  /**
   * Replaces a file atomically and durably, even across a power loss.
   *
   * @throws IOException if the file cannot be written, renamed or synced
   */
  public static void replaceFileAtomically(Path target, String content) throws IOException {
    Path tempFile = target.resolveSibling(target.getFileName() + ".next");
    try (FileChannel file =
        FileChannel.open(
            tempFile,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      ByteBuffer bytes = ByteBuffer.wrap(content.getBytes(StandardCharsets.UTF_8));
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
      file.force(true);
    }
    Files.move(
        tempFile, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    try (FileChannel directory = FileChannel.open(tempFile.getParent(), StandardOpenOption.READ)) {
      directory.force(true);
    }
  }
}
