package dev.handoff.simulation.port;

import dev.handoff.controller.port.Pools;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;

/** Auto Scaling as a function sees it: answers may be missing, or half a minute old. */
final class SimulatedPools implements Pools {
  private static final long QUICK_NANOS = Duration.ofMillis(40).toNanos();
  private static final long USUAL_NANOS = Duration.ofMillis(400).toNanos();
  private static final long STALE_NANOS = Duration.ofSeconds(30).toNanos();
  private static final String NO_ANSWER = "simulated: the cloud does not answer";

  private final Invocation function;
  private final InstanceBook book;

  SimulatedPools(Invocation function) {
    this.function = function;
    this.book = function.cloud().instances();
  }

  @Override
  public Listed list(PoolSpec pool) {
    return call(
        "list",
        new Listed.Unreadable(NO_ANSWER),
        () -> {
          long nanos = shownNanos();
          return new Listed.Running(
              book.of(function.cluster()).stream()
                  .filter(entry -> entry.stateAt(nanos) == State.EXISTS)
                  .map(SimulatedPools::instance)
                  .toList());
        });
  }

  private static Instance instance(InstanceBook.Entry entry) {
    NodeSpec node = entry.node();
    return new Instance(
        node.name(),
        Objects.requireNonNull(node.networkInterface()),
        node.attributes().getOrDefault(PoolSpec.ZONE, ""),
        node.attributes().get(PoolSpec.IP),
        entry.forwards);
  }

  @Override
  public State instanceState(NodeSpec member) {
    return call("describe", State.UNKNOWN, () -> entry(member.name()).stateAt(shownNanos()));
  }

  @Override
  public Result allowForwarding(Instance instance) {
    return change("forward", () -> entry(instance.id()).forwards = true);
  }

  @Override
  public Result completeHook(PoolSpec pool, NodeSpec member, Hook hook) {
    return change("hook", () -> entry(member.name()).complete(hook));
  }

  /**
   * A simulated cluster that is destroyed is created again, and its operator restores the hooks.
   */
  @Override
  public Result removeHooks(PoolSpec pool) {
    return change("remove hooks", () -> {});
  }

  private InstanceBook.Entry entry(String node) {
    return book.find(function.cluster(), node).orElseThrow();
  }

  private long shownNanos() {
    return function.cloud().queue().nowNanos()
        - (function.strikes(FaultKind.LISTING_FAILS) ? STALE_NANOS : 0);
  }

  private Result change(String name, Runnable effect) {
    return call(
        name,
        new Result.Failed(NO_ANSWER),
        () -> {
          effect.run();
          return function.strikes(FaultKind.CLOUD_LOSES_REPLIES)
              ? new Result.Failed(NO_ANSWER)
              : new Result.Done();
        });
  }

  private <T> T call(String name, T unanswered, Supplier<T> answer) {
    function.enter(name, QUICK_NANOS, USUAL_NANOS);
    boolean down =
        function.strikes(FaultKind.CLOUD_DOWN)
            || (function.strikes(FaultKind.LISTING_FAILS) && function.random().chance(0.5));
    T result = down ? unanswered : answer.get();
    function.leave(name, QUICK_NANOS, USUAL_NANOS);
    return result;
  }
}
