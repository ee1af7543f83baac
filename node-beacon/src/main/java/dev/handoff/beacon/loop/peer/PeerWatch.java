package dev.handoff.beacon.loop.peer;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.Plan;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.spec.BeatSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects peers that have stopped sending heartbeats, by reading their heartbeats from the state
 * store.
 *
 * <p>The time without a heartbeat is measured on this node's clock. It runs from the <em>reply</em>
 * to the first read that showed the peer's newest heartbeat to the <em>request</em> of the latest
 * read, so that a slow read cannot make a live peer look dead. The heartbeats are read once per
 * interval, and again when a peer may have timed out. A peer is never reported because a read
 * failed, or if it has never sent a heartbeat.
 *
 * <p>The time does not count while this node's own reads or heartbeats fail, because the store may
 * be down for the peer too. Otherwise the first node to get through after an outage would report
 * all others.
 */
public final class PeerWatch {

  /**
   * The minimum timeout for reading the peers' heartbeats. The timeout is one heartbeat interval if
   * that is longer.
   */
  static final Duration MIN_READ_TIMEOUT = Duration.ofMillis(200);

  private List<Plan.Peer> peersInPlan = List.of();

  /**
   * The peers from the plan that are expected to write a heartbeat every interval, which excludes
   * the peers in quiet mode.
   */
  private List<Plan.Peer> watchedPeers = List.of();

  private long intervalNanos = Nanos.of(BeatSpec.DEFAULT.interval());
  private long timeoutNanos = Nanos.of(BeatSpec.DEFAULT.timeout());
  private final Map<String, LastSeen> lastSeen = new LinkedHashMap<>();

  /** The task number of the read in flight, or zero if none is in flight. */
  private long readTask;

  private long requestedAtNanos;
  private long nextRegularReadNanos;

  /**
   * The request time of the first read since the store last worked for this node, or {@link
   * Nanos#NEVER} if the latest read has shown that it works.
   */
  private long storeInDoubtSinceNanos = Nanos.NEVER;

  /**
   * A peer's newest heartbeat, with the times at which it was first seen and last confirmed to be
   * the newest.
   *
   * @param countedFromNanos the time at which it was first seen, plus the length of the store's
   *     outages since
   */
  private record LastSeen(
      String boot, long sequence, long firstSeenNanos, long countedFromNanos, long confirmedNanos) {
    long timeWithoutBeatNanos() {
      return Math.max(0, confirmedNanos - countedFromNanos);
    }
  }

  public void configure(List<Plan.Peer> watched, BeatSpec beat) {
    peersInPlan = List.copyOf(watched);
    intervalNanos = Nanos.of(beat.interval());
    timeoutNanos = Nanos.of(beat.timeout());
    setWatchedPeers(peersInPlan);
  }

  /**
   * Stops watching the peers that are in quiet mode, because they deliberately write fewer
   * heartbeats. The peer link detects their failures instead.
   */
  public void excludeQuietPeers(PeerLink link) {
    for (Plan.Peer peer : peersInPlan) {
      if (link.isQuiet(peer.node()) == watchedPeers.contains(peer)) {
        setWatchedPeers(peersInPlan.stream().filter(each -> !link.isQuiet(each.node())).toList());
        return;
      }
    }
  }

  private void setWatchedPeers(List<Plan.Peer> watched) {
    watchedPeers = watched;
    lastSeen.keySet().retainAll(watchedPeers.stream().map(Plan.Peer::key).toList());
  }

  /**
   * Returns the time at which this node first read the given heartbeat of a peer, or {@link
   * Nanos#NEVER} if that heartbeat is not the newest that it has read.
   */
  long firstSeenNanos(String node, BeatId beat) {
    for (Plan.Peer peer : watchedPeers) {
      LastSeen seen = lastSeen.get(peer.key());
      if (peer.node().equals(node)
          && seen != null
          && beat.equals(new BeatId(seen.boot(), seen.sequence()))) {
        return seen.firstSeenNanos();
      }
    }
    return Nanos.NEVER;
  }

  public void advance(long nowNanos, Outbox out) {
    if (!watchedPeers.isEmpty() && nowNanos >= nextWakeNanos()) {
      startReadingPeerBeats(nowNanos, out);
    }
  }

