package dev.handoff.beacon.host;

import dev.handoff.beacon.host.exec.CleanProcess;
import dev.handoff.beacon.host.exec.ProcessMark;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.host.systemd.ClusterUnits;
import dev.handoff.beacon.host.systemd.UnitFlags;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.SavedLease;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps the node's lease in a file, and runs a small process that kills the exclusive services when
 * the lease ends. That process outlives the beacon, and shares nothing with it but the file. So the
 * lease also ends on time if the beacon hangs, is swapped out, or cannot start.
 *
 * <p>The file's first line is for that process: the number of the newest timer, the end of the
 * lease in hundredths of a second of {@code /proc/uptime}, and what to kill. The second line is for
 * the next beacon.
 *
 * <p>Under systemd a timer is two such processes. One runs in a scope of its own, because {@code
 * systemctl kill} and {@code freeze} hit every process of the beacon's unit. The other one stays
 * there, because systemd may not answer.
 *
 * <p>A timer ends without killing if the file is gone or a newer timer runs. Not thread-safe.
 */
public final class KillTimer {

  /** Read once, because a package upgrade replaces the jar while the beacon runs. */
  private static final String SCRIPT = readScriptResource();

  private static final List<String> RUN_IN_OWN_SCOPE =
      List.of("systemd-run", "--scope", "--quiet", "--description=Handoff kill timer");

  private static final String PLAN_FILE_NAME = "lease-plan.json";

  /** A plan may have secrets, in the environment of a service. */
  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private static final long NANOS_PER_CENTISECOND = Duration.ofMillis(10).toNanos();

  /** The second line of the file. */
  private record OfBoot(String boot, SavedLease lease) {}

  /** A later timer has a higher number. Its first process is in the beacon's unit. */
  private record Timer(long number, List<Process> processes) {}

  private final Path leaseFile;
  private final String boot;
  private final StateDirectory state;
  private final LongUnaryOperator toUptime;
  private final Logger log;
  private final boolean underSystemd;

  private @Nullable Timer timer;

  /** The end that was saved last, in the loop's time. */
  private long savedExpiryNanos;

  private boolean lastSaveFailed;

  /**
   * Starts no process yet.
   *
   * @param environment of this process
   * @param toUptime converts the loop's time to the kernel's uptime, both in nanoseconds
   */
  public KillTimer(
      StateDirectory state,
      String boot,
      Map<String, String> environment,
      LongUnaryOperator toUptime,
      Logger log) {
    Path run = Path.of("/run");
    this.underSystemd = ClusterUnits.isStartedBySystemd(run, environment);
    // The machine's own beacon uses memory, because a disk may be full, read-only or hung.
    this.leaseFile =
        (underSystemd && Files.isWritable(run) ? run.resolve("handoff") : state.root())
            .resolve("lease");
    this.boot = boot;
    this.state = state;
    this.toUptime = toUptime;
    this.log = log;
  }

  /** Returns the folder of the files that last for one boot. */
  public Path runtimeDirectory() {
    return Objects.requireNonNull(leaseFile.getParent());
  }

  /** Returns the lease that an earlier beacon of this boot has saved, or null. */
  public @Nullable SavedLease loadSavedLease() {
    try {
      List<String> lines = Files.readAllLines(leaseFile);
      OfBoot saved = Json.read(lines.isEmpty() ? "" : lines.getLast(), OfBoot.class);
      if (saved.boot().equals(boot)) {
        return saved.lease();
      }
    } catch (IOException | MalformedMessageException _) {
      // As at the first start of a boot.
    }
    stopTimerAndDeleteLease();
    return null;
  }

