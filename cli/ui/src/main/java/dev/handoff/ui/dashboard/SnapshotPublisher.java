package dev.handoff.ui.dashboard;

import dev.handoff.controller.port.Time;
import dev.handoff.ui.client.ClusterClient;
import java.time.Duration;

/**
 * Polls while there are watchers and publishes each snapshot. A slow watcher skips snapshots and
 * never blocks the others.
 */
final class SnapshotPublisher implements AutoCloseable {

  /** Keeps the beat traces across a page reload. */
  private static final Duration LINGER = Duration.ofSeconds(20);

  private final ClusterPoller poller;
  private final Time time;
  private final Thread thread;
  private DashboardSnapshot newest;
  private int watchers;
  private long lastWatched;
  private boolean closed;

  SnapshotPublisher(ClusterClient client, Time time) {
    this.poller = new ClusterPoller(client, time);
    this.time = time;
    this.newest = DashboardSnapshot.none(time.now());
    this.lastWatched = time.nanos() - LINGER.toNanos();
    this.thread = Thread.ofVirtual().name("dashboard-poller").start(this::run);
  }

  /** Registers a watcher until {@link #leave}. */
  synchronized void join() {
    watchers++;
    notifyAll();
  }

  synchronized void leave() {
    watchers--;
    lastWatched = time.nanos();
  }

  /**
   * Waits for a snapshot after the given number.
   *
   * @return the newest, which may be old after a timeout or close
   */
  synchronized DashboardSnapshot after(long number, Duration timeout) throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    while (newest.number() <= number && !closed) {
      long left = (end - System.nanoTime()) / 1_000_000;
      if (left <= 0) {
        break;
      }
      wait(left);
    }
    return newest;
  }

  synchronized boolean isClosed() {
    return closed;
  }

  private void run() {
    try {
      while (awaitWatcher()) {
        DashboardSnapshot snapshot = poller.poll();
        synchronized (this) {
          newest = snapshot;
          notifyAll();
        }
        pause(snapshot.pollInterval());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The publisher was closed.
    }
  }

  /** Returns false once closed. */
  private synchronized boolean awaitWatcher() throws InterruptedException {
    while (watchers == 0 && time.nanos() - lastWatched >= LINGER.toNanos() && !closed) {
      wait();
    }
    return !closed;
  }

  private synchronized void pause(Duration interval) throws InterruptedException {
    long end = System.nanoTime() + interval.toNanos();
    long left = interval.toMillis();
    while (left > 0 && !closed) {
      wait(left);
      left = (end - System.nanoTime()) / 1_000_000;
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
