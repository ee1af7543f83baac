package dev.handoff.simulation.node;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.world.EventQueue;
import java.util.List;
import java.util.Map;

/**
 * The beacon of an earlier version on a simulated machine. Its code does not run, so the test must
 * store its heartbeats.
 */
public final class EarlierBeacon {

  private final Machine machine;

  /** Boots the machine. Its own beacon is paused, so it writes nothing. */
  public EarlierBeacon(Machine machine) {
    this.machine = machine;
    machine.stall(1);
    machine.powerOn();
  }

  /** Ends the machine's own beacon, and sets the uptime and the running services. */
  public void takeOver(EventQueue queue, long uptimeNanos, List<Service> running) {
    machine.endBeacon();
    machine.stall(-1);
    running.forEach(machine::runsAlready);
    machine.clock().boot(queue.nowNanos(), uptimeNanos);
  }

  /**
   * Starts the present beacon on what the earlier one has left.
   *
   * @param expiries the uptime at which the kernel removes each leased address
   */
  public void upgrade(Plan plan, Action.SaveLease lease, Map<Service, Long> expiries) {
    expiries.forEach((address, uptimeNanos) ->
        machine.host().setLifetime(new Action.RenewLease(address, uptimeNanos)));
    machine.startBeaconWith(plan, lease);
  }
}
