package dev.handoff.controller.evaluation;

import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Fence;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.Notifier;
import dev.handoff.controller.port.Pools;
import dev.handoff.controller.port.Time;

/** The external services that an evaluation needs. */
public record Ports(
    ClusterStore store,
    NodeChannel channel,
    Addresses addresses,
    Journal journal,
    Notifier notifier,
    Fence fence,
    Time time,
    Pools pools) {

  /** Returns the ports of a cloud without pools. */
  public static Ports withoutPools(
      ClusterStore store,
      NodeChannel channel,
      Addresses addresses,
      Journal journal,
      Notifier notifier,
      Fence fence,
      Time time) {
    return new Ports(store, channel, addresses, journal, notifier, fence, time, Pools.NONE);
  }

  /** Returns a copy with another journal. */
  public Ports with(Journal other) {
    return new Ports(store, channel, addresses, other, notifier, fence, time, pools);
  }

  /** Returns a copy with another node channel. */
  public Ports with(NodeChannel other) {
    return new Ports(store, other, addresses, journal, notifier, fence, time, pools);
  }

  /** Returns a copy with another implementation of {@link Addresses}. */
  public Ports with(Addresses other) {
    return new Ports(store, channel, other, journal, notifier, fence, time, pools);
  }

  /** Returns a copy with another implementation of {@link Pools}. */
  public Ports with(Pools other) {
    return new Ports(store, channel, addresses, journal, notifier, fence, time, other);
  }
}
