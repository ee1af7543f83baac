package dev.handoff.ui.dashboard;

import dev.handoff.controller.port.Time;
import dev.handoff.ui.client.ClusterClient;
import java.time.Duration;

/**
 * Polls a cluster while any browser is watching, and publishes each snapshot to the watchers. A
 * slow watcher skips snapshots and never blocks the others.
 */
final class SnapshotPublisher implements AutoCloseable {

  /**
   * How long polling continues after the last watcher has left, so that the heartbeat traces
   * survive a page reload.
   */
  private static final Duration LINGER = Duration.ofSeconds(20);

  private final ClusterPoller poller;
  private final Time time;
  private final Thread thread;
  private DashboardSnapshot newest;
  private int watchers;
  private long lastWatchedNanos;
  private boolean closed;

  SnapshotPublisher(ClusterClient client, Time time) {
    this.poller = new ClusterPoller(client, time);
    this.time = time;
    this.newest = DashboardSnapshot.initial(time.now());
    this.lastWatchedNanos = time.nanos() - LINGER.toNanos();
    this.thread = Thread.ofVirtual().name("dashboard-poller").start(this::runPollLoop);
  }

  /**
   * Registers a watcher, which keeps the polling active until it calls {@link #removeWatcher}.
   *
   * @return the number of the last poll that the watcher must skip. After a pause in the polling,
   *     or while a poll hangs, the newest snapshot is too old to be shown as live
   */
  synchronized long addWatcher() {
    watchers++;
    notifyAll();
    boolean isOutdated =
        time.now().isAfter(newest.at().plus(newest.pollInterval().multipliedBy(2)));
    return isOutdated ? newest.number() : 0;
  }

  synchronized void removeWatcher() {
    watchers--;
    lastWatchedNanos = time.nanos();
  }

  /**
   * Waits for a snapshot whose poll number is greater than the given number.
   *
   * @return the newest snapshot, which may not be new if the wait timed out or the publisher was
   *     closed
   */
  synchronized DashboardSnapshot awaitSnapshotAfter(long pollNumber, Duration timeout)
      throws InterruptedException {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    while (newest.number() <= pollNumber && !closed) {
      long remainingMillis = (deadlineNanos - System.nanoTime()) / 1_000_000;
      if (remainingMillis <= 0) {
        break;
      }
      wait(remainingMillis);
    }
    return newest;
  }

  synchronized boolean isClosed() {
    return closed;
  }

  private void runPollLoop() {
    try {
      while (awaitWatcher()) {
        DashboardSnapshot snapshot = poller.poll();
        synchronized (this) {
          newest = snapshot;
          notifyAll();
        }
        sleepUnlessClosed(snapshot.pollInterval());
      }
    } catch (InterruptedException e) {
      // Stop polling, because an interrupt means that the publisher was closed.
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Blocks until there is a current or recent watcher and returns true, or returns false if the
   * publisher is closed.
   */
  private synchronized boolean awaitWatcher() throws InterruptedException {
    while (watchers == 0 && time.nanos() - lastWatchedNanos >= LINGER.toNanos() && !closed) {
      wait();
    }
    return !closed;
  }

  private synchronized void sleepUnlessClosed(Duration interval) throws InterruptedException {
    long deadlineNanos = System.nanoTime() + interval.toNanos();
    long remainingMillis = interval.toMillis();
    while (remainingMillis > 0 && !closed) {
      wait(remainingMillis);
      remainingMillis = (deadlineNanos - System.nanoTime()) / 1_000_000;
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    thread.interrupt();
  }
}
