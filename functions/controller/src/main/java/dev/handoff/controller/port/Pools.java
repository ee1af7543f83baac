package dev.handoff.controller.port;

import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives access to the cloud's instance pools (Auto Scaling groups) and their lifecycle hooks. Calls
 * are retried only briefly.
 */
public interface Pools {
  /** The implementation for a cloud without pools, in which no call succeeds. */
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
   * Lists the running instances of a pool that have the installation's tag. The result may be
   * outdated.
   *
   * <p>The result includes instances that are shutting down, because they may still run a group. If
   * a newly created record does not know such an instance, only this listing prevents the group
   * from starting on a second node.
   */
  Listed list(PoolSpec pool);

  /**
   * Looks up the state of one instance by its id. Unlike listing a pool, this lookup works even
   * while a zone is down.
   */
  State instanceState(NodeSpec member);

  /** Lets an instance receive routed traffic. Idempotent. */
  Result allowForwarding(Instance instance);

  /**
   * Completes a member's lifecycle hook, so that the pool continues with the launch or termination.
   */
  Result completeHook(PoolSpec pool, NodeSpec member, Hook hook);

  /** Removes both hooks from a pool, so that it no longer waits for the controller. Idempotent. */
  Result removeHooks(PoolSpec pool);

  /**
   * A running instance of a pool.
   *
   * @param networkInterface the id of the instance's primary network interface
   * @param ip the primary private IP of that interface, or null if it has none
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

  /** The state of one instance, as the cloud reports it. */
  enum State {
    /** The instance may still run, even if it is shutting down. */
    EXISTS,
    TERMINATED,
    /** The cloud does not know the id: the instance is very new, or was terminated long ago. */
    UNLISTED,
    /** The cloud did not answer. */
    UNKNOWN
  }

  /**
   * The lifecycle hooks, at which a pool pauses a launch or a termination to wait for the
   * controller.
   */
  enum Hook {
    LAUNCH,
    TERMINATE;

    /**
     * Returns how long a pool waits for this hook to be completed. After that time, the pool
     * abandons the launch or proceeds with the termination.
     */
    public Duration timeout() {
      return Duration.ofMinutes(this == LAUNCH ? 10 : 2);
    }
  }

  /** The result of a call that changes a pool or an instance. */
  sealed interface Result {
    record Done() implements Result {}

    /**
     * No lifecycle hook is waiting for the instance. Auto Scaling gives this answer in three cases:
     * the pool has no such hook, the hook has already ended, or the hook has not started yet.
     */
    record NoHookWaiting() implements Result {}

    /** The call failed. The next evaluation tries again. */
    record Failed(String detail) implements Result {}
  }
}
