package dev.handoff.beacon.host.ocf;

import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.host.driver.Advice;
import dev.handoff.beacon.host.driver.ServiceDriver;
import dev.handoff.beacon.host.exec.CommandRun;
import dev.handoff.beacon.host.exec.CommandRun.Result;
import dev.handoff.beacon.host.exec.Programs;
import dev.handoff.beacon.host.exec.Reason;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Manages services with unmodified resource agents, such as those of {@code resource-agents}. Runs
 * only agents that the local {@code beacon.yaml} allows.
 */
public final class OcfDriver implements ServiceDriver {

  private final StateDirectory state;
  private final Allowed allowed;

  /** Services whose last start found nothing installed, so that there is nothing to stop. */
  private final Set<String> notInstalled = ConcurrentHashMap.newKeySet();

  public OcfDriver(StateDirectory state, Allowed allowed) {
    this.state = state;
    this.allowed = allowed;
  }

  /**
   * Probes like Pacemaker. A failed service may still be running and need a stop, so it counts as
   * running.
   */
  @Override
  public InspectionResult inspect(Service service, Task task) throws InterruptedException {
    Answer answer = probe(service, task);
    return switch (answer.exit()) {
      case null -> new InspectionResult.Unclear(answer.message());
      case NOT_RUNNING, NOT_INSTALLED -> InspectionResult.IsStopped.withoutFindings();
      case OcfExit exit when exit.isInconclusive() ->
          new InspectionResult.Unclear(answer.message());
      case OcfExit _ -> new InspectionResult.Runs();
    };
  }

  /** An error is no sign of a start: {@code heartbeat:docker} reports one while Docker is down. */
  @Override
  public InspectionResult recheck(Service service, Task task) throws InterruptedException {
    Answer answer = probe(service, task);
    if (answer.works()) {
      return new InspectionResult.Runs();
    }
    return answer.exit() == OcfExit.NOT_RUNNING
        ? InspectionResult.IsStopped.withoutFindings()
        : new InspectionResult.Unclear(answer.message());
  }

  private Answer probe(Service service, Task task) throws InterruptedException {
    return invoke(service, "monitor", Duration.ZERO, service.startTimeout(), task);
  }

  /** A failed validation is a warning: it may need a file system that only the owner mounts. */
  @Override
  public List<Advice> advice(Service service, Task task) throws InterruptedException {
    OcfAgent agent = OcfAgent.of(service, allowed.agentRoot());
    Map<String, String> environment =
        agent.environment(service, Duration.ZERO, service.startTimeout());
    if (!(CommandRun.query(agent.command("meta-data"), environment, task)
        instanceof Result.Exited metadata)) {
      return List.of(Advice.failure("there is no agent " + agent.program() + ": install it"));
    }
    Set<String> given = ((ServiceType.Ocf) service.kind()).parameters().keySet();
    List<Advice> advice = new ArrayList<>(OcfParameters.compare(metadata.output(), given));
    Answer valid = invoke(service, "validate-all", Duration.ZERO, service.startTimeout(), task);
    if (!valid.works() && valid.exit() != OcfExit.UNIMPLEMENTED) {
      advice.add(Advice.warning("validate-all: " + valid.message()));
    }
    return advice;
  }

  @Override
  public TaskResult start(Service service, Task task) throws InterruptedException {
    OcfAgent agent = OcfAgent.of(service, allowed.agentRoot());
    String refused = refusal(service);
    if (refused != null) {
      return TaskResult.Failed.needingRestart(refused);
    }
    Map<String, String> environment =
        agent.environment(service, Duration.ZERO, service.startTimeout());
    Answer answer =
        answer(
            agent,
            CommandRun.runLogged(
                agent.command("start"), environment, state.log(service.name()), task));
    if (answer.exit() == OcfExit.NOT_INSTALLED) {
      notInstalled.add(service.name());
    }
    return answer.works() ? TaskResult.OK : TaskResult.Failed.needingRestart(answer.message());
  }

  /** If the stop action fails or is killed, the monitor action decides. */
  @Override
  public TaskResult stop(Service service, Task task) throws InterruptedException {
    boolean neverRan = notInstalled.remove(service.name());
    Duration limit = service.stopTimeout();
    Answer answer = invoke(service, "stop", Duration.ZERO, limit, task);
    if (answer.works() || answer.exit() == OcfExit.NOT_RUNNING) {
      return TaskResult.OK;
    }
    Answer after = invoke(service, "monitor", Duration.ZERO, limit, new Task(0));
    boolean gone =
        after.exit() == OcfExit.NOT_RUNNING || (neverRan && after.exit() == OcfExit.NOT_INSTALLED);
    return gone ? TaskResult.OK : TaskResult.Failed.needingRestart(answer.message());
  }

  @Override
  public TaskResult check(Service service, Task task) throws InterruptedException {
    Monitor monitor = OcfAgent.monitor(service);
    Answer answer = invoke(service, "monitor", monitor.interval(), monitor.timeout(), task);
    if (answer.exit() == null) {
      return new TaskResult.Unknown(answer.message());
    }
    return answer.works() ? TaskResult.OK : TaskResult.Failed.needingRestart(answer.message());
  }

  /**
   * An agent's result.
   *
   * @param exit null: it was not run
   */
  private record Answer(@Nullable OcfExit exit, String message) {
    boolean works() {
      return exit != null && exit.works();
    }
  }

  private Answer invoke(
      Service service, String action, Duration interval, Duration limit, Task task)
      throws InterruptedException {
    OcfAgent agent = OcfAgent.of(service, allowed.agentRoot());
    String refused = refusal(service);
    return refused == null
        ? answer(
            agent,
            CommandRun.run(
                agent.command(action), agent.environment(service, interval, limit), task))
        : new Answer(null, refused);
  }

  @Override
  public @Nullable String refusal(Service service) {
    String forbidden = forbidden(service);
    String program = OcfAgent.of(service, allowed.agentRoot()).program().toString();
    return forbidden != null
        ? forbidden
        : Programs.find(program, null).map(path -> Programs.refusal(path, null)).orElse(null);
  }

  @Override
  public @Nullable String forbidden(Service service) {
    ServiceType.Ocf kind = (ServiceType.Ocf) service.kind();
    String agent = ServiceType.Ocf.name(kind.agent());
    if (!allowed.agent(agent)) {
      return Allowed.advice("agent " + agent, "it", "agents");
    }
    for (Map.Entry<String, String> parameter : kind.parameters().entrySet()) {
      String name = parameter.getKey();
      if (!allowed.parameter(name, parameter.getValue())) {
        return Allowed.advice(
            "%s to set %s".formatted(service.name(), name), name + "=VALUE", "parameters");
      }
    }
    return null;
  }

  private static Answer answer(OcfAgent agent, Result result) {
    return switch (result) {
      case Result.NotRun r -> new Answer(null, agent.name() + " cannot be run: " + r.why());
      case Result.Exited r when r.code() > 128 && OcfExit.of(r.code()) == OcfExit.GENERIC ->
          new Answer(OcfExit.GENERIC, agent.name() + " was " + r.describe());
      case Result.Exited r -> {
        OcfExit exit = OcfExit.of(r.code());
        String why = Reason.of(r.output());
        String text = "%s %s (%d)".formatted(agent.name(), exit.describe(), r.code());
        yield new Answer(exit, why.isEmpty() ? text : text + ": " + why);
      }
    };
  }
}
