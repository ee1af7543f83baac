package dev.handoff.beacon.host.driver;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Service;

/**
 * The driver for services that are started and stopped outside Handoff. Starting and stopping do
 * nothing, and only the service's monitors report its state.
 */
public final class ExternalDriver implements ServiceDriver {

  @Override
  public InspectionResult inspect(Service service, Task task) {
    return InspectionResult.IsStopped.withoutFindings();
  }

  @Override
  public TaskResult start(Service service, Task task) {
    return TaskResult.OK;
  }

  @Override
  public TaskResult stop(Service service, Task task) {
    return TaskResult.OK;
  }

  @Override
  public TaskResult check(Service service, Task task) {
    return new TaskResult.Unknown("an external service has no check of its own");
  }
}
