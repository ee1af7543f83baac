package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.exec.ProcessStat;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.beacon.linux.ProcessExit;
import dev.handoff.beacon.threads.Background;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects immediately when a unit goes down. Waits for the main process, and queries systemd only
 * after it exits. Transitions are not reported, because a restart may be in progress. The unit's
 * monitors detect a lasting failure.
 *
 * <p>D-Bus signals are not used, because they would need another connection and parser, or a helper
 * process.
 */
final class UnitWatch implements Runnable {

  static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /**
   * The maximum duration of one blocking wait for the main process to exit. It limits how long a
   * stopped watch keeps its thread.
   */
  private static final Duration MAX_EXIT_WAIT = Duration.ofSeconds(5);

  private static final Duration INITIAL_BACKOFF = Duration.ofMillis(20);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(2);

  private final Supplier<@Nullable UnitProperties> queryUnit;
  private final Runnable onUnitDown;
  private final Runnable onUnitRestarted;
  private final AtomicBoolean hasReported = new AtomicBoolean();
  private volatile boolean stopped;

  /** When the unit last became active, or zero if the watch has not seen it active yet. */
  private volatile long activeSinceNanos;

  /**
   * Creates a watch without starting it.
   *
   * @param queryUnit returns the unit's current properties, or null if the watch should ask again
   *     later
   * @param onUnitDown called once if the unit goes down
   * @param onUnitRestarted called each time the unit has become active again
   */
  UnitWatch(
      Supplier<@Nullable UnitProperties> queryUnit, Runnable onUnitDown, Runnable onUnitRestarted) {
    this.queryUnit = queryUnit;
    this.onUnitDown = onUnitDown;
    this.onUnitRestarted = onUnitRestarted;
  }

  /**
   * Restarts the watch if it has already reported the unit as down. Call this when the unit is
   * found active again, for example because an operator has started it.
   */
  void resume() {
    if (hasReported.getAndSet(false)) {
      Background.run(this);
    }
  }

  /** Stops watching. */
  void stop() {
    stopped = true;
  }

  @Override
  public void run() {
    try {
      watchUntilUnitIsDown();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void watchUntilUnitIsDown() throws InterruptedException {
    Duration pause = INITIAL_BACKOFF;
    while (!stopped) {
      UnitProperties state = queryUnit.get();
      if (state != null && state.isDown()) {
        if (!stopped) {
          hasReported.set(true);
          onUnitDown.run();
        }
        return;
      }
      if (state != null && state.isActive()) {
        reportIfRestarted(state);
      }
      if (state != null && state.isActive() && state.mainPid() == 0) {
        if (!state.hasProcesses()) {
          return; // Stop watching, because the unit has no process to wait for.
        }
        // Poll until all of the unit's processes have exited, because a forking unit without a PID
        // file has no main process and stays active until its last process exits.
        while (!stopped && state.hasProcesses()) {
          Thread.sleep(MAX_BACKOFF);
        }
      }
      if (state != null && state.mainPid() != 0 && awaitExit(SupervisedPid.of(state.mainPid()))) {
        pause = INITIAL_BACKOFF;
      }
      Thread.sleep(pause);
      pause = nextBackoff(pause);
    }
  }

  private void reportIfRestarted(UnitProperties activeUnit) {
    if (activeSinceNanos != 0 && activeSinceNanos != activeUnit.activeSinceNanos()) {
      onUnitRestarted.run();
    }
    activeSinceNanos = activeUnit.activeSinceNanos();
  }

  /**
   * Waits until the process exits or the watch is stopped. Returns whether the process was alive
   * when the wait started.
   */
  private boolean awaitExit(SupervisedPid process) throws InterruptedException {
    boolean wasAlive = false;
    while (!stopped && process.startedTicks() != 0 && isAlive(process)) {
      wasAlive = true;
      if (!ProcessExit.await(process.pid(), MAX_EXIT_WAIT)) {
        Thread.sleep(POLL_INTERVAL);
      }
    }
    return wasAlive;
  }

  private static boolean isAlive(SupervisedPid process) {
    return ProcessStat.read(process.pid())
        .filter(stat -> stat.startedTicks() == process.startedTicks() && !stat.isDead())
        .isPresent();
  }

  private static Duration nextBackoff(Duration currentBackoff) {
    Duration doubled = currentBackoff.multipliedBy(2);
    return doubled.compareTo(MAX_BACKOFF) > 0 ? MAX_BACKOFF : doubled;
  }
}
