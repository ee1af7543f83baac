package dev.handoff.beacon.loop.beat;

import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Reminders;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.SelfFencing;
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
 *   <li>An urgent beat is sent at once. So is one of the {@link Reminders}.
 *   <li>A failed beat is retried at the fast rate (below) up to {@link #MAX_RETRIES} times, then at
 *       the normal interval.
 *   <li>With self-fencing, a beat without an answer is repeated before it times out, so that {@link
 *       #ATTEMPTS} of them fit before the node has to stop its groups.
 *   <li>After reporting a failure the beacon expects orders, which arrive in the reply to a beat.
 *       For {@link #FAST_PERIOD}, or until orders end the handover, it beats every {@link
 *       #FAST_INTERVAL}, but at most ten times per interval.
 *   <li>In quiet mode an ordinary beat is later by {@link BeatSpec#quietDelay}.
 * </ul>
 */
public final class BeatScheduler {

  static final Duration FAST_INTERVAL = Duration.ofMillis(200);
  static final Duration FAST_PERIOD = Duration.ofSeconds(5);
  static final Duration MIN_TIMEOUT = Duration.ofMillis(200);

  /** {@link #FAST_PERIOD} divided by {@link #FAST_INTERVAL}. */
  static final int MAX_RETRIES = 25;

  /**
   * How many beats are sent between the end of an interval and self-fencing, if none is answered.
   */
  static final int ATTEMPTS = 4;

  /** How many timed-out beats can still be acknowledged. */
  private static final int MAX_UNANSWERED = 16;

  /** A beat that was sent. */
  record Sent(long atNanos, UrgentContent reported) {}

  private final Map<Long, Sent> unanswered = new LinkedHashMap<>();
  private final Reminders reminders = new Reminders();
  private long intervalNanos = Nanos.of(BeatSpec.DEFAULT.interval());

  /** Sequence of the last beat sent. */
  private long sequence;

  /** The beat in flight; zero if none. */
  private long inFlight;

  /** The highest acknowledged sequence. */
  private long acknowledged;

  private UrgentContent reported = UrgentContent.NOTHING;
  private boolean hasReported;
  private boolean dueNow;
  private long lastSentNanos;

  /** Since when an answer is awaited. Repeating the beat does not change that. */
  private long awaitedSinceNanos;

  /** When the newest acknowledged beat was sent. */
  private long contactNanos;

  /** The plan's {@code self-fencing.after}; zero: the node does not fence itself. */
  private long selfFencingNanos;

  private long failedInARow;
  private long firstAttemptNanos;
  private long fastUntilNanos;
  private long quietDelayNanos;
  private boolean quiet;

  /**
   * Creates a scheduler.
   *
   * @param nowNanos also seeds the sequence, in milliseconds. The sequence grows by less than one
   *     per millisecond, so it keeps growing across beacon restarts
   */
  public BeatScheduler(long nowNanos) {
    sequence = Duration.ofNanos(nowNanos).toMillis();
    lastSentNanos = nowNanos;
  }

  public void configure(BeatSpec beat, SelfFencing selfFencing) {
    selfFencingNanos =
        selfFencing.action() == SelfFencing.Action.IGNORE ? 0 : Nanos.of(selfFencing.after());
    intervalNanos = Nanos.of(beat.interval());
    quietDelayNanos = Nanos.of(beat.quietDelay());
  }

  public void quiet(boolean wanted) {
    quiet = wanted;
  }

  boolean isQuiet() {
    return quiet;
  }

  /** Makes the next beat due as soon as none is in flight. */
  public void sendNow() {
    dueNow = true;
  }

  /** Returns the content of the newest acknowledged beat. */
  public UrgentContent reported() {
    return reported;
  }

  /** Whether a beat with this content is due. */
  public boolean isDue(boolean urgent, long nowNanos) {
    return nowNanos >= nextWakeNanos(urgent);
  }

  /** Returns when a beat is due, or when the one in flight times out. */
  public long nextWakeNanos(boolean urgent) {
    if (inFlight != 0) {
      return Math.min(deadlineNanos(), repeatNanos());
    }
    if (dueNow) {
      return 0;
    }
    if (failedInARow > 0) {
      return Nanos.after(lastSentNanos, retryDelayNanos());
    }
    if (urgent) {
      return 0;
    }
    long ordinaryNanos = quiet ? intervalNanos + quietDelayNanos : intervalNanos;
    long delayNanos = lastSentNanos < fastUntilNanos ? fastIntervalNanos() : ordinaryNanos;
    return Math.min(Nanos.after(lastSentNanos, delayNanos), reminders.dueNanos());
  }

  private long deadlineNanos() {
    return Nanos.after(awaitedSinceNanos, timeoutNanos());
  }

  /**
   * One connection to the store hangs. By default that beat times out just as {@code
   * self-fencing.after} ends, so a single lost packet would stop a healthy service.
   */
  private long repeatNanos() {
    long pauseNanos =
        Math.max(Nanos.of(MIN_TIMEOUT), (selfFencingNanos - intervalNanos) / ATTEMPTS);
    long atNanos = Math.max(lastSentNanos, contactNanos + intervalNanos) + pauseNanos;
    return atNanos < contactNanos + selfFencingNanos ? atNanos : Nanos.NEVER;
  }

  /** Whether a whole interval has passed since the last beat was sent. */
  public boolean isIntervalOver(long nowNanos) {
    return nowNanos >= Nanos.after(lastSentNanos, intervalNanos);
  }

  public boolean isUrgent(UrgentContent content) {
    return !hasReported || content.isUrgentAfter(reported);
  }

  /**
   * Returns whether the beat that is sent now must trigger the controller, and notes that it does.
   */
  public boolean takeTrigger(UrgentContent content, long nowNanos) {
    boolean changed = isUrgent(content);
    // A silence is reported again after each timeout anyway.
    boolean news =
        changed && (content.silences().isEmpty() || content.expectsOrdersAfter(reported));
    // The store was away, so an evaluation may have failed, or a reminder may be lost.
    if (news || isFailing()) {
      reminders.newsSent(nowNanos);
    } else if (changed || nowNanos >= reminders.dueNanos()) {
      reminders.reminderSent(nowNanos);
    } else {
      return false;
    }
    return true;
  }

  /** Makes the next beat due at once after a pause, even if one is in flight. */
  public void reset() {
    inFlight = 0;
    failedInARow = 0;
    dueNow = true;
  }

  /** Whether the newest attempt to send has failed. */
  public boolean isFailing() {
    return failedInARow > 0;
  }

  /** Fails the beat in flight if it has timed out. */
  public void advance(long nowNanos) {
    if (inFlight != 0 && nowNanos >= deadlineNanos()) {
      inFlight = 0;
      failedInARow++;
    }
  }

  public boolean hasFailedForAnInterval(long nowNanos) {
    return isFailing() && nowNanos - firstAttemptNanos >= intervalNanos;
  }

  /** Returns how long a beat may take before it counts as failed. */
  public long timeoutNanos() {
    return Math.max(intervalNanos, Nanos.of(MIN_TIMEOUT));
  }

  public boolean isInFlight() {
    return inFlight != 0;
  }

  /**
   * Notes that a beat is sent.
   *
   * @return its sequence
   */
  public long send(UrgentContent content, long nowNanos) {
    sequence++;
    awaitedSinceNanos = isInFlight() ? awaitedSinceNanos : nowNanos;
    firstAttemptNanos = isFailing() ? firstAttemptNanos : awaitedSinceNanos;
    inFlight = sequence;
    lastSentNanos = nowNanos;
    dueNow = false;
    unanswered.put(sequence, new Sent(nowNanos, content));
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
  public long acknowledged(long answered) {
    Sent sent = unanswered.remove(answered);
    if (sent == null) {
      return Nanos.NEVER;
    }
    ended(answered);
    failedInARow = 0;
    awaitedSinceNanos = lastSentNanos;
    if (answered > acknowledged) {
      acknowledged = answered;
      contactNanos = sent.atNanos();
      if (sent.reported().hasNewFailureAfter(reported)) {
        fastUntilNanos = Nanos.after(sent.atNanos(), FAST_PERIOD);
      }
      reported = sent.reported();
      hasReported = true;
    }
    return sent.atNanos();
  }

  public void failed(long answered) {
    if (unanswered.remove(answered) != null && answered == inFlight) {
      failedInARow++;
      ended(answered);
    }
  }

  /**
   * Notes that the reply to a beat has brought other orders.
   *
   * @param busy whether more are to come, such as the start order after a backup order
   */
  public void ordersChanged(boolean busy, long sentAtNanos) {
    reminders.ordersChanged(busy, sentAtNanos);
    if (!busy) {
      fastUntilNanos = 0;
    }
  }

  private void ended(long answered) {
    if (answered == inFlight) {
      inFlight = 0;
    }
  }

  private long fastIntervalNanos() {
    return Math.min(intervalNanos, Math.max(Nanos.of(FAST_INTERVAL), intervalNanos / 10));
  }

  private long retryDelayNanos() {
    return failedInARow <= MAX_RETRIES ? fastIntervalNanos() : intervalNanos;
  }
}
