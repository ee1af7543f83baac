package dev.handoff.beacon.host.driver;

import static java.util.Comparator.comparing;

import dev.handoff.beacon.host.exec.Refusal;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Service;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Inspects, starts and stops services of one kind. Every call blocks, and returns soon after its
 * task is killed.
 */
public interface ServiceDriver {

  /**
   * Finds out whether the service runs, without starting or stopping it. A driver may also start
   * watching a running service, or clean up after a service that has exited.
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
   * Returns the problems in the service's local setup, without starting or stopping anything.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  default List<Advice> checkSetup(Service service, Task task) throws InterruptedException {
    return List.of();
  }

  /**
   * Returns an installation problem that would certainly prevent a start, such as a missing systemd
   * unit, or empty if none is known. Ignores missing files that may be on a file system that the
   * group mounts.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  default Optional<String> findInstallationProblem(Service service, Task task)
      throws InterruptedException {
    return Optional.empty();
  }

  /**
   * Returns the file system that the service mounts, or empty if it is not known to mount one.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  default Optional<Fstab.Mount> findMount(Service service, Task task) throws InterruptedException {
    return Optional.empty();
  }

  /**
   * Starts the service. Its monitors decide whether it is healthy.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  TaskResult start(Service service, Task task) throws InterruptedException;

  /**
   * Stops the service, and returns {@link TaskResult.Ok} only if the service has stopped
   * completely. Killing the task kills the service.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  TaskResult stop(Service service, Task task) throws InterruptedException;

  /**
   * Runs the health check that is built into this service type, such as checking that a systemd
   * unit is active.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  TaskResult check(Service service, Task task) throws InterruptedException;

  /**
   * Returns why this machine refuses to start the service, or empty if the service may start. Both
   * a start and the backup check ask this. The result is a {@link Refusal.MissingProgram} only if
   * nothing else is known to prevent the start.
   */
  default Optional<Refusal> findRefusal(Service service) {
    return findRefusedSetting(service)
        .<Refusal>map(Refusal.Forbidden::new)
        .or(() ->
            findProgramRefusals(service).min(comparing(Refusal.MissingProgram.class::isInstance)));
  }

  /**
   * Returns why this machine refuses the service's definition even if its programs are installed:
   * the allow list forbids it, or a secret file cannot be used. The allow list is asked first, so
   * that a spec learns nothing about a file that it may not use.
   */
  default Optional<String> findRefusedSetting(Service service) {
    return Optional.ofNullable(allowListViolation(service))
        .or(() -> findSecretFileProblem(service));
  }

  /** Returns why one of the service's secret files cannot be used, or empty if all can. */
  default Optional<String> findSecretFileProblem(Service service) {
    return Optional.empty();
  }

  /** Returns the refusal of each program of the service that is missing or unsafe. */
  default Stream<Refusal> findProgramRefusals(Service service) {
    return Stream.empty();
  }

  /**
   * Returns why the allow list forbids starting the service, or null if the allow list permits it.
   * Unlike {@link #findRefusal}, this does not require the service's programs to be installed.
   */
  default @Nullable String allowListViolation(Service service) {
    return null;
  }
}
