package dev.handoff.controller.liveness;

import dev.handoff.events.Beat;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The controller's conclusion about whether one node is alive. */
public sealed interface LivenessVerdict {

  /**
   * The node is alive: its heartbeats keep arriving, or nothing suggests a failure.
   *
   * @param failsafeWitness the peer that still reaches the node while the node is cut off from the
   *     store (failsafe mode), or null if the node's own heartbeats arrive
   */
  record Alive(Beat beat, @Nullable String failsafeWitness) implements LivenessVerdict {
    /** Returns the verdict for a node whose own heartbeats reach the store. */
    public static Alive viaStore(Beat beat) {
      return new Alive(beat, null);
    }
  }

  /**
   * The node may have failed, but a second read of its heartbeat has to confirm that, because a
   * clock may be skewed or a peer's report may be outdated. Until that read, the node neither loses
   * nor gets a group.
   *
   * @param recheckDelay how long after the first read the second read is due
   */
  record Suspect(Beat beat, Duration recheckDelay) implements LivenessVerdict {}

  /**
   * The node's heartbeats have stopped, and the controller has confirmed that.
   *
   * @param beat the node's last heartbeat, or null if the stored heartbeat is malformed or was
   *     deleted
   * @param malformedText the stored text if it is malformed, or an empty string if the store has a
   *     valid heartbeat or none
   * @param unreachableFor how long the node is known to have sent no heartbeat
   * @param caveats the reasons why the node may nevertheless still be running, as determined by
   *     {@link LinkEvidence}
   */
  record Unreachable(
      @Nullable Beat beat, String malformedText, Duration unreachableFor, Set<Caveat> caveats)
      implements LivenessVerdict {

    /** A reason why an unreachable node may still be running its services. */
    public enum Caveat {
      /**
       * The node's lease may not have expired yet, so self-fencing may not have stopped the node's
       * services.
       */
      LEASE_MAY_LAST,
      /**
       * Only the node's peers report it as lost. The node's next heartbeat is not overdue yet, so
       * the controller cannot confirm their reports.
       */
      ONLY_REPORTED_BY_PEERS
    }

    public Unreachable {
      caveats = Set.copyOf(caveats);
    }

    /** Returns the verdict, without caveats, for a node whose last heartbeat was valid. */
    public static Unreachable afterBeat(Beat beat, Duration unreachableFor) {
      return new Unreachable(beat, "", unreachableFor, Set.of());
    }

    @Override
    public boolean mayStillHoldLease() {
      return caveats.contains(Caveat.LEASE_MAY_LAST);
    }

    @Override
    public boolean isOnlyReportedLostByPeers() {
      return caveats.contains(Caveat.ONLY_REPORTED_BY_PEERS);
    }
  }

  /** The node has announced its shutdown, and has stopped its services. */
  record ShutDown(Beat beat) implements LivenessVerdict {}

  /** The node has never sent a heartbeat. */
  record NeverHeard() implements LivenessVerdict {}

  /**
   * The node's heartbeat could not be read, so the controller does not know whether the node is
   * alive.
   *
   * @param recheckDelay how long a malformed heartbeat must stay unchanged before the node counts
   *     as unreachable, or zero if no wait is known to help, for example because the store did not
   *     answer
   */
  record Unreadable(String detail, Duration recheckDelay) implements LivenessVerdict {

    /**
     * Returns the verdict for a node whose heartbeat could not be read, without requesting a second
     * read.
     */
    public static Unreadable withoutRecheck(String detail) {
      return new Unreadable(detail, Duration.ZERO);
    }
  }

  /**
   * Returns the node's newest heartbeat if the node is alive or only suspect, and otherwise empty.
   */
  default Optional<Beat> heartbeatIfReachable() {
    return switch (this) {
      case Alive alive -> Optional.of(alive.beat());
      case Suspect suspect -> Optional.of(suspect.beat());
      case Unreachable _, ShutDown _, NeverHeard _, Unreadable _ -> Optional.empty();
    };
  }

  /**
   * Returns the node's newest heartbeat even if the node is offline, or empty if no valid heartbeat
   * was read.
   */
  default Optional<Beat> lastBeat() {
    return switch (this) {
      case Unreachable unreachable -> Optional.ofNullable(unreachable.beat());
      case ShutDown shutDown -> Optional.of(shutDown.beat());
      case Alive _, Suspect _, NeverHeard _, Unreadable _ -> heartbeatIfReachable();
    };
  }

  /**
   * Returns whether a group may be moved to this node, which requires that the node is alive and
   * not suspect.
   */
  default boolean canTakeGroups() {
    return this instanceof Alive;
  }

  /**
   * Returns whether the node is unreachable or has shut down. Its groups may then be taken over
   * without its confirmation.
   */
  default boolean isOffline() {
    return this instanceof Unreachable || this instanceof ShutDown;
  }

  /**
   * Returns whether the node is unreachable but may still be running its groups, because no peer
   * has reported yet that the node's lease has expired.
   */
  default boolean mayStillHoldLease() {
    return false;
  }

  /**
   * Returns whether the node counts as lost only because its peers report it as lost. Their reports
   * alone do not justify powering the node off.
   */
  default boolean isOnlyReportedLostByPeers() {
    return false;
  }

  /**
   * Returns whether the node is shutting down and has asked for its groups to be moved away.
   * Meanwhile, the node still sends heartbeats and follows its orders.
   */
  default boolean isShuttingDown() {
    return heartbeatIfReachable().filter(beat -> beat.beacon().shuttingDown()).isPresent();
  }
}
