package dev.handoff.beacon.host.exec;

import dev.handoff.beacon.threads.Background;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A unit of work that can be killed. */
public final class Task {

  private final long number;
  private final List<Runnable> killHandlers = new ArrayList<>();
  private boolean killed;
  private Consumer<SupervisedPid> launchListener = _ -> {};

  /**
   * Creates a task that has not been killed.
   *
   * @param number the task's id in the beacon's loop, or zero for a subtask
   */
  public Task(long number) {
    this.number = number;
  }

  /**
   * Runs a subtask and kills it after the timeout.
   *
   * @throws InterruptedException if the thread is interrupted during the work
   */
  public static <T extends @Nullable Object> T runWithTimeout(Duration timeout, Work<T> work)
      throws InterruptedException {
    Task task = new Task(0);
    Runnable cancelTimer = runAfterDelay(timeout, task::kill);
    try {
      return work.run(task);
    } finally {
      cancelTimer.run();
    }
  }

  /** A blocking operation that returns a result. It must return soon after its task is killed. */
  public interface Work<T extends @Nullable Object> {
    /**
     * Does the work.
     *
     * @throws InterruptedException if the thread is interrupted during the work
     */
    T run(Task task) throws InterruptedException;
  }

  /** A blocking operation that returns no result. */
  public interface Step {
    /**
     * Runs the step.
     *
     * @throws InterruptedException if the thread is interrupted during the step
     */
    void run() throws InterruptedException;
  }

  /**
   * Runs a step in the background after a delay.
   *
   * @return an action that cancels the step, unless the step has already started
   */
  public static Runnable runAfterDelay(Duration delay, Step step) {
    CountDownLatch cancelled = new CountDownLatch(1);
    runInBackground(() -> {
      if (!cancelled.await(delay.toNanos(), TimeUnit.NANOSECONDS)) {
        step.run();
      }
    });
    return cancelled::countDown;
  }

  /** Runs a step in the background. */
  public static void runInBackground(Step step) {
    Background.run(() -> {
      try {
        step.run();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
  }

  public long number() {
    return number;
  }

  /**
   * Marks the task as killed and runs its kill handlers. A handler that is registered later runs
   * immediately.
   */
  public void kill() {
    List<Runnable> handlers;
    synchronized (this) {
      if (killed) {
        return;
      }
      killed = true;
      handlers = List.copyOf(killHandlers);
    }
    handlers.forEach(Runnable::run);
  }

  public synchronized boolean isKilled() {
    return killed;
  }

  /**
   * Sets the listener that receives the pid when this task launches a command that may outlive the
   * beacon, such as a start command. Call this before the task's work starts.
   */
  public void onLaunch(Consumer<SupervisedPid> listener) {
    launchListener = listener;
  }

  void notifyLaunched(SupervisedPid pid) {
    launchListener.accept(pid);
  }

  /** Registers a kill handler. Runs it immediately if the task is already killed. */
  public void onKill(Runnable handler) {
    synchronized (this) {
      killHandlers.add(handler);
      if (!killed) {
        return;
      }
    }
    handler.run();
  }
}
