package dev.handoff.lab.scenario;

import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Alert;
import dev.handoff.events.Beat;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import dev.handoff.lab.InstanceCount;
import dev.handoff.lab.Lab;
import dev.handoff.lab.LabPools;
import dev.handoff.lab.net.LinkRelays;
import dev.handoff.lab.net.OutageLog;
import dev.handoff.lab.node.LabMachine;
import dev.handoff.lab.node.LabPlans;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ExplanationText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Applies scenario actions to the lab's processes. */
public final class LabTarget implements ScenarioTarget {

  private final Lab lab;

  public LabTarget(Lab lab) {
    this.lab = lab;
  }

  @Override
  public void perform(ScenarioStep.Action action) throws ActionFailedException {
    try {
      switch (action) {
        case ScenarioStep.Kill step ->
            requireServiceWasRunning(
                requireMachine(step.node()).kill(step.resource()), step.resource(), step.node());
        case ScenarioStep.Hang step ->
            requireServiceWasRunning(
                requireMachine(step.node()).hang(step.resource()), step.resource(), step.node());
        case ScenarioStep.Resume step ->
            requireServiceWasRunning(
                requireMachine(step.node()).resume(step.resource()), step.resource(), step.node());
        case ScenarioStep.Fail step -> injectHttpStatus(step);
        case ScenarioStep.Heal step ->
            Files.deleteIfExists(lab.directory().faultFile(step.node(), step.resource()));
        case ScenarioStep.Elect step -> lab.databases().elect(step.group(), step.nodes());
        case ScenarioStep.StopNode step -> {
          requireMachine(step.node()).powerOff();
          lab.databases().demote(step.node());
        }
        case ScenarioStep.ShutDownNode step -> {
          requireMachine(step.node()).shutDown();
          lab.databases().demote(step.node());
        }
        case ScenarioStep.StartNode step -> requireMachine(step.node()).boot();
        case ScenarioStep.ReplaceNode step ->
            requirePools().replaceMember(step.node(), step.broken());
        case ScenarioStep.SpotNotice step -> requirePools().interruptSpotInstance(step.node());
        case ScenarioStep.FreezeNode step -> requireMachine(step.node()).freeze();
        case ScenarioStep.ThawNode step -> requireMachine(step.node()).thaw();
        case ScenarioStep.Cut step -> lab.setConnected(step.node(), step.link(), false);
        case ScenarioStep.Delay step -> requirePeerLinkRelays().delay(step.node(), step.delay());
        case ScenarioStep.Jam step -> requirePeerLinkRelays().jam(step.node());
        case ScenarioStep.Join step -> lab.setConnected(step.node(), step.link(), true);
        case ScenarioStep.Cloud step -> lab.api().setCondition(step.condition());
        case ScenarioStep.Run step -> {
          switch (lab.runOperatorCommand(step.command(), "the scenario")) {
            case Reply.Done _ -> {}
            case Reply.Refused refused ->
                throw new ActionFailedException("refused: " + refused.why());
            case Reply.Unavailable unavailable ->
                throw new ActionFailedException("not possible now: " + unavailable.why());
          }
        }
      }
    } catch (IOException | UnsupportedOperationException e) {
      throw new ActionFailedException(String.valueOf(e.getMessage()));
    }
  }

  private LabPools requirePools() throws ActionFailedException {
    return lab.pools().orElseThrow(() -> new ActionFailedException("this cloud has no pools"));
  }

  private LinkRelays requirePeerLinkRelays() throws ActionFailedException {
    if (lab.spec().beat().link() == null) {
      throw new ActionFailedException("the cluster has no peer link; add 'link: {}' to its spec");
    }
    return lab.relays();
  }

  private LabMachine requireMachine(String node) throws ActionFailedException {
    return lab.machine(node)
        .orElseThrow(() -> new ActionFailedException("there is no node " + node));
  }

  private static void requireServiceWasRunning(boolean wasRunning, String service, String node)
      throws ActionFailedException {
    if (!wasRunning) {
      throw new ActionFailedException(service + " does not run on " + node);
    }
  }

  private void injectHttpStatus(ScenarioStep.Fail step) throws ActionFailedException, IOException {
    Resource resource =
        lab.spec()
            .groupOf(step.resource())
            .flatMap(group -> group.resource(step.resource()))
            .orElse(null);
    if (!(resource instanceof Service service) || !LabPlans.isSimulated(service)) {
      throw new ActionFailedException(
          step.resource() + " is not the demo server: the lab cannot set its response");
    }
    Path file = lab.directory().faultFile(step.node(), step.resource());
    Files.createDirectories(file.getParent());
    Path temporaryFile = file.resolveSibling(file.getFileName() + ".next");
    Files.writeString(temporaryFile, Integer.toString(step.status()));
    Files.move(temporaryFile, file, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public Optional<ClusterRecord> record() {
    return lab.record();
  }

  @Override
  public Optional<ClusterView> view() {
    return lab.view();
  }

  @Override
  public Optional<LinkReport> peerLinkReport(String node) {
    return lab.newestBeat(node).map(Beat::link);
  }

  @Override
  public List<String> explain(String group) {
    return lab.explain(group).map(ExplanationText::renderLines).orElse(List.of());
  }

  @Override
  public void startCountingInstances(String service) {
    lab.instanceCounter().startCounting(service);
  }

  @Override
  public InstanceCount instanceCount(String service) {
    return lab.instanceCounter().countOf(service);
  }

  @Override
  public Place locateAddress(String address) {
    return lab.locateAddress(address);
  }

  @Override
  public Optional<OutageLog> outageLog(String address) {
    return lab.outageLog(address);
  }

  @Override
  public List<Alert> alerts() {
    return lab.alerts();
  }
}
