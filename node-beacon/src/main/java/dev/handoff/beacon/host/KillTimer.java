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
 * Saves the node's lease in a file, and runs a small timer process that kills the exclusive
 * services when the lease expires. The timer outlives the beacon, and shares only the file with it.
 * The services are therefore killed on time even if the beacon hangs, is swapped out, or cannot
 * start.
 *
 * <p>The timer reads the file's first line, which holds the sequence number of the newest timer,
 * the lease's expiry time in hundredths of a second of {@code /proc/uptime}, and the services to
 * kill. A restarted beacon reads the lease from the second line.
 *
 * <p>Under systemd, each timer consists of two identical processes. One runs in its own scope,
 * because {@code systemctl kill} and {@code freeze} affect every process of the beacon's unit. The
 * second stays in the beacon's unit, because systemd may not answer the request for a scope.
 *
 * <p>A timer exits without killing anything if the file is gone or names a newer timer. This class
 * is not thread-safe.
 */
public final class KillTimer {

  /**
   * The text of {@code kill-timer.sh}. It is read only once, because a package upgrade replaces the
   * jar while the beacon runs.
   */
  private static final String SCRIPT = readScriptResource();

  private static final List<String> RUN_IN_OWN_SCOPE =
      List.of("systemd-run", "--scope", "--quiet", "--description=Handoff kill timer");

  private static final String PLAN_FILE_NAME = "lease-plan.json";

  /**
   * The file permissions of the saved plan. Only the owner may read the file, because a service's
   * environment variables may contain secrets.
   */
  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private static final long NANOS_PER_CENTISECOND = Duration.ofMillis(10).toNanos();

  /**
   * The lease and the id of the boot in which it was saved. Stored as JSON in the second line of
   * the lease file.
   */
  private record OfBoot(String boot, SavedLease lease) {}

  /**
   * A running kill timer.
   *
   * @param number the timer's sequence number, which is higher for a timer that started later
   * @param processes the timer's processes, of which the first runs in the beacon's own unit
   */
  private record Timer(long number, List<Process> processes) {}

  private final Path leaseFile;
  private final String boot;
  private final StateDirectory state;
  private final LongUnaryOperator toUptime;
  private final Logger log;
  private final boolean underSystemd;

  private @Nullable Timer timer;

  /** The expiry time of the most recently saved lease, in nanoseconds on the loop's clock. */
  private long savedExpiryNanos;

  private boolean lastSaveFailed;

  /**
   * Creates the kill timer without starting a process.
   *
   * @param environment the environment variables of this process
   * @param toUptime converts the loop's time to the kernel's uptime, both in nanoseconds
   */
  public KillTimer(
      StateDirectory state,
      String boot,
      Map<String, String> environment,
      LongUnaryOperator toUptime,
      Logger log) {
    this.underSystemd = ClusterUnits.isStartedBySystemd(Path.of("/run"), environment);
    this.leaseFile = state.runtimeDirectory().resolve("lease");
    this.boot = boot;
    this.state = state;
    this.toUptime = toUptime;
    this.log = log;
  }

  /**
   * Returns the lease that a previous beacon saved during this boot, or null if there is none.
   * Deletes a lease file that is unreadable or from another boot.
   */
  public @Nullable SavedLease loadSavedLease() {
    try {
      List<String> lines = Files.readAllLines(leaseFile);
      OfBoot saved = Json.read(lines.isEmpty() ? "" : lines.getLast(), OfBoot.class);
      if (saved.boot().equals(boot)) {
        return saved.lease();
      }
    } catch (IOException | MalformedMessageException _) {
      // Treat a missing or corrupt file as having no lease, as at the first start after a boot.
    }
    stopTimerAndDeleteLease();
    return null;
  }

  /**
   * Saves a copy of the plan next to the lease file, in case the plan in the state directory is
   * lost.
   *
   * <p>For example, if the beacon restarted without any saved plan and the next spec renamed a
   * running {@code command} service, the beacon would not know how to stop that service.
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
      // Delete the outdated copy, because it may have a longer timeout than the plan that we failed
      // to save. A restarted beacon would then hold its lease for too long.
      boolean removed = copy.toFile().delete();
      log.warn(
          "cannot save the plan beside the lease{}: {}",
          removed ? ", and removed the former one" : "",
          e.toString());
      return false;
    }
  }

  /**
   * Returns the plan that was saved next to the lease file, or empty if it is missing or
   * unreadable.
   *
   * <p>The plan is returned even if there is no lease, because services run without a lease during
   * maintenance and after {@code handoff destroy}. A beacon that forgot those services would not
   * report them, and another node would start them too.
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
   * Saves the lease, and makes sure that a timer is waiting for the lease to expire if there are
   * services to kill. Failures are logged.
   *
   * @param specUnits the full names of the spec's systemd units, which are not killed together with
   *     a timer, socket or path unit that triggers them
   */
  public void saveLease(Action.SaveLease action, Set<String> specUnits) {
    SavedLease lease = action.lease();
    if (lease == null) {
      stopTimerAndDeleteLease();
      return;
    }
    List<String> targets = formatKillTargets(action.kills(), specUnits);
    // A new timer is also needed if the lease now expires earlier, because a running timer sleeps
    // until the expiry time that it last read.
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
        // Start the new timer before stopping the old timer, so that a timer always guards the
        // lease. The lease file gets the new timer's number only at the next save, because that
        // number makes older timers exit.
        Timer started = startTimer();
        stopTimer();
        timer = started;
      }
      lastSaveFailed = false;
    } catch (IOException e) {
      // Stop the timer and delete the lease file, because the file may be outdated. Otherwise the
      // timer would kill healthy services at the old expiry time.
      stopTimerAndDeleteLease();
      if (!lastSaveFailed) {
        log.error(
            "cannot save the lease, so it ends only while this beacon runs: {}", e.toString());
      }
      lastSaveFailed = true;
    }
  }

  /**
   * Launches a process that kills the services immediately, and returns without waiting for it.
   *
   * @param specUnits the full names of the spec's systemd units, which are not killed together with
   *     a timer, socket or path unit that triggers them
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
    // Round the expiry time up, so that the timer fires slightly late. A running beacon then knows
    // that the lease has expired before the timer kills any process.
    long expiryCentiseconds = toUptime.applyAsLong(lease.endNanos()) / NANOS_PER_CENTISECOND + 2;
    String timerLine =
        (timer == null ? 0 : timer.number)
            + " "
            + expiryCentiseconds
            + " "
            + String.join(" ", targets);
    Path tempFile = leaseFile.resolveSibling("lease.next");
    Files.createDirectories(leaseFile.getParent());
    // Do not sync the file to disk, because a reboot ends the lease anyway.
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
      specUnits.forEach(unit -> targets.add("named:" + state.unitAliases().resolve(unit)));
    }
    return targets;
  }

  private String formatKillTarget(Service service) {
    if (service.kind() instanceof ServiceType.Systemd systemd) {
      String unit = state.unitAliases().resolve(systemd.unit());
      return "unit:" + ServiceType.Systemd.fullName(unit) + "/" + UnitFlags.fileName(unit);
    }
    return "mark:"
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
    // Pass the script in an environment variable, because systemd-run might expand the script's
    // shell variables if the script were an argument.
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
