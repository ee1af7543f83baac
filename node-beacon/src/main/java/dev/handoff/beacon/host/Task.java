package dev.handoff.beacon.host;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One piece of work that somebody else may want to end by force. */
final class Task {

  private final long number;
  private final List<Runnable> means = new ArrayList<>();
  private boolean killed;

  /**
   * @param number that the loop knows it by; zero for a part of another task
   */
  Task(long number) {
    this.number = number;
  }

  /** A part of another task that is killed if it still runs after this time. */
  static <T> T within(Duration limit, Work<T> work) throws InterruptedException {
    Task task = new Task(0);
    Thread timer = after(limit, task::kill);
    try {
      return work.run(task);
    } finally {
      timer.interrupt();
    }
  }

  /** Work that ends soon after its task is killed. */
  interface Work<T> {
    T run(Task task) throws InterruptedException;
  }

  /** Work without a result. */
  interface Step {
    void run() throws InterruptedException;
  }

  /** Runs a step in the background after a delay, unless the returned thread is interrupted. */
  static Thread after(Duration delay, Step step) {
    return Thread.startVirtualThread(() -> {
      try {
        Thread.sleep(delay);
        step.run();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
  }

  long number() {
    return number;
  }

  /** Ends the work by all means that it has named, now or later. */
  void kill() {
    List<Runnable> now;
    synchronized (this) {
      if (killed) {
        return;
      }
      killed = true;
      now = List.copyOf(means);
    }
    now.forEach(Runnable::run);
  }

  synchronized boolean isKilled() {
    return killed;
  }

  /** Names a means to end the work; used at once if that has been asked for already. */
  void onKill(Runnable how) {
    synchronized (this) {
      means.add(how);
      if (!killed) {
        return;
      }
    }
    how.run();
  }
}
