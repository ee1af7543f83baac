package dev.handoff.controller.port;

import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cloud's groups of instances, and their lifecycle hooks. No call is retried for long. */
public interface Pools {
  /** The port of a cloud without pools. */
  Pools NONE =
      new Pools() {
        private static final String NO_POOLS_MESSAGE = "this cloud has no pools";

        @Override
        public Listed list(PoolSpec pool) {
          return new Listed.Unreadable(NO_POOLS_MESSAGE);
        }

        @Override
        public State instanceState(NodeSpec member) {
          return State.UNKNOWN;
        }

        @Override
        public Result allowForwarding(Instance instance) {
          return new Result.Failed(NO_POOLS_MESSAGE);
        }

        @Override
        public Result completeHook(PoolSpec pool, NodeSpec member, Hook hook) {
          return new Result.Failed(NO_POOLS_MESSAGE);
        }

        @Override
        public Result removeHooks(PoolSpec pool) {
          return new Result.Failed(NO_POOLS_MESSAGE);
        }
      };

  /**
   * Lists the running instances of a pool that have the installation's tag. It may be outdated.
   *
   * <p>An instance that is shutting down still runs. If it is the owner, and a new record does not
   * know it, only this listing keeps its successor from starting beside it.
   */
  Listed list(PoolSpec pool);

  /** Asks for one instance by its id. That works even while a zone is down. */
  State instanceState(NodeSpec member);

  /** Lets an instance receive routed traffic. Idempotent. */
  Result allowForwarding(Instance instance);

  /** Lets the pool go on with a launch or a termination. */
  Result completeHook(PoolSpec pool, NodeSpec member, Hook hook);

  /** Removes both hooks from a pool, so that it no longer waits for the controller. Idempotent. */
  Result removeHooks(PoolSpec pool);

  /**
   * A running instance.
   *
   * @param networkInterface its primary one
   * @param ip the primary private IP of that interface; null: it has none
   * @param forwards whether that interface accepts routed traffic
   */
  record Instance(
      String id, String networkInterface, String zone, @Nullable String ip, boolean forwards) {}

  /** The result of listing a pool. */
  sealed interface Listed {
    record Running(List<Instance> instances) implements Listed {
      public Running {
        instances = List.copyOf(instances);
      }
    }

    record Unreadable(String detail) implements Listed {}
  }

  /** What the cloud says of one instance. */
  enum State {
    /** The instance may still run, even if it is shutting down. */
    EXISTS,
    TERMINATED,
    /** The cloud does not know the id: the instance is very new, or was terminated long ago. */
    UNLISTED,
    /** The cloud did not answer. */
    UNKNOWN
  }

  /** The moments at which a pool waits for the controller. */
  enum Hook {
    LAUNCH,
    TERMINATE;

    /** Returns how long a pool waits at most. It then abandons a launch, or ends a termination. */
    public Duration timeout() {
      return Duration.ofMinutes(this == LAUNCH ? 10 : 2);
    }
  }

  /** The result of a change. */
  sealed interface Result {
    record Done() implements Result {}

    /**
     * No hook waits for that instance now. The pool may have no such hook, the hook may be over, or
     * it may begin to wait in a moment: Auto Scaling gives the same answer for all three.
     */
    record NoHookWaiting() implements Result {}

    /** The next evaluation tries again. */
    record Failed(String detail) implements Result {}
  }
}
