package dev.handoff.beacon.host.state;

import dev.handoff.beacon.host.exec.ConfinedPaths;
import dev.handoff.beacon.host.exec.ProcessMark;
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
 *   <li>{@code services/NAME.start}: the last start action of a command or an agent, likewise;
 *   <li>{@code logs/NAME.log}: service output;
 *   <li>{@code keep-services}: if it exists at shutdown, the beacon leaves all services running,
 *       sends no leaving beat, and removes the file. Used to replace only the beacon;
 *   <li>{@code exclusive-units}: the units that systemd must not start at boot;
 *   <li>{@code lease}, {@code lease-plan.json} and {@code failures.json}: see {@code KillTimer} and
 *       {@link FailureFile}. Under systemd they are in {@code /run/handoff};
 *   <li>{@code metrics.sock}: serves the running beacon's metrics;
 *   <li>{@code lock}: held while a beacon runs.
 * </ul>
 *
 * <p>No service depends on these files. A file that is unreadable, corrupt or from another boot
 * counts as missing, and the pids are also kept in memory.
 */
public final class StateDirectory implements AutoCloseable {

  private final Path root;
  private final String identity;

  /** Null if opened read-only. */
  private final @Nullable FileChannel lockFile;

  /** Pids known to this beacon. The files are for the next one. */
  private final Map<String, Optional<SupervisedPid>> pids = new ConcurrentHashMap<>();

  private StateDirectory(Path root, @Nullable FileChannel lockFile, String identity) {
    this.root = root;
    this.identity = identity;
    this.lockFile = lockFile;
  }

  /**
   * Opens the directory, and creates it where needed, readable for its owner only.
   *
   * @throws IOException if that cannot be done, or another beacon uses it
   */
  public static StateDirectory open(Path root) throws IOException {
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
        root, channel, root.toRealPath() + " " + Files.getAttribute(root, "fileKey"));
  }

  /** Opens the directory read-only, even while a beacon uses it. Creates nothing. */
  public static StateDirectory openReadOnly(Path root) {
    return new StateDirectory(root, null, root.toString());
  }

  private static boolean tryLock(FileChannel channel, boolean shared) throws IOException {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, shared) != null;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }

  /** Notes this boot, and returns the last other one in which a beacon ran; null: not known. */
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
      // The next boot then names an earlier one, which has ended as well.
    }
    return previousBoot;
  }

  /**
   * Returns the saved plan; empty if it is missing or unreadable.
   *
   * @throws IOException if the directory was opened read-only, and the file exists but cannot be
   *     read
   */
  public Optional<Plan> loadPlan() throws IOException {
    Path file = root.resolve("plan.json");
    // A beacon can fetch the plan again. A person who lacks a permission needs the error.
    String json = lockFile == null ? readFileIfExists(file) : readFileOrNullOnError(file);
    try {
      return json == null ? Optional.empty() : Optional.of(Json.read(json, Plan.class));
    } catch (MalformedMessageException e) {
      // Possibly written by another beacon version. Use the store's plan.
      return Optional.empty();
    }
  }

  /**
   * Saves the plan for the next beacon.
   *
   * @throws IOException if it cannot be written. The former plan is then removed, if possible
   */
  public void savePlan(Plan plan) throws IOException {
    Path file = root.resolve("plan.json");
    try {
      writeStateFile(file, Json.write(plan));
    } catch (IOException e) {
      // The disk is full, and the node confirms a plan with a shorter timeout. A beacon that began
      // with the former plan would take too long a lease. One without a plan keeps the saved lease.
      Files.deleteIfExists(file);
      throw e;
    }
  }

  /**
   * Returns whether to leave services running, and clears the flag.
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
        // No service depends on its log. The next call tries again.
      }
    }
  }

  public Path root() {
    return root;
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
      // The next beacon finds the process by its mark.
    }
  }

  /** Returns a service's last known process. */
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
      // The file names a process that has ended, which the next beacon sees.
    }
  }

  /** The mark of a service's processes; it differs between beacons that share a machine. */
  public ProcessMark processMark(String service) {
    return ProcessMark.of(identity + "/" + service);
  }

  /** Records the process of a start action. Not synced to the disk, because a reboot ends it. */
  public void recordStartCommandPid(String service, SupervisedPid pid) {
    try {
      Files.writeString(startCommandPidFile(service), pid.toPidFileText());
    } catch (IOException _) {
      // If this beacon ends before the action, only a recheck finds the service.
    }
  }

  /** Returns the process of a service's last start action, which has usually ended. */
  public Optional<SupervisedPid> findStartCommandPid(String service) {
    // An action that ended at once has no start time. Any later process could pass for it.
    return Optional.ofNullable(readFileOrNullOnError(startCommandPidFile(service)))
        .flatMap(SupervisedPid::parse)
        .filter(pid -> pid.startedTicks() != 0);
  }

  private Path startCommandPidFile(String service) {
    return ConfinedPaths.resolveInside(pidFolder(), service + ".start");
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
