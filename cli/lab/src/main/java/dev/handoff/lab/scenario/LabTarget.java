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
        case ScenarioStep.Kill d ->
            running(machine(d.node()).kill(d.resource()), d.resource(), d.node());
        case ScenarioStep.Hang d ->
            running(machine(d.node()).hang(d.resource()), d.resource(), d.node());
        case ScenarioStep.Resume d ->
            running(machine(d.node()).resume(d.resource()), d.resource(), d.node());
        case ScenarioStep.Fail d -> fail(d);
        case ScenarioStep.Heal d ->
            Files.deleteIfExists(lab.directory().fault(d.node(), d.resource()));
        case ScenarioStep.Elect d -> lab.databases().elect(d.group(), d.nodes());
        case ScenarioStep.StopNode d -> {
          machine(d.node()).powerOff();
          lab.databases().demote(d.node());
        }
        case ScenarioStep.ShutDownNode d -> {
          machine(d.node()).shutDown();
          lab.databases().demote(d.node());
        }
        case ScenarioStep.StartNode d -> machine(d.node()).boot();
        case ScenarioStep.ReplaceNode d -> pools().replace(d.node(), d.broken());
        case ScenarioStep.SpotNotice d -> pools().interrupt(d.node());
        case ScenarioStep.FreezeNode d -> machine(d.node()).freeze();
        case ScenarioStep.ThawNode d -> machine(d.node()).thaw();
        case ScenarioStep.Cut d -> lab.connected(d.node(), d.from(), false);
        case ScenarioStep.Delay d -> relays().delay(d.node(), d.by());
        case ScenarioStep.Jam d -> relays().jam(d.node());
        case ScenarioStep.Join d -> lab.connected(d.node(), d.from(), true);
        case ScenarioStep.Cloud d -> lab.api().become(d.condition());
        case ScenarioStep.Run d -> {
          switch (lab.operate(d.command(), "the scenario")) {
            case Reply.Done _ -> {}
            case Reply.Refused refused ->
                throw new ActionFailedException("refused: " + refused.why());
            case Reply.Unavailable no ->
                throw new ActionFailedException("not possible now: " + no.why());
          }
        }
      }
    } catch (IOException | UnsupportedOperationException e) {
      throw new ActionFailedException(String.valueOf(e.getMessage()));
    }
  }

  private LabPools pools() throws ActionFailedException {
    return lab.pools().orElseThrow(() -> new ActionFailedException("this cloud has no pools"));
  }

  private LinkRelays relays() throws ActionFailedException {
    if (lab.spec().beat().link() == null) {
      throw new ActionFailedException("the cluster has no peer link; add 'link: {}' to its spec");
    }
    return lab.relays();
  }

  private LabMachine machine(String node) throws ActionFailedException {
    return lab.machine(node)
        .orElseThrow(() -> new ActionFailedException("there is no node " + node));
  }

  private static void running(boolean was, String service, String node)
      throws ActionFailedException {
    if (!was) {
      throw new ActionFailedException(service + " does not run on " + node);
    }
  }

  private void fail(ScenarioStep.Fail step) throws ActionFailedException, IOException {
    Resource resource =
        lab.spec()
            .groupOf(step.resource())
            .flatMap(group -> group.resource(step.resource()))
            .orElse(null);
    if (!(resource instanceof Service service) || !LabPlans.isSimulated(service)) {
      throw new ActionFailedException(
          step.resource() + " is not the demo server: the lab cannot set its response");
    }
    Path file = lab.directory().fault(step.node(), step.resource());
    Files.createDirectories(file.getParent());
    Path next = file.resolveSibling(file.getFileName() + ".next");
    Files.writeString(next, Integer.toString(step.status()));
    Files.move(next, file, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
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
  public Optional<LinkReport> link(String node) {
    return lab.beat(node).map(Beat::link);
  }

  @Override
  public List<String> explain(String group) {
    return lab.explain(group).map(ExplanationText::lines).orElse(List.of());
  }

  @Override
  public void count(String service) {
    lab.instanceCounter().begin(service);
  }

  @Override
  public InstanceCount instanceCount(String service) {
    return lab.instanceCounter().of(service);
  }

  @Override
  public Place place(String address) {
    return lab.place(address);
  }

  @Override
  public Optional<OutageLog> gaps(String address) {
    return lab.gaps(address);
  }

  @Override
  public List<Alert> alerts() {
    return lab.alerts();
  }
}
