package dev.handoff.simulation.port;

import dev.handoff.controller.port.Pools;
import dev.handoff.events.spec.NodeSpec;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The instances that pools have launched, as the cloud knows them. */
public final class InstanceBook {
  private final Map<String, Map<String, Entry>> byCluster = new HashMap<>();

  /**
   * One instance. Its times are in nanoseconds of virtual time; the largest value means "not yet".
   */
  public static final class Entry {
    private final NodeSpec node;
    private final long launchedNanos;
    private final boolean vanishes;
    private final Map<Pools.Hook, Runnable> waiting = new EnumMap<>(Pools.Hook.class);
    private long shuttingDownNanos = Long.MAX_VALUE;
    private boolean terminated;
    boolean forwards;

    private Entry(NodeSpec node, long launchedNanos, boolean vanishes) {
      this.node = node;
      this.launchedNanos = launchedNanos;
      this.vanishes = vanishes;
    }

    public NodeSpec node() {
      return node;
    }

    /** Returns whether the instance is launched, and not shutting down yet. */
    public boolean runsAt(long nanos) {
      return launchedNanos <= nanos && nanos < shuttingDownNanos;
    }

    public void shutDown(long nowNanos) {
      shuttingDownNanos = Math.min(shuttingDownNanos, nowNanos);
    }

    public void terminate() {
      terminated = true;
    }

    public boolean isTerminated() {
      return terminated;
    }

    /** Runs an action when a hook is completed. */
    public void await(Pools.Hook hook, Runnable completed) {
      waiting.put(hook, completed);
    }

    /** Ends the wait for a hook without its action. Returns whether it still waited. */
    public boolean timeOut(Pools.Hook hook) {
      return waiting.remove(hook) != null;
    }

    void complete(Pools.Hook hook) {
      Runnable completed = waiting.remove(hook);
      if (completed != null) {
        completed.run();
      }
    }

    Pools.State stateAt(long nanos) {
      if (nanos < launchedNanos || (terminated && vanishes)) {
        return Pools.State.UNLISTED;
      }
      return terminated ? Pools.State.TERMINATED : Pools.State.EXISTS;
    }
  }

  /**
   * Adds a running instance.
   *
   * @param vanishes whether the cloud forgets it as soon as it is terminated
   */
  public Entry launch(String cluster, NodeSpec node, long nowNanos, boolean vanishes) {
    Entry entry = new Entry(node, nowNanos, vanishes);
    byCluster.computeIfAbsent(cluster, _ -> new LinkedHashMap<>()).put(node.name(), entry);
    return entry;
  }

  /** Returns all instances of a cluster, oldest first. */
  public Collection<Entry> of(String cluster) {
    return byCluster.getOrDefault(cluster, Map.of()).values();
  }

  /** Returns the instance of a node; empty: no pool has launched it. */
  public Optional<Entry> find(String cluster, String node) {
    return Optional.ofNullable(byCluster.getOrDefault(cluster, Map.of()).get(node));
  }
}
