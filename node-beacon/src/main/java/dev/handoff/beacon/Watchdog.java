package dev.handoff.beacon;

import dev.handoff.beacon.linux.NotifySocket;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Notifies systemd that the beacon is ready, then sends keep-alives while the loop runs. If the
 * loop hangs, systemd restarts the beacon ({@code WatchdogSec=} of the unit).
 *
 * <p>Keep-alives are sent on the loop's thread, so a hung loop sends none. Ready means that the
 * loop runs, not that a heartbeat was acknowledged: systemd must not give up on the beacon while
 * the store is unreachable, when the node needs it most.
 *
 * <p>Does nothing without systemd.
 */
final class Watchdog {

  /** Sends messages to systemd. */
  interface SystemdNotifier {
    void send(String message) throws IOException;
  }

  /** The number of keep-alives that are sent within one watchdog timeout. */
  private static final int PINGS_PER_TIMEOUT = 3;

  private final @Nullable SystemdNotifier systemd;
  private final long intervalNanos;
  private final Logger log;
  private long nextPingNanos = Long.MAX_VALUE;
  private boolean isReady;
  private boolean lastSendFailed;

  /**
   * Creates a watchdog that sends keep-alives to systemd.
   *
   * @param systemd sends the messages, or null if the beacon does not run under systemd
   * @param timeout the watchdog timeout; zero disables keep-alives
   */
  Watchdog(@Nullable SystemdNotifier systemd, Duration timeout, Logger log) {
    this.systemd = systemd;
    this.intervalNanos = timeout.toNanos() / PINGS_PER_TIMEOUT;
    this.log = log;
  }

  /**
   * Creates a watchdog from the environment variables {@code NOTIFY_SOCKET}, {@code WATCHDOG_USEC}
   * and {@code WATCHDOG_PID} (see sd_watchdog_enabled(3)).
   */
  static Watchdog fromEnvironment(Map<String, String> environment, long pid, Logger log) {
    String socket = environment.get("NOTIFY_SOCKET");
    if (socket == null) {
      return new Watchdog(null, Duration.ZERO, log);
    }
    Duration timeout = Duration.ZERO;
    String watchedPid = environment.getOrDefault("WATCHDOG_PID", Long.toString(pid));
    String micros = environment.getOrDefault("WATCHDOG_USEC", "0");
    try {
      if (Long.parseLong(watchedPid) == pid) {
        timeout = Duration.ofNanos(Math.multiplyExact(Long.parseLong(micros), 1_000L));
      }
    } catch (NumberFormatException | ArithmeticException e) {
      log.warn("no watchdog: WATCHDOG_USEC=%s WATCHDOG_PID=%s".formatted(micros, watchedPid));
    }
    return new Watchdog(new NotifySocket(socket)::send, timeout, log);
  }

  /**
   * Sends a keep-alive if one is due. The loop calls this in every iteration, and the first call
   * also notifies systemd that the beacon is ready.
   */
  void tick(long nowNanos) {
    if (!isReady) {
      isReady = true;
      notifySystemd("READY=1");
      nextPingNanos = systemd != null && intervalNanos > 0 ? nowNanos : nextPingNanos;
    }
    // Send the keep-alive up to a tenth of the interval early, so that a busy loop needs no extra
    // wake-up for it.
    if (nowNanos >= nextPingNanos - intervalNanos / 10) {
      nextPingNanos = nowNanos + intervalNanos;
      notifySystemd("WATCHDOG=1");
    }
  }

  /** Returns when the next keep-alive is due, in nanoseconds on the loop's clock. */
  long nextWakeNanos() {
    return nextPingNanos;
  }

  /**
   * Notifies systemd that the beacon is shutting down. The loop keeps running until the shutdown is
   * complete.
   */
  void notifyStopping() {
    notifySystemd("STOPPING=1");
  }

  /**
   * Sends a message to systemd. Only the first of consecutive failures is logged, and the next
   * keep-alive tries again.
   */
  private void notifySystemd(String message) {
    if (systemd == null) {
      return;
    }
    try {
      systemd.send(message);
      lastSendFailed = false;
    } catch (IOException e) {
      if (!lastSendFailed) {
        log.warn("cannot send %s to systemd: %s".formatted(message, e.getMessage()));
      }
      lastSendFailed = true;
    }
  }
}
