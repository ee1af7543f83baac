package dev.handoff.beacon.loop;

import dev.handoff.events.spec.BeatSpec;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Schedules beats, one at a time. A change during a beat is reported by the next, which follows at
 * once. A beat times out after an interval (at least {@link #MIN_TIMEOUT}), but a late reply is
 * still accepted.
 *
 * <ul>
 *   <li>An ordinary beat follows the previous one after an interval.
 *   <li>An urgent beat is sent at once.
 *   <li>A failed beat is retried at the fast rate (below) up to {@link #MAX_RETRIES} times, then at
 *       the normal interval.
 *   <li>After reporting a failure the beacon expects orders, which arrive in the reply to a beat.
 *       For {@link #FAST_PERIOD}, or until newer orders arrive, it beats every {@link
 *       #FAST_INTERVAL}, but at most ten times per interval.
 *   <li>In quiet mode an ordinary beat is later by {@link BeatSpec#quietDelay}.
 * </ul>
 */
final class BeatScheduler {

  static final Duration FAST_INTERVAL = Duration.ofMillis(200);
  static final Duration FAST_PERIOD = Duration.ofSeconds(5);
  static final Duration MIN_TIMEOUT = Duration.ofMillis(200);

  /** {@link #FAST_PERIOD} divided by {@link #FAST_INTERVAL}. */
  static final int MAX_RETRIES = 25;

  /** How many timed-out beats can still be acknowledged. */
  private static final int MAX_UNANSWERED = 16;

  /** A beat that was sent. */
  record Sent(long at, Significance reported) {}

  private final Map<Long, Sent> unanswered = new LinkedHashMap<>();
  private long interval = Nanos.of(BeatSpec.DEFAULT.interval());

  /** Sequence of the last beat sent. */
  private long sequence;

  /** The beat in flight; zero if none. */
  private long inFlight;

  /** The highest acknowledged sequence. */
  private long acknowledged;

  private Significance reported = Significance.NOTHING;
  private boolean hasReported;
  private boolean dueNow;
  private long lastSent;
  private long failedInARow;
  private long firstAttempt;
  private long fastUntil;
  private long quietDelay;
  private boolean quiet;

  /**
   * Creates a scheduler.
   *
   * @param now also seeds the sequence, in milliseconds. The sequence grows by less than one per
   *     millisecond, so it keeps growing across beacon restarts
   */
  BeatScheduler(long now) {
    sequence = Duration.ofNanos(now).toMillis();
    lastSent = now;
  }

  void follow(BeatSpec beat) {
    interval = Nanos.of(beat.interval());
    quietDelay = Nanos.of(beat.quietDelay());
  }

  void quiet(boolean wanted) {
    quiet = wanted;
  }

  boolean isQuiet() {
    return quiet;
  }

  /** Makes the next beat due as soon as none is in flight. */
  void sendNow() {
    dueNow = true;
  }

  /** Returns the content of the newest acknowledged beat. */
  Significance reported() {
    return reported;
  }

  /** Whether a beat with this content is due. */
  boolean isDue(boolean urgent, long now) {
    return now >= nextWake(urgent);
  }

  /** Returns when a beat is due, or when the one in flight times out. */
  long nextWake(boolean urgent) {
    if (inFlight != 0) {
      return Nanos.after(lastSent, Math.max(interval, Nanos.of(MIN_TIMEOUT)));
    }
    if (dueNow) {
      return 0;
    }
    if (failedInARow > 0) {
      return Nanos.after(lastSent, retryDelay());
    }
    if (urgent) {
      return 0;
    }
    long ordinary = quiet ? interval + quietDelay : interval;
    return Nanos.after(lastSent, lastSent < fastUntil ? fastInterval() : ordinary);
  }

  /** Whether a whole interval has passed since the last beat was sent. */
  boolean isIntervalOver(long now) {
    return now >= Nanos.after(lastSent, interval);
  }

  boolean isUrgent(Significance content) {
    return !hasReported || content.isUrgentAfter(reported);
  }

  /** Makes the next beat due at once after a pause, even if one is in flight. */
  void reset() {
    inFlight = 0;
    failedInARow = 0;
    dueNow = true;
  }

  /** Whether the newest attempt to send has failed. */
  boolean isFailing() {
    return failedInARow > 0;
  }

  /** Fails the beat in flight if it has timed out. */
  void advance(long now) {
    if (inFlight != 0 && now >= nextWake(false)) {
      inFlight = 0;
      failedInARow++;
    }
  }

  boolean hasFailedForAnInterval(long now) {
    return isFailing() && now - firstAttempt >= interval;
  }

  boolean isInFlight() {
    return inFlight != 0;
  }

  /**
   * Notes that a beat is sent.
   *
   * @return its sequence
   */
  long send(Significance content, long now) {
    sequence++;
    inFlight = sequence;
    firstAttempt = isFailing() ? firstAttempt : now;
    lastSent = now;
    dueNow = false;
    unanswered.put(sequence, new Sent(now, content));
    if (unanswered.size() > MAX_UNANSWERED) {
      unanswered.remove(unanswered.keySet().iterator().next());
    }
    return sequence;
  }

  /**
   * Records an acknowledgement.
   *
   * @return when that beat was sent; {@link Nanos#NEVER} if it is not known
   */
  long acknowledged(long answered) {
    Sent sent = unanswered.remove(answered);
    if (sent == null) {
      return Nanos.NEVER;
    }
    ended(answered);
    failedInARow = 0;
    if (answered > acknowledged) {
      acknowledged = answered;
      if (sent.reported().hasNewFailureAfter(reported)) {
        fastUntil = Nanos.after(sent.at(), FAST_PERIOD);
      }
      reported = sent.reported();
      hasReported = true;
    }
    return sent.at();
  }

  void failed(long answered) {
    if (unanswered.remove(answered) != null && answered == inFlight) {
      failedInARow++;
      ended(answered);
    }
  }

  /** Returns to the normal interval. */
  void endFastPeriod() {
    fastUntil = 0;
  }

  private void ended(long answered) {
    if (answered == inFlight) {
      inFlight = 0;
    }
  }

  private long fastInterval() {
    return Math.min(interval, Math.max(Nanos.of(FAST_INTERVAL), interval / 10));
  }

  private long retryDelay() {
    return failedInARow <= MAX_RETRIES ? fastInterval() : interval;
  }
}
