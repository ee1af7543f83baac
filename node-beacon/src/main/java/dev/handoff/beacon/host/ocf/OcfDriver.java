package dev.handoff.beacon.host.ocf;

import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.host.driver.Advice;
import dev.handoff.beacon.host.driver.Fstab;
import dev.handoff.beacon.host.driver.ServiceDriver;
import dev.handoff.beacon.host.exec.CommandRun;
import dev.handoff.beacon.host.exec.CommandRun.Result;
import dev.handoff.beacon.host.exec.Programs;
import dev.handoff.beacon.host.exec.Reason;
import dev.handoff.beacon.host.exec.Refusal;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.secret.KnownSecrets;
import dev.handoff.beacon.host.secret.Masking;
import dev.handoff.beacon.host.secret.SecretFiles;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages services with unmodified resource agents, such as those of {@code resource-agents}. Runs
 * only agents that the local {@code beacon.yaml} allows.
 *
 * <p>No action runs while one of the service's secret files cannot be used. An agent that cannot
 * log in may take a running server for failed or for stopped, so its answer would prove nothing.
 */
public final class OcfDriver implements ServiceDriver {

  private final StateDirectory state;
  private final Allowed allowList;
  private final SecretFiles secretFiles;

  /**
   * The names of the services whose start failed because the agent reported "not installed". These
   * services never ran, so their next stop accepts "not installed" as proof that they are stopped.
   */
  private final Set<String> notInstalledServices = ConcurrentHashMap.newKeySet();

  public OcfDriver(StateDirectory state, Allowed allowList, SecretFiles secretFiles) {
    this.state = state;
    this.allowList = allowList;
    this.secretFiles = secretFiles;
  }

  /**
   * Returns whether the service is running, by running the agent's monitor action once, like a
   * Pacemaker probe. A failed service is reported as running, because it may still be running and
   * need a stop.
   */
  @Override
  public InspectionResult inspect(Service service, Task task) throws InterruptedException {
    AgentResult agentResult = runMonitorActionOnce(service, task);
    return switch (agentResult.exit()) {
      case null -> new InspectionResult.Unclear(agentResult.message());
      case NOT_RUNNING, NOT_INSTALLED -> InspectionResult.IsStopped.withoutFindings();
      case OcfExit exit when exit.isInconclusive() ->
          new InspectionResult.Unclear(agentResult.message());
      case OcfExit _ ->
          new InspectionResult.Runs(state.findTimeSinceStart(service.name()).orElse(null));
    };
  }

  /**
   * Checks whether a stopped service was started externally. An agent error is not taken as
   * evidence of a start, because {@code heartbeat:docker}, for example, reports an error while
   * Docker is down.
   */
  @Override
  public InspectionResult recheck(Service service, Task task) throws InterruptedException {
    AgentResult agentResult = runMonitorActionOnce(service, task);
    if (agentResult.isSuccess()) {
      return new InspectionResult.Runs(null);
    }
    return agentResult.exit() == OcfExit.NOT_RUNNING
        ? InspectionResult.IsStopped.withoutFindings()
        : new InspectionResult.Unclear(agentResult.message());
  }

  private AgentResult runMonitorActionOnce(Service service, Task task) throws InterruptedException {
    return runAgentAction(service, "monitor", Duration.ZERO, service.startTimeout(), task);
  }

  /**
   * Returns the setup problems that the agent's {@code meta-data} and {@code validate-all} actions
   * reveal. A failed validation is only a warning, because validation may need a file system that
   * only the group's owner mounts.
   */
  @Override
  public List<Advice> checkSetup(Service service, Task task) throws InterruptedException {
    OcfAgent agent = OcfAgent.of(service, allowList.agentRoot());
    Map<String, String> environment =
        agent.environment(service, parametersOf(service), Duration.ZERO, service.startTimeout());
    if (!(CommandRun.query(agent.commandFor("meta-data"), environment, task)
        instanceof Result.Exited metadata)) {
      return List.of(Advice.failure("there is no agent " + agent.programPath() + ": install it"));
    }
    Set<String> specParameters = parametersOf(service).keySet();
    List<Advice> advice =
        new ArrayList<>(OcfParameters.checkAgainstMetadata(metadata.output(), specParameters));
    AgentResult validation =
        runAgentAction(service, "validate-all", Duration.ZERO, service.startTimeout(), task);
    if (!validation.isSuccess() && validation.exit() != OcfExit.UNIMPLEMENTED) {
      advice.add(Advice.warning("validate-all: " + validation.message()));
    }
    return List.copyOf(advice);
  }

  @Override
  public Optional<Fstab.Mount> findMount(Service service, Task task) {
    ServiceType.Ocf kind = (ServiceType.Ocf) service.kind();
    String directory = kind.parameters().get("directory");
    return ServiceType.Ocf.canonicalName(kind.agent()).equals("heartbeat:Filesystem")
            && directory != null
        ? Optional.of(
            new Fstab.Mount(kind.parameters().getOrDefault("device", ""), directory, false))
        : Optional.empty();
  }

  @Override
  public TaskResult start(Service service, Task task) throws InterruptedException {
    Launcher logged =
        (command, environment) ->
            CommandRun.runLogged(command, environment, state.logFile(service.name()), task);
    AgentResult agentResult =
        launchAgent(service, "start", Duration.ZERO, service.startTimeout(), logged);
    if (agentResult.exit() == OcfExit.NOT_INSTALLED) {
      notInstalledServices.add(service.name());
    }
    return agentResult.isSuccess() ? TaskResult.OK : TaskResult.Failed.of(agentResult.message());
  }

