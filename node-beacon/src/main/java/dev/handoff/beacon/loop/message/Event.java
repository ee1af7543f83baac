package dev.handoff.beacon.loop.message;

import dev.handoff.events.Notice;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An input of the loop. Task, reading and sequence numbers match those of the {@link Action}. A
 * result that is no longer expected is ignored.
 */
public sealed interface Event {

  /** Only time has passed. */
  record Tick() implements Event {}

  /** A plan was fetched, or found in the state directory when the beacon started. */
  record PlanArrived(Plan plan) implements Event {}

  /** The plan could not be fetched. The fetch is retried. */
  record PlanUnavailable(String detail) implements Event {}

  /**
   * The stored plan is invalid, or cannot be parsed. The current plan stays in force.
   *
   * @param why one human-readable line
   */
  record PlanRefused(String version, String why) implements Event {}

  /**
   * The store holds the beat.
   *
   * @param orders what the store held for this node afterwards; null: nothing yet
   */
  record BeatAcknowledged(long sequence, @Nullable Orders orders) implements Event {}

  /** The write failed, so it is unknown whether the store holds the beat. */
  record BeatFailed(long sequence, String detail) implements Event {}

  /**
   * The newest beats of the peers.
   *
   * @param beats of those that have one; in any order
   */
  record PeersRead(long reading, List<PeerBeat> beats) implements Event {
    public PeersRead {
      beats = List.copyOf(beats);
    }
  }

  /** The peers' beats could not be read, which says nothing about the peers. */
  record PeersUnreadable(long reading, String detail) implements Event {}

  /** An inspection has ended. */
  record Inspected(long task, InspectionResult finding) implements Event {}

  /** The start action has ended. The monitors decide whether the service works. */
  record StartEnded(long task, TaskResult outcome) implements Event {}

  /** The stop action has ended. {@link TaskResult.Ok} means that nothing of the service is left. */
  record StopEnded(long task, TaskResult outcome) implements Event {}

  /** A monitor has run. */
  record Monitored(long task, TaskResult outcome) implements Event {}

  /**
   * A supervised process has ended by itself.
   *
   * @param task the start that created it, or the inspection that found it
   * @param detail how it ended
   */
  record ProcessExited(long task, String detail) implements Event {}

  /**
   * A service under another supervisor, such as systemd, went down. Its monitors run at once, and
   * only their result counts.
   *
   * @param task the start that brought it up, or the inspection that found it
   */
  record WentDown(long task) implements Event {}

  /** A round of a probe has ended. */
  record Probed(long task, Measurement measurement) implements Event {}

  /**
   * A shutdown was requested.
   *
   * @param keepServices only the beacon is replaced: leave everything as it is
   */
  record ShutdownAsked(boolean keepServices) implements Event {}

  /** The link's socket is open. */
  record LinkOpened(LinkEndpoint endpoint) implements Event {}

  /** An authentic datagram arrived from the process with this endpoint. It may be a replay. */
  record PeerMessage(String node, LinkEndpoint from, LinkMessage message) implements Event {}

  /** A peer's kernel rejected a datagram: the machine is up, but no beacon listens. */
  record PeerRefused(String node) implements Event {}

  /**
   * The orders were read without a beat.
   *
   * @param orders null: there are none, or the read failed
   */
  record OrdersPolled(long task, @Nullable Orders orders) implements Event {}

  /**
   * The cloud's notice about this machine has changed.
   *
   * @param notice null: there is none
   */
  record Noticed(@Nullable Notice notice) implements Event {}

  /** A read at the beginning of a shutdown has found no orders for this node. */
  record OrdersGone() implements Event {}
}
