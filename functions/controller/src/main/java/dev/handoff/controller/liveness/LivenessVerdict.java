package dev.handoff.controller.liveness;

import dev.handoff.events.Beat;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The liveness of one node. */
public sealed interface LivenessVerdict {

  /**
   * The node's beats advance, or nothing suggests a failure.
   *
   * @param failsafeWitness the peer that hears it while it cannot reach the store; usually null
   */
  record Alive(Beat beat, @Nullable String failsafeWitness) implements LivenessVerdict {
    /** Returns the verdict for a node whose own heartbeats reach the store. */
    public static Alive viaStore(Beat beat) {
      return new Alive(beat, null);
    }
  }

  /**
   * The node may have failed, but its beat looks fresh: clocks are skewed, or a peer's report is
   * old. It neither loses nor gets a group before a second read.
   *
   * @param recheckDelay the time until that read
   */
  record Suspect(Beat beat, Duration recheckDelay) implements LivenessVerdict {}

  /**
   * The node's beats have stopped, and the controller has confirmed that.
   *
   * @param beat the last beat; null: the stored text is malformed and does not change
   * @param malformedText the malformed text; empty if nothing or a valid beat is stored
   * @param unreachableFor the duration of the silence, as far as it is known
   * @param caveats what limits the conclusions from the silence; see {@link LinkEvidence}
   */
  record Unreachable(
      @Nullable Beat beat, String malformedText, Duration unreachableFor, Set<Caveat> caveats)
      implements LivenessVerdict {

    /** A reason not to treat an unreachable node as surely stopped. */
    public enum Caveat {
      /** Its self-fencing may not have stopped its services yet. */
      LEASE_MAY_LAST,
      /** Its next beat is not overdue yet, so the verdict rests on its peers' reports alone. */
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

  /** The node has never sent a beat. */
  record NeverHeard() implements LivenessVerdict {}

  /**
   * The node's beat could not be read: nothing may be concluded.
   *
   * @param recheckDelay the time after which an unchanged malformed beat allows a verdict; zero:
   *     the store did not answer, and no wait is known to help
   */
  record Unreadable(String detail, Duration recheckDelay) implements LivenessVerdict {

    /** Returns the verdict for a failed read that no known wait would resolve. */
    public static Unreadable withoutRecheck(String detail) {
      return new Unreadable(detail, Duration.ZERO);
    }
  }

  /** Returns the newest beat of a reachable node. */
  default Optional<Beat> heartbeatIfReachable() {
    return switch (this) {
      case Alive alive -> Optional.of(alive.beat());
      case Suspect suspect -> Optional.of(suspect.beat());
      case Unreachable _, ShutDown _, NeverHeard _, Unreadable _ -> Optional.empty();
    };
  }

  /** Returns the newest beat, also of a node that is offline. */
  default Optional<Beat> lastBeat() {
    return switch (this) {
      case Unreachable unreachable -> Optional.ofNullable(unreachable.beat());
      case ShutDown shutDown -> Optional.of(shutDown.beat());
      case Alive _, Suspect _, NeverHeard _, Unreadable _ -> heartbeatIfReachable();
    };
  }

  /** Whether a group may be given to this node. */
  default boolean canTakeGroups() {
    return this instanceof Alive;
  }

  /** Whether the node's groups may be taken over without its confirmation. */
  default boolean isOffline() {
    return this instanceof Unreachable || this instanceof ShutDown;
  }

  /** Whether the node is lost, but may still run its groups until a peer has released it. */
  default boolean mayStillHoldLease() {
    return false;
  }

  /**
   * Returns whether only the reports of peers say that the node is lost. That is no reason to power
   * it off.
   */
  default boolean isOnlyReportedLostByPeers() {
    return false;
  }

  /** Whether the node still beats and obeys, but has asked to be relieved of its groups. */
  default boolean isShuttingDown() {
    return heartbeatIfReachable().filter(beat -> beat.beacon().shuttingDown()).isPresent();
  }
}