  /**
   * Runs the agent's stop action. If that action fails or is killed, the stop still succeeds if the
   * monitor action reports within the stop timeout that the service is not running.
   */
  @Override
  public TaskResult stop(Service service, Task task) throws InterruptedException {
    boolean neverRan = notInstalledServices.remove(service.name());
    Duration timeout = service.stopTimeout();
    AgentResult agentResult = runAgentAction(service, "stop", Duration.ZERO, timeout, task);
    boolean reportsStop = agentResult.isSuccess() || agentResult.exit() == OcfExit.NOT_RUNNING;
    // Distrust an action that was killed, because a script may exit with 0 if its child dies first.
    if (reportsStop && !task.isKilled()) {
      return TaskResult.OK;
    }
    AgentResult monitorResult =
        Task.runWithTimeout(
            timeout, check -> runAgentAction(service, "monitor", Duration.ZERO, timeout, check));
    boolean isStopped =
        monitorResult.exit() == OcfExit.NOT_RUNNING
            || (neverRan && monitorResult.exit() == OcfExit.NOT_INSTALLED);
    return isStopped
        ? TaskResult.OK
        : TaskResult.Failed.of(reportsStop ? "was killed" : agentResult.message());
  }

  @Override
  public TaskResult check(Service service, Task task) throws InterruptedException {
    Monitor monitor = OcfAgent.agentMonitorOf(service);
    AgentResult agentResult =
        runAgentAction(service, "monitor", monitor.interval(), monitor.timeout(), task);
    if (agentResult.exit() == null) {
      return new TaskResult.Unknown(agentResult.message());
    }
    return agentResult.isSuccess() ? TaskResult.OK : TaskResult.Failed.of(agentResult.message());
  }

  /**
   * The result of one action of a resource agent.
   *
   * @param exit the agent's exit status, or null if the agent was not run
   */
  private record AgentResult(@Nullable OcfExit exit, String message) {
    boolean isSuccess() {
      return exit != null && exit.isSuccess();
    }
  }

  private AgentResult runAgentAction(
      Service service, String action, Duration interval, Duration timeout, Task task)
      throws InterruptedException {
    Launcher captured = (command, environment) -> CommandRun.run(command, environment, task);
    return launchAgent(service, action, interval, timeout, captured);
  }

  /** A way to run the agent's program, which decides where its output goes. */
  private interface Launcher {
    Result run(List<String> command, Map<String, String> environment) throws InterruptedException;
  }

  private AgentResult launchAgent(
      Service service, String action, Duration interval, Duration timeout, Launcher launcher)
      throws InterruptedException {
    Optional<Refusal> refusal = findRefusal(service);
    if (refusal.isPresent()) {
      return new AgentResult(null, refusal.get().reason());
    }
    Map<String, String> parameters;
    try {
      parameters = secretFiles.resolve(parametersOf(service));
    } catch (IOException e) {
      return new AgentResult(null, String.valueOf(e.getMessage()));
    }
    OcfAgent agent = OcfAgent.of(service, allowList.agentRoot());
    Result result =
        launcher.run(
            agent.commandFor(action), agent.environment(service, parameters, interval, timeout));
    return toAgentResult(
        agent, result, new Masking(() -> KnownSecrets.givenTo(parametersOf(service), parameters)));
  }

  private static Map<String, String> parametersOf(Service service) {
    return ((ServiceType.Ocf) service.kind()).parameters();
  }

  @Override
  public Optional<String> findSecretFileProblem(Service service) {
    return secretFiles.findProblem(parametersOf(service));
  }

  /**
   * {@inheritDoc} A missing agent is left out, because {@link #checkSetup} and each action report
   * it with the agent's name.
   */
  @Override
  public Stream<Refusal> findProgramRefusals(Service service) {
    String program = OcfAgent.of(service, allowList.agentRoot()).programPath().toString();
    return Programs.findRefusal(program, null).stream().filter(Refusal.Forbidden.class::isInstance);
  }

  @Override
  public @Nullable String allowListViolation(Service service) {
    ServiceType.Ocf kind = (ServiceType.Ocf) service.kind();
    String agent = ServiceType.Ocf.canonicalName(kind.agent());
    if (!allowList.allowsAgent(agent)) {
      return Allowed.describeRefusal("agent " + agent, "it", "agents");
    }
    for (Map.Entry<String, String> parameter : kind.parameters().entrySet()) {
      String name = parameter.getKey();
      if (!allowList.allowsParameter(name, parameter.getValue())) {
        return Allowed.describeRefusal(
            "%s to set '%s'".formatted(service.name(), name), name + "=VALUE", "parameters");
      }
    }
    return null;
  }

  private static AgentResult toAgentResult(OcfAgent agent, Result result, Masking masking) {
    return switch (result) {
      case Result.NotRun r -> new AgentResult(null, agent.name() + " cannot be run: " + r.reason());
      case Result.Exited r when r.code() > 128 && OcfExit.of(r.code()) == OcfExit.GENERIC ->
          new AgentResult(OcfExit.GENERIC, agent.name() + " was " + masking.mask(r.describe()));
      case Result.Exited r -> {
        OcfExit exit = OcfExit.of(r.code());
        String reason = masking.mask(Reason.fromCommandOutput(r.output()));
        String text = "%s %s (%d)".formatted(agent.name(), exit.describe(), r.code());
        yield new AgentResult(exit, reason.isEmpty() ? text : text + ": " + reason);
      }
    };
  }
}
