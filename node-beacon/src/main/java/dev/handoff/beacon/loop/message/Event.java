package dev.handoff.beacon.loop.message;

import dev.handoff.events.Notice;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.link.LinkEndpoint;
import dev.handoff.events.link.LinkMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An input of the beacon's loop. An event that reports the result of an {@link Action} has the same
 * {@code task}, {@code reading} or {@code sequence} number as that action. The loop ignores a
 * result that it no longer expects.
 */
public sealed interface Event {

  /** A timer wake-up, which lets the loop run the work that has become due. */
  record Tick() implements Event {}

  /** A plan was fetched, or found in the state directory when the beacon started. */
  record PlanArrived(Plan plan) implements Event {}

  /** The plan could not be fetched. The fetch is retried. */
  record PlanUnavailable(String detail) implements Event {}

  /**
   * The stored plan is invalid, or cannot be parsed. The current plan stays in force.
   *
   * @param why the reason, as one human-readable line
   */
  record PlanRefused(String version, String why) implements Event {}

  /**
   * The state store has saved a heartbeat.
   *
   * @param orders this node's orders in the store after the write, or null if the store has none
   */
  record BeatAcknowledged(long sequence, @Nullable Orders orders) implements Event {}

  /**
   * The write of a heartbeat failed, so it is unknown whether the store has saved the heartbeat.
   */
  record BeatFailed(long sequence, String detail) implements Event {}

  /**
   * The peers' newest heartbeats were read from the store.
   *
   * @param beats one entry for each peer that has a heartbeat, in any order
   */
  record PeersRead(long reading, List<PeerBeat> beats) implements Event {
    public PeersRead {
      beats = List.copyOf(beats);
    }
  }

  /** The peers' heartbeats could not be read. This does not mean that the peers have failed. */
  record PeersUnreadable(long reading, String detail) implements Event {}

  /** An inspection, which finds out whether a service is running, has finished. */
  record Inspected(long task, InspectionResult finding) implements Event {}

  /** The start action has ended. The monitors decide whether the service works. */
  record StartEnded(long task, TaskResult outcome) implements Event {}

  /**
   * A service's stop action has finished. {@link TaskResult.Ok} means that the service has stopped
   * completely.
   */
  record StopEnded(long task, TaskResult outcome) implements Event {}

  /** One run of a monitor has finished. */
  record Monitored(long task, TaskResult outcome) implements Event {}

  /**
   * A supervised process has exited without being asked to stop.
   *
   * @param task the task number of the start that created the process, or of the inspection that
   *     found it
   * @param detail a description of how the process exited
   */
  record ProcessExited(long task, String detail) implements Event {}

  /**
   * Another supervisor, such as systemd, reports that a service went down. The service's monitors
   * then run immediately, and their result decides whether it has failed.
   *
   * @param task the task number of the service's start, or of the inspection that found it running
   */
  record WentDown(long task) implements Event {}

  /**
   * Another supervisor, such as systemd, has restarted a service, for example in a deployment. That
   * can be so quick that no monitor notices it.
   *
   * @param task the task number of the service's start, or of the inspection that found it running
   */
  record Restarted(long task) implements Event {}

  /** One run of a probe has finished. */
  record Probed(long task, Measurement measurement) implements Event {}

  /**
   * A shutdown was requested.
   *
   * @param keepServices whether to leave the services running, because only the beacon is being
   *     replaced
   */
  record ShutdownAsked(boolean keepServices) implements Event {}

  /** The peer link's UDP socket has been opened. */
  record LinkOpened(LinkEndpoint endpoint) implements Event {}

  /**
   * An authenticated datagram has arrived from the peer's beacon at the given endpoint. The
   * datagram may still be a replay.
   */
  record PeerMessage(String node, LinkEndpoint from, LinkMessage message) implements Event {}

  /** A peer's kernel rejected a datagram: the machine is up, but no beacon listens. */
  record PeerRefused(String node) implements Event {}

  /**
   * A poll for orders between two heartbeats has finished.
   *
   * @param orders this node's orders, or null if there are none or the read failed
   */
  record OrdersPolled(long task, @Nullable Orders orders) implements Event {}

  /**
   * The cloud's notice about this machine has changed.
   *
   * @param notice the current notice, or null if there is none
   */
  record Noticed(@Nullable Notice notice) implements Event {}

  /**
   * The beacon has found at the start of a shutdown that the store no longer has orders for this
   * node.
   */
  record OrdersGone() implements Event {}
}
