package dev.handoff.beacon.host;

import dev.handoff.beacon.loop.InspectionResult;
import dev.handoff.beacon.loop.TaskResult;
import dev.handoff.events.spec.Service;

/** Services that are started and stopped externally. Only their monitors report their state. */
final class ExternalDriver implements ServiceDriver {

  @Override
  public InspectionResult inspect(Service service, Task task) {
    return new InspectionResult.IsStopped();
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
