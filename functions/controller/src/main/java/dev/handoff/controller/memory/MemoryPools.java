package dev.handoff.controller.memory;

import dev.handoff.controller.port.Pools;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Simulated pools. The caller launches and terminates their instances, and awaits the hooks. */
public class MemoryPools implements Pools {
  private record Entry(PoolSpec pool, Instance instance) {}

  private record Completed(String instance, Hook hook) {}

  private final Map<String, Entry> running = new LinkedHashMap<>();
  private final Map<String, State> statesOfRemoved = new HashMap<>();
  private final Set<Completed> completed = new HashSet<>();

  /** Adds a running instance, whose interface drops routed traffic. */
  public synchronized void launch(PoolSpec pool, String id, String zone) {
    running.put(
        id,
        new Entry(pool, new Instance(id, "eni-" + id.replaceFirst("^i-", ""), zone, null, false)));
  }

  /**
   * Removes an instance from the listing of its pool, and sets the state that later lookups of the
   * instance return.
   */
  public synchronized void removeInstance(String id, State reportedState) {
    running.remove(id);
    statesOfRemoved.put(id, reportedState);
  }

  /** Returns whether the controller has completed this lifecycle hook for an instance. */
  public synchronized boolean isCompleted(String id, Hook hook) {
    return completed.contains(new Completed(id, hook));
  }

  @Override
  public synchronized Listed list(PoolSpec pool) {
    return new Listed.Running(
        running.values().stream()
            .filter(entry -> entry.pool().equals(pool))
            .map(Entry::instance)
            .toList());
  }

  @Override
  public synchronized State instanceState(NodeSpec member) {
    return running.containsKey(member.name())
        ? State.EXISTS
        : statesOfRemoved.getOrDefault(member.name(), State.UNLISTED);
  }

  @Override
  public synchronized Result allowForwarding(Instance instance) {
    running.computeIfPresent(
        instance.id(),
        (id, entry) ->
            new Entry(
                entry.pool(),
                new Instance(
                    id, instance.networkInterface(), instance.zone(), instance.ip(), true)));
    return new Result.Done();
  }

  @Override
  public synchronized Result completeHook(PoolSpec pool, NodeSpec member, Hook hook) {
    completed.add(new Completed(member.name(), hook));
    return new Result.Done();
  }

  @Override
  public synchronized Result removeHooks(PoolSpec pool) {
    return new Result.Done();
  }
}