  /**
   * Saves a copy of the plan beside the lease. A disk loses the plan, the beacon restarts, and the
   * next spec renames a {@code command}: without the copy, nothing would know how to stop it.
   *
   * @return whether the copy was written
   */
  public boolean savePlan(Plan plan) {
    Path copy = leaseFile.resolveSibling(PLAN_FILE_NAME);
    Path tempFile = leaseFile.resolveSibling(PLAN_FILE_NAME + ".next");
    try {
      Files.deleteIfExists(tempFile);
      Files.createDirectories(leaseFile.getParent());
      Files.createFile(tempFile, OWNER_ONLY);
      Files.writeString(tempFile, Json.write(plan));
      Files.move(tempFile, copy, StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (IOException e) {
      // The former plan may have a longer timeout.
      boolean removed = copy.toFile().delete();
      log.warn(
          "cannot save the plan beside the lease{}: {}",
          removed ? ", and removed the former one" : "",
          e.toString());
      return false;
    }
  }

  /**
   * Returns the copy of the plan. It counts without a lease too: in maintenance, and after a
   * destroy, services run that no lease names. A beacon that forgot them would report nothing, and
   * another node would start them.
   */
  public Optional<Plan> loadSavedPlan() {
    try {
      return Optional.of(
          Json.read(Files.readString(leaseFile.resolveSibling(PLAN_FILE_NAME)), Plan.class));
    } catch (IOException | MalformedMessageException _) {
      return Optional.empty();
    }
  }

  /**
   * Saves the lease, and makes sure that a timer waits for its end. Failures are logged.
   *
   * @param specUnits the full names of the spec's units, which are not killed with their triggers
   */
  public void saveLease(Action.SaveLease action, Set<String> specUnits) {
    SavedLease lease = action.lease();
    if (lease == null) {
      stopTimerAndDeleteLease();
      return;
    }
    List<String> targets = formatKillTargets(action.kills(), specUnits);
    // A timer sleeps until the end that it has read, and would miss an earlier one.
    boolean needsNewTimer =
        timer == null
            || !timer.processes.getFirst().isAlive()
            || lease.endNanos() < savedExpiryNanos;
    savedExpiryNanos = lease.endNanos();
    try {
      writeLeaseFile(lease, targets);
      if (targets.isEmpty()) {
        stopTimer();
      } else if (needsNewTimer) {
        // The file names the new timer only from the next save on. So there is no moment without
        // one.
        Timer started = startTimer();
        stopTimer();
        timer = started;
      }
      lastSaveFailed = false;
    } catch (IOException e) {
      // A timer that reads an old lease would kill a service that the cluster still wants here.
      stopTimerAndDeleteLease();
      if (!lastSaveFailed) {
        log.error(
            "cannot save the lease, so it ends only while this beacon runs: {}", e.toString());
      }
      lastSaveFailed = true;
    }
  }

  /**
   * Kills services at once, and does not wait for that.
   *
   * @param specUnits as for {@link #saveLease}
   */
  public void killServices(Action.KillServices action, Set<String> specUnits) {
    List<String> arguments = new ArrayList<>(List.of("now"));
    arguments.addAll(formatKillTargets(action.services(), specUnits));
    try {
      launchScript(List.of(), arguments);
    } catch (IOException e) {
      log.error("cannot kill the services at the end of the lease: {}", e.toString());
    }
  }

  private void writeLeaseFile(SavedLease lease, List<String> targets) throws IOException {
    // Rounded up, so that a beacon which runs knows of the end before it sees a process die.
    long expiryCentiseconds = toUptime.applyAsLong(lease.endNanos()) / NANOS_PER_CENTISECOND + 2;
    String timerLine =
        (timer == null ? 0 : timer.number)
            + " "
            + expiryCentiseconds
            + " "
            + String.join(" ", targets);
    Path tempFile = leaseFile.resolveSibling("lease.next");
    Files.createDirectories(leaseFile.getParent());
    // Not synced to the disk, because a reboot ends the lease anyway.
    Files.writeString(tempFile, timerLine + "\n" + Json.write(new OfBoot(boot, lease)) + "\n");
    Files.move(tempFile, leaseFile, StandardCopyOption.ATOMIC_MOVE);
  }

  private void stopTimerAndDeleteLease() {
    stopTimer();
    try {
      Files.deleteIfExists(leaseFile);
    } catch (IOException e) {
      if (!lastSaveFailed) {
        log.warn("cannot remove the lease: {}", e.toString());
      }
    }
  }

  private void stopTimer() {
    if (timer != null) {
      timer.processes.forEach(Process::destroy);
      timer = null;
    }
  }

  private List<String> formatKillTargets(List<Service> services, Set<String> specUnits) {
    List<String> targets = new ArrayList<>(services.stream().map(this::formatKillTarget).toList());
    if (services.stream().anyMatch(service -> service.kind() instanceof ServiceType.Systemd)) {
      specUnits.forEach(unit -> targets.add("named:" + unit));
    }
    return targets;
  }

  private String formatKillTarget(Service service) {
    return service.kind() instanceof ServiceType.Systemd systemd
        ? "unit:"
            + ServiceType.Systemd.fullName(systemd.unit())
            + "/"
            + UnitFlags.fileName(systemd.unit())
        : "mark:"
            + state.processMark(service.name()).number()
            + "/"
            + state.pidFile(service.name()).getFileName();
  }

  private Timer startTimer() throws IOException {
    long number = System.nanoTime();
    List<String> arguments = List.of(leaseFile.toString(), Long.toString(number));
    Process inBeaconUnit = launchScript(List.of(), arguments);
    return new Timer(
        number,
        underSystemd
            ? List.of(inBeaconUnit, launchScript(RUN_IN_OWN_SCOPE, arguments))
            : List.of(inBeaconUnit));
  }

  private Process launchScript(List<String> commandPrefix, List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>(commandPrefix);
    // The script is no argument, because systemd-run may expand the variables in one.
    command.addAll(List.of("/bin/sh", "-c", "eval \"$SCRIPT\"", "handoff-kill-timer"));
    command.addAll(arguments);
    ProcessBuilder builder = CleanProcess.groupLeaderBuilder(command);
    builder.environment().put("SCRIPT", SCRIPT);
    builder.environment().put("NO_START", leaseFile.resolveSibling(UnitFlags.NO_START).toString());
    builder.environment().put("CGROUP", ProcessMark.CONTROL_GROUP);
    builder.environment().put("PIDS", state.pidFolder().toString());
    return builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
  }

  private static String readScriptResource() {
    try (InputStream in = KillTimer.class.getResourceAsStream("kill-timer.sh")) {
      return new String(
          Objects.requireNonNull(in, "kill-timer.sh").readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("the beacon's jar cannot be read", e);
    }
  }
}