  /**
   * Starts a read of the peers' heartbeats while this node sends its own heartbeat, so that both
   * can share one call to the store. Later reads stay aligned with the heartbeats. Does nothing if
   * a read is in flight.
   */
  public void startReadWithBeat(long nowNanos, Outbox out) {
    if (!watchedPeers.isEmpty() && readTask == 0) {
      startReadingPeerBeats(nowNanos, out);
    }
  }

  private void startReadingPeerBeats(long nowNanos, Outbox out) {
    readTask = out.nextTask();
    requestedAtNanos = nowNanos;
    storeInDoubtSinceNanos = Math.min(storeInDoubtSinceNanos, nowNanos);
    nextRegularReadNanos = Nanos.after(nowNanos, intervalNanos);
    out.add(new Action.ReadPeers(readTask, watchedPeers));
  }

  /**
   * Records the heartbeats that a read has returned.
   *
   * @param areOwnBeatsFailing whether the last attempt to store this node's heartbeat has failed
   */
  public void onPeersRead(
      long task, List<PeerBeat> beats, boolean areOwnBeatsFailing, long nowNanos) {
    if (task != readTask) {
      return;
    }
    readTask = 0;
    for (Plan.Peer peer : watchedPeers) {
      PeerBeat beat = findBeatOfPeer(peer, beats);
      if (beat == null) {
        lastSeen.remove(peer.key());
      } else {
        lastSeen.merge(peer.key(), createLastSeen(beat, nowNanos), this::mergeLastSeen);
      }
    }
    storeInDoubtSinceNanos = areOwnBeatsFailing ? requestedAtNanos : Nanos.NEVER;
  }

  public void onReadFailed(long task) {
    if (task == readTask) {
      readTask = 0;
    }
  }

  /**
   * Forgets when the peers' heartbeats were seen and schedules an immediate read, because this
   * beacon was paused.
   */
  public void resetAfterPause(long nowNanos) {
    lastSeen.clear();
    readTask = 0;
    nextRegularReadNanos = nowNanos;
  }

  /** Returns the peers whose heartbeats have stopped. */
  public List<MissedBeat> unreachablePeers() {
    List<MissedBeat> missed = new ArrayList<>();
    for (Plan.Peer peer : watchedPeers) {
      LastSeen seen = lastSeen.get(peer.key());
      if (seen != null && seen.timeWithoutBeatNanos() >= timeoutNanos) {
        Duration silence = Duration.ofNanos(seen.timeWithoutBeatNanos());
        missed.add(new MissedBeat(peer.node(), seen.boot(), seen.sequence(), silence));
      }
    }
    return missed;
  }

  /** Returns when the next read is due. */
  public long nextWakeNanos() {
    if (watchedPeers.isEmpty()) {
      return Nanos.NEVER;
    }
    if (readTask != 0) {
      return Nanos.after(requestedAtNanos, Math.max(intervalNanos, Nanos.of(MIN_READ_TIMEOUT)));
    }
    return Math.min(nextRegularReadNanos, nextPeerTimeoutNanos());
  }

  /**
   * Returns the earliest time at which a new read could show that a peer's heartbeat has timed out.
   */
  private long nextPeerTimeoutNanos() {
    long firstNanos = Nanos.NEVER;
    for (LastSeen seen : lastSeen.values()) {
      long momentNanos = Nanos.after(seen.countedFromNanos(), timeoutNanos);
      if (momentNanos > requestedAtNanos) {
        firstNanos = Math.min(firstNanos, momentNanos);
      }
    }
    return firstNanos;
  }

  private LastSeen createLastSeen(PeerBeat beat, long nowNanos) {
    return new LastSeen(beat.boot(), beat.sequence(), nowNanos, nowNanos, requestedAtNanos);
  }

  private LastSeen mergeLastSeen(LastSeen old, LastSeen fresh) {
    if (!old.boot().equals(fresh.boot()) || old.sequence() != fresh.sequence()) {
      return fresh;
    }
    long outageNanos = requestedAtNanos - storeInDoubtSinceNanos;
    return new LastSeen(
        old.boot(),
        old.sequence(),
        old.firstSeenNanos(),
        old.countedFromNanos() + outageNanos,
        fresh.confirmedNanos());
  }

  private static @Nullable PeerBeat findBeatOfPeer(Plan.Peer peer, List<PeerBeat> beats) {
    for (PeerBeat beat : beats) {
      if (beat.key().equals(peer.key())) {
        return beat;
      }
    }
    return null;
  }
}
