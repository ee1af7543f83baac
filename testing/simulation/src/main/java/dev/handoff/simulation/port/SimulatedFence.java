package dev.handoff.simulation.port;

import dev.handoff.controller.port.Fence;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The power switch as a function sees it: off is what the cloud confirms, later. */
final class SimulatedFence implements Fence {

  private final Invocation function;

  SimulatedFence(Invocation function) {
    this.function = function;
  }

  /**
   * {@inheritDoc}
   *
   * <p>The function reads the heartbeats again before the call, but that read decides only this
   * power-off. Its view therefore returns to the earlier read afterwards, on which the rest of its
   * decision rests, such as the address moves of other groups.
   */
  @Override
  public Fenced powerOff(NodeSpec node, BooleanSupplier current) {
    Map<String, NodeReading> readingsOfDecision = function.view().readings();
    Fenced result = requestPowerOff(node, current);
    function.observe(readingsOfDecision);
    return result;
  }

  private Fenced requestPowerOff(NodeSpec node, BooleanSupplier current) {
    CloudAttempt call = new CloudAttempt(function, "power-off");
    if (!current.getAsBoolean()) {
      return new Fenced.NotYet("the call was withdrawn");
    }
    if (node.instance() == null) {
      return new Fenced.Refused("node " + node.name() + " has no instance");
    }
    if (function.strikes(FaultKind.CLOUD_DOWN)) {
      call.end(false);
      return new Fenced.NotYet("simulated: no answer");
    }
    if (function.strikes(FaultKind.FENCE_FAILS)) {
      return function.random().chance(0.5)
          ? new Fenced.Refused("simulated: not permitted")
          : new Fenced.NotYet("simulated: no reply");
    }
    function
        .cloud()
        .history()
        .emit(new Fact.PowerOffRequested(function.cluster(), node.name(), function.view()));
    function.cloud().power().off(function.cluster(), node.name());
    boolean off = function.cloud().power().isOff(function.cluster(), node.name());
    return call.end(true) && off ? new Fenced.Off() : new Fenced.NotYet("it is stopping");
  }
}
