package dev.handoff.beacon.host;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A unit of work that can be killed. */
final class Task {

  private final long number;
  private final List<Runnable> killHandlers = new ArrayList<>();
  private boolean killed;

  /**
   * @param number the task's id in the loop; zero for a subtask
   */
  Task(long number) {
    this.number = number;
  }

  /** Runs a subtask and kills it after the timeout. */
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

  /** Runs all kill handlers, including those registered later. */
  void kill() {
    List<Runnable> now;
    synchronized (this) {
      if (killed) {
        return;
      }
      killed = true;
      now = List.copyOf(killHandlers);
    }
    now.forEach(Runnable::run);
  }

  synchronized boolean isKilled() {
    return killed;
  }

  /** Registers a kill handler. Runs it immediately if the task is already killed. */
  void onKill(Runnable handler) {
    synchronized (this) {
      killHandlers.add(handler);
      if (!killed) {
        return;
      }
    }
    handler.run();
  }
}
