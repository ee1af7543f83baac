package dev.handoff.beacon.threads;

import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * Runs each piece of blocking work on its own daemon thread. Idle threads are reused, and end after
 * a minute. Thread-safe.
 *
 * <p>These are platform threads. The beacon has few tasks at a time, and a virtual thread needs
 * about twice as many wake-ups for each of them.
 */
public final class Background {

  private static final Background SHARED =
      new Background(
          Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("task-", 1).factory()));

  private final Executor threads;
  private final Queue<Runnable> queuedWork = new ConcurrentLinkedQueue<>();

  Background(Executor threads) {
    this.threads = threads;
  }

  /**
   * Starts the work on a background thread, and returns immediately. If no new thread can be
   * created, the work waits until an existing thread is free.
   */
  public static void run(Runnable work) {
    SHARED.start(work);
  }

  /**
   * Starts the work on a background thread as {@link #run} does, and returns a future for its
   * result.
   */
  public static <T> Future<T> submit(Callable<T> work) {
    FutureTask<T> future = new FutureTask<>(work);
    run(future);
    return future;
  }

  void start(Runnable work) {
    queuedWork.add(work);
    try {
      threads.execute(this::runQueuedWork);
    } catch (OutOfMemoryError _) {
      // This error means that the JVM cannot create a thread. Ignore it, because heartbeats must
      // continue. The work stays queued until an existing thread is free.
    }
  }

  private void runQueuedWork() {
    for (Runnable work = queuedWork.poll(); work != null; work = queuedWork.poll()) {
      work.run();
    }
  }
}
