package dev.handoff.controller.memory;

import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The in-memory pools, with a listing and hooks that can fail. */
public final class FaultyPools extends MemoryPools {
  private final Set<PoolSpec> withoutHooks = new HashSet<>();
  private boolean listingFails;
  private int listings;
  private @Nullable Result hookAnswer;
  private int hookCalls;

  @Override
  public synchronized Listed list(PoolSpec pool) {
    listings++;
    return listingFails ? new Listed.Unreadable("scripted: a zone is down") : super.list(pool);
  }

  public synchronized void listingFails(boolean fails) {
    listingFails = fails;
  }

  /** Returns how often a pool was listed. */
  public synchronized int listings() {
    return listings;
  }

  @Override
  public synchronized Result completeHook(PoolSpec pool, NodeSpec member, Hook hook) {
    hookCalls++;
    return hookAnswer == null ? super.completeHook(pool, member, hook) : hookAnswer;
  }

  @Override
  public synchronized Result removeHooks(PoolSpec pool) {
    if (hookAnswer != null) {
      return hookAnswer;
    }
    withoutHooks.add(pool);
    return super.removeHooks(pool);
  }

  /** Returns whether the controller has removed the hooks of this pool. */
  public synchronized boolean hasLostItsHooks(PoolSpec pool) {
    return withoutHooks.contains(pool);
  }

  /** Lets calls about hooks have this answer and no effect; null: they work. */
  public synchronized void hooksAnswer(@Nullable Result answer) {
    hookAnswer = answer;
  }

  /** Returns how often the completion of a hook was asked for. */
  public synchronized int hookCalls() {
    return hookCalls;
  }
}
