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
 * Detects peers that have stopped beating.
 *
 * <p>The gap is measured on this node's clock, from the <em>reply</em> to the first read that
 * showed the peer's newest beat to the <em>request</em> of the last read. So a slow read cannot
 * hide a beat. Peers are read once per interval, and again when one may have timed out. A failed
 * read, or a peer that never sent a beat, proves nothing.
 */
public final class PeerWatch {

  /** A read times out after an interval, or after this if it is longer. */
  static final Duration MIN_READ_TIMEOUT = Duration.ofMillis(200);

  private List<Plan.Peer> planned = List.of();

  /** The planned peers that should write every interval. */
  private List<Plan.Peer> peers = List.of();

  private long intervalNanos = Nanos.of(BeatSpec.DEFAULT.interval());
  private long timeoutNanos = Nanos.of(BeatSpec.DEFAULT.timeout());
  private final Map<String, LastSeen> lastSeen = new LinkedHashMap<>();

  /** The read in flight; zero if none. */
  private long reading;

  private long requestedAtNanos;
  private long nextRegularNanos;

  /** The last beat seen from one peer. */
  private record LastSeen(String boot, long sequence, long sinceNanos, long confirmedNanos) {
    long silenceNanos() {
      return Math.max(0, confirmedNanos - sinceNanos);
    }
  }

  public void configure(List<Plan.Peer> watched, BeatSpec beat) {
    planned = List.copyOf(watched);
    intervalNanos = Nanos.of(beat.interval());
    timeoutNanos = Nanos.of(beat.timeout());
    watch(planned);
  }

  /** Leaves out the peers that write rarely on purpose. The link watches those. */
  public void skipQuiet(PeerLink link) {
    for (Plan.Peer peer : planned) {
      if (link.isQuiet(peer.node()) == peers.contains(peer)) {
        watch(planned.stream().filter(each -> !link.isQuiet(each.node())).toList());
        return;
      }
    }
  }

  private void watch(List<Plan.Peer> watched) {
    peers = watched;
    lastSeen.keySet().retainAll(peers.stream().map(Plan.Peer::key).toList());
  }

  /** Returns when a beat of a peer was first read; never: it is not the newest that was read. */
  long firstSeenNanos(String node, BeatId beat) {
    for (Plan.Peer peer : peers) {
      LastSeen seen = lastSeen.get(peer.key());
      if (peer.node().equals(node)
          && seen != null
          && beat.equals(new BeatId(seen.boot(), seen.sequence()))) {
        return seen.sinceNanos();
      }
    }
    return Nanos.NEVER;
  }

  public void advance(long nowNanos, Outbox out) {
    if (!peers.isEmpty() && nowNanos >= nextWakeNanos()) {
      begin(nowNanos, out);
    }
  }

  /**
   * Starts a read with an ordinary beat, so that they can share a call, unless one is in flight.
   * Later reads stay aligned with the beats.
   */
  public void accompanyBeat(long nowNanos, Outbox out) {
    if (!peers.isEmpty() && reading == 0) {
      begin(nowNanos, out);
    }
  }

  private void begin(long nowNanos, Outbox out) {
    reading = out.nextTask();
    requestedAtNanos = nowNanos;
    nextRegularNanos = Nanos.after(nowNanos, intervalNanos);
    out.add(new Action.ReadPeers(reading, peers));
  }

  public void read(long answered, List<PeerBeat> beats, long nowNanos) {
    if (answered != reading) {
      return;
    }
    reading = 0;
    for (Plan.Peer peer : peers) {
      PeerBeat beat = beatOf(peer, beats);
      if (beat == null) {
        lastSeen.remove(peer.key());
      } else {
        lastSeen.merge(
            peer.key(), seenFirst(beat, nowNanos), (old, fresh) -> seenAgain(old, fresh));
      }
    }
  }

  public void unreadable(long answered) {
    if (answered == reading) {
      reading = 0;
    }
  }

  /** Discards measurements after a pause and reads again. */
  public void reset(long nowNanos) {
    lastSeen.clear();
    reading = 0;
    nextRegularNanos = nowNanos;
  }

  /** Returns the peers whose beats have stopped. */
  public List<MissedBeat> missed() {
    List<MissedBeat> missed = new ArrayList<>();
    for (Plan.Peer peer : peers) {
      LastSeen seen = lastSeen.get(peer.key());
      if (seen != null && seen.silenceNanos() >= timeoutNanos) {
        Duration silence = Duration.ofNanos(seen.silenceNanos());
        missed.add(new MissedBeat(peer.node(), seen.boot(), seen.sequence(), silence));
      }
    }
    return missed;
  }

  /** Returns when the next read is due. */
  public long nextWakeNanos() {
    if (peers.isEmpty()) {
      return Nanos.NEVER;
    }
    if (reading != 0) {
      return Nanos.after(requestedAtNanos, Math.max(intervalNanos, Nanos.of(MIN_READ_TIMEOUT)));
    }
    return Math.min(nextRegularNanos, nextConfirmationNanos());
  }

  /** Returns the earliest time at which a read could prove a new timeout. */
  private long nextConfirmationNanos() {
    long firstNanos = Nanos.NEVER;
    for (LastSeen seen : lastSeen.values()) {
      long momentNanos = Nanos.after(seen.sinceNanos(), timeoutNanos);
      if (momentNanos > requestedAtNanos) {
        firstNanos = Math.min(firstNanos, momentNanos);
      }
    }
    return firstNanos;
  }

  private LastSeen seenFirst(PeerBeat beat, long nowNanos) {
    return new LastSeen(beat.boot(), beat.sequence(), nowNanos, requestedAtNanos);
  }

  private static LastSeen seenAgain(LastSeen old, LastSeen fresh) {
    boolean moved = !old.boot().equals(fresh.boot()) || old.sequence() != fresh.sequence();
    return moved
        ? fresh
        : new LastSeen(old.boot(), old.sequence(), old.sinceNanos(), fresh.confirmedNanos());
  }

  private static @Nullable PeerBeat beatOf(Plan.Peer peer, List<PeerBeat> beats) {
    for (PeerBeat beat : beats) {
      if (beat.key().equals(peer.key())) {
        return beat;
      }
    }
    return null;
  }
}
