package dev.handoff.beacon.host.driver;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Service;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Inspects, starts and stops services of one kind. Every call blocks, and returns soon after its
 * task is killed.
 */
public interface ServiceDriver {

  /**
   * Finds out whether the service runs, without changing anything.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  InspectionResult inspect(Service service, Task task) throws InterruptedException;

  /**
   * Checks whether a stopped service was started externally.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  default InspectionResult recheck(Service service, Task task) throws InterruptedException {
    return inspect(service, task);
  }

  /**
   * Examines the service's setup, without starting or stopping anything.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  default List<Advice> checkSetup(Service service, Task task) throws InterruptedException {
    return List.of();
  }

  /**
   * Returns what is certainly not installed for a start. What a group may mount does not count.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  default Optional<String> findInstallationProblem(Service service, Task task)
      throws InterruptedException {
    return Optional.empty();
  }

  /**
   * Starts the service. Its monitors decide whether it is healthy.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  TaskResult start(Service service, Task task) throws InterruptedException;

  /**
   * Stops the service; {@link TaskResult.Ok} means that nothing of it is left. Killing the task
   * kills the service.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  TaskResult stop(Service service, Task task) throws InterruptedException;

  /**
   * Runs the built-in check of this kind.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  TaskResult check(Service service, Task task) throws InterruptedException;

  /** Returns why this machine does not allow the service to start, or null. */
  default @Nullable String refusalReason(Service service) {
    return null;
  }

  /**
   * Returns the part of a {@link #refusalReason} that does not depend on what is installed: why the
   * allow list forbids the start; null: it does not.
   */
  default @Nullable String allowListViolation(Service service) {
    return null;
  }
}
