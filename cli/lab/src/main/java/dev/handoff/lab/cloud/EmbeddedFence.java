package dev.handoff.lab.cloud;

import dev.handoff.controller.port.Fence;
import dev.handoff.events.spec.NodeSpec;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Implements fencing in the lab by powering off a node's simulated machine. */
public final class EmbeddedFence implements Fence {

  private final Function<String, Optional<Machine>> machines;

  /** The simulated machine that a lab node runs on. */
  public interface Machine {
    /** Kills all processes of the machine immediately. */
    void powerOff();
  }

  /**
   * Creates a fence for the lab's machines.
   *
   * @param machines finds a machine by the name of its node
   */
  public EmbeddedFence(Function<String, Optional<Machine>> machines) {
    this.machines = machines;
  }

  @Override
  public Fenced powerOff(NodeSpec node, BooleanSupplier current) {
    if (!current.getAsBoolean()) {
      return new Fenced.NotYet("the call was withdrawn");
    }
    Optional<Machine> machine = machines.apply(node.name());
    machine.ifPresent(Machine::powerOff);
    return machine.isPresent()
        ? new Fenced.Off()
        : new Fenced.Refused("the lab runs no machine for " + node.name());
  }
}
