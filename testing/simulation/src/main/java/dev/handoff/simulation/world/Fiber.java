package dev.handoff.simulation.world;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Blocking code that can be suspended in virtual time. Each fiber has a thread, but only one thread
 * of a simulation runs at a time: the event queue's, or one fiber's. The queue alone decides which
 * runs next, so threads add no nondeterminism.
 */
public final class Fiber {

  /** Thrown by {@link #sleep} when the simulation ends before the fiber does. */
  public static final class SimulationEnded extends Error {
    private static final long serialVersionUID = 1L;

    SimulationEnded() {
      super("the simulation has ended", null, false, false);
    }
  }

  private final EventQueue queue;
  private final Thread thread;
  private Thread driver = Thread.currentThread();
  private volatile boolean running;
  private volatile boolean finished;
  private boolean ended;
  private volatile @Nullable Throwable failure;

  /**
   * Prepares a fiber.
   *
   * @param body the code to run; an exception from it ends the simulation
   */
  public Fiber(EventQueue queue, Consumer<Fiber> body) {
    this.queue = queue;
    this.thread =
        Thread.ofVirtual()
            .unstarted(() -> {
              try {
                body.accept(this);
              } catch (SimulationEnded e) {
                // Expected at the end of the simulation.
              } catch (RuntimeException | Error e) {
                failure = e;
              } finally {
                finished = true;
                running = false;
                LockSupport.unpark(driver);
              }
            });
  }

  /** Runs the fiber until it sleeps for the first time or ends. */
  public void start() {
    running = true;
    driver = Thread.currentThread();
    thread.start();
    awaitSuspension();
  }

  /**
   * Lets virtual time pass; called by the fiber itself.
   *
   * @throws SimulationEnded if the simulation is over, so that the fiber's stack unwinds
   */
  public void sleep(long nanos) {
    if (ended) {
      throw new SimulationEnded();
    }
    if (queue.leap(nanos)) {
      return;
    }
    queue.after(nanos, this::resume);
    suspend();
    if (ended) {
      throw new SimulationEnded();
    }
  }

  /**
   * Runs each body in a fiber of its own, and waits for all of them; called by the fiber itself.
   *
   * @throws SimulationEnded if the simulation is over before they are
   */
  public void forkAndJoin(List<Consumer<Fiber>> bodies) {
    List<Fiber> started = new ArrayList<>();
    Set<Fiber> unfinished = new HashSet<>();
    for (Consumer<Fiber> body : bodies) {
      Fiber child =
          new Fiber(
              queue,
              self -> {
                started.add(self);
                body.accept(self);
                unfinished.remove(self);
                if (unfinished.isEmpty()) {
                  queue.after(0, this::resume);
                }
              });
      unfinished.add(child);
      queue.after(0, child::start);
    }
    suspend();
    if (ended) {
      started.forEach(Fiber::end);
      throw new SimulationEnded();
    }
  }

  public boolean isFinished() {
    return finished;
  }

  /** Ends a sleeping fiber, because its simulation has ended. */
  public void end() {
    if (!finished) {
      ended = true;
      resume();
    }
  }

  private void resume() {
    driver = Thread.currentThread();
    running = true;
    LockSupport.unpark(thread);
    awaitSuspension();
  }

  private void suspend() {
    running = false;
    LockSupport.unpark(driver);
    while (!running) {
      LockSupport.park(this);
    }
  }

  private void awaitSuspension() {
    while (running) {
      LockSupport.park(this);
    }
    Throwable thrown = failure;
    if (thrown != null) {
      failure = null;
      throw new IllegalStateException("the simulation itself failed: " + thrown, thrown);
    }
  }
}
