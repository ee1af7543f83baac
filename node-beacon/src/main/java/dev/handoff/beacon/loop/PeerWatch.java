package dev.handoff.beacon.loop;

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
final class PeerWatch {

  /** A read times out after an interval, or after this if it is longer. */
  static final Duration MIN_READ_TIMEOUT = Duration.ofMillis(200);

  private List<Plan.Peer> planned = List.of();

  /** The planned peers that should write every interval. */
  private List<Plan.Peer> peers = List.of();

  private long interval = Nanos.of(BeatSpec.DEFAULT.interval());
  private long timeout = Nanos.of(BeatSpec.DEFAULT.timeout());
  private final Map<String, LastSeen> lastSeen = new LinkedHashMap<>();

  /** The read in flight; zero if none. */
  private long reading;

  private long requestedAt;
  private long nextRegular;

  /** The last beat seen from one peer. */
  private record LastSeen(String boot, long sequence, long since, long confirmed) {
    long silence() {
      return Math.max(0, confirmed - since);
    }
  }

  void follow(List<Plan.Peer> watched, BeatSpec beat) {
    planned = List.copyOf(watched);
    interval = Nanos.of(beat.interval());
    timeout = Nanos.of(beat.timeout());
    watch(planned);
  }

  /** Leaves out the peers that write rarely on purpose. The link watches those. */
  void skipQuiet(PeerLink link) {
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
  long firstSeen(String node, BeatId beat) {
    for (Plan.Peer peer : peers) {
      LastSeen seen = lastSeen.get(peer.key());
      if (peer.node().equals(node)
          && seen != null
          && beat.equals(new BeatId(seen.boot(), seen.sequence()))) {
        return seen.since();
      }
    }
    return Nanos.NEVER;
  }

  void advance(long now, Outbox out) {
    if (!peers.isEmpty() && now >= nextWake()) {
      begin(now, out);
    }
  }

  /**
   * Starts a read with an ordinary beat, so that they can share a call, unless one is in flight.
   * Later reads stay aligned with the beats.
   */
  void accompanyBeat(long now, Outbox out) {
    if (!peers.isEmpty() && reading == 0) {
      begin(now, out);
    }
  }

  private void begin(long now, Outbox out) {
    reading = out.nextTask();
    requestedAt = now;
    nextRegular = Nanos.after(now, interval);
    out.add(new Action.ReadPeers(reading, peers));
  }

  void read(long answered, List<PeerBeat> beats, long now) {
    if (answered != reading) {
      return;
    }
    reading = 0;
    for (Plan.Peer peer : peers) {
      PeerBeat beat = beatOf(peer, beats);
      if (beat == null) {
        lastSeen.remove(peer.key());
      } else {
        lastSeen.merge(peer.key(), seenFirst(beat, now), (old, fresh) -> seenAgain(old, fresh));
      }
    }
  }

  void unreadable(long answered) {
    if (answered == reading) {
      reading = 0;
    }
  }

  /** Discards measurements after a pause and reads again. */
  void reset(long now) {
    lastSeen.clear();
    reading = 0;
    nextRegular = now;
  }

  /** Returns the peers whose beats have stopped. */
  List<MissedBeat> missed() {
    List<MissedBeat> missed = new ArrayList<>();
    for (Plan.Peer peer : peers) {
      LastSeen seen = lastSeen.get(peer.key());
      if (seen != null && seen.silence() >= timeout) {
        Duration silence = Duration.ofNanos(seen.silence());
        missed.add(new MissedBeat(peer.node(), seen.boot(), seen.sequence(), silence));
      }
    }
    return missed;
  }

  /** Returns when the next read is due. */
  long nextWake() {
    if (peers.isEmpty()) {
      return Nanos.NEVER;
    }
    if (reading != 0) {
      return Nanos.after(requestedAt, Math.max(interval, Nanos.of(MIN_READ_TIMEOUT)));
    }
    return Math.min(nextRegular, nextProof());
  }

  /** Returns the earliest time at which a read could prove a new timeout. */
  private long nextProof() {
    long first = Nanos.NEVER;
    for (LastSeen seen : lastSeen.values()) {
      long moment = Nanos.after(seen.since(), timeout);
      if (moment > requestedAt) {
        first = Math.min(first, moment);
      }
    }
    return first;
  }

  private LastSeen seenFirst(PeerBeat beat, long now) {
    return new LastSeen(beat.boot(), beat.sequence(), now, requestedAt);
  }

  private static LastSeen seenAgain(LastSeen old, LastSeen fresh) {
    boolean moved = !old.boot().equals(fresh.boot()) || old.sequence() != fresh.sequence();
    return moved ? fresh : new LastSeen(old.boot(), old.sequence(), old.since(), fresh.confirmed());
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
