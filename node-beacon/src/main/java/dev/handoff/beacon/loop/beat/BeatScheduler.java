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
 *   <li>A failed beat is retried at the fast rate (below) up to {@link #MAX_FAST_RETRIES} times,
 *       then at the normal interval.
 *   <li>With self-fencing, a beat without an answer is repeated before it times out, so that {@link
 *       #ATTEMPTS_BEFORE_SELF_FENCING} of them fit before the node has to stop its groups.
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
  static final int MAX_FAST_RETRIES = 25;

  /**
   * How many beats are sent between the end of an interval and self-fencing, if none is answered.
   */
  static final int ATTEMPTS_BEFORE_SELF_FENCING = 4;

  /** How many timed-out beats can still be acknowledged. */
  private static final int MAX_UNANSWERED = 16;

  /** A beat that was sent. */
  record SentBeat(long atNanos, UrgentContent content) {}

  private final Map<Long, SentBeat> unansweredBeats = new LinkedHashMap<>();
  private final Reminders reminders = new Reminders();
  private long intervalNanos = Nanos.of(BeatSpec.DEFAULT.interval());

  /** Sequence of the last beat sent. */
  private long sequence;

  /** The beat in flight; zero if none. */
  private long inFlightSequence;

  /** The highest acknowledged sequence. */
  private long highestAckedSequence;

  private UrgentContent lastReportedContent = UrgentContent.EMPTY;
  private boolean hasReported;
  private boolean dueNow;
  private long lastSentNanos;

  /** Since when an answer is awaited. Repeating the beat does not change that. */
  private long awaitedSinceNanos;

  /** When the newest acknowledged beat was sent. */
  private long lastAckedSentAtNanos;

  /** The plan's {@code self-fencing.after}; zero: the node does not fence itself. */
  private long selfFencingAfterNanos;

  private long consecutiveFailures;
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
    selfFencingAfterNanos =
        selfFencing.action() == SelfFencing.Action.IGNORE ? 0 : Nanos.of(selfFencing.after());
    intervalNanos = Nanos.of(beat.interval());
    quietDelayNanos = Nanos.of(beat.quietDelay());
  }

  public void setQuietMode(boolean enabled) {
    quiet = enabled;
  }

  boolean isQuiet() {
    return quiet;
  }

  /** Makes the next beat due as soon as none is in flight. */
  public void sendNow() {
    dueNow = true;
  }

  /** Returns the content of the newest acknowledged beat. */
  public UrgentContent lastReportedContent() {
    return lastReportedContent;
  }

  /** Whether a beat with this content is due. */
  public boolean isDue(boolean urgent, long nowNanos) {
    return nowNanos >= nextWakeNanos(urgent);
  }

  /** Returns when a beat is due, or when the one in flight times out. */
  public long nextWakeNanos(boolean urgent) {
    if (inFlightSequence != 0) {
      return Math.min(replyDeadlineNanos(), nextResendNanos());
    }
    if (dueNow) {
      return 0;
    }
    if (consecutiveFailures > 0) {
      return Nanos.after(lastSentNanos, retryDelayNanos());
    }
    if (urgent) {
      return 0;
    }
    long ordinaryNanos = quiet ? intervalNanos + quietDelayNanos : intervalNanos;
    long delayNanos = lastSentNanos < fastUntilNanos ? fastIntervalNanos() : ordinaryNanos;
    return Math.min(Nanos.after(lastSentNanos, delayNanos), reminders.dueNanos());
  }

  private long replyDeadlineNanos() {
    return Nanos.after(awaitedSinceNanos, timeoutNanos());
  }

  /**
   * One connection to the store hangs. By default that beat times out just as {@code
   * self-fencing.after} ends, so a single lost packet would stop a healthy service.
   */
  private long nextResendNanos() {
    long resendDelayNanos =
        Math.max(
            Nanos.of(MIN_TIMEOUT),
            (selfFencingAfterNanos - intervalNanos) / ATTEMPTS_BEFORE_SELF_FENCING);
    long atNanos = Math.max(lastSentNanos, lastAckedSentAtNanos + intervalNanos) + resendDelayNanos;
    return atNanos < lastAckedSentAtNanos + selfFencingAfterNanos ? atNanos : Nanos.NEVER;
  }

  /** Whether a whole interval has passed since the last beat was sent. */
  public boolean isIntervalOver(long nowNanos) {
    return nowNanos >= Nanos.after(lastSentNanos, intervalNanos);
  }

  public boolean isUrgent(UrgentContent content) {
    return !hasReported || content.hasUrgentChangeSince(lastReportedContent);
  }

  /**
   * Returns whether the beat that is sent now must trigger the controller, and notes that it does.
   */
  public boolean consumeControllerTrigger(UrgentContent content, long nowNanos) {
    boolean changed = isUrgent(content);
    // A silence is reported again after each timeout anyway.
    boolean needsAnswer =
        changed
            && (content.unreachablePeers().isEmpty()
                || content.expectsOrdersAfter(lastReportedContent));
    // The store was away, so an evaluation may have failed, or a reminder may be lost.
    if (needsAnswer || isFailing()) {
      reminders.recordChangeSent(nowNanos);
    } else if (changed || nowNanos >= reminders.dueNanos()) {
      reminders.recordReminderSent(nowNanos);
    } else {
      return false;
    }
    return true;
  }

  /** Makes the next beat due at once after a pause, even if one is in flight. */
  public void resetAfterPause() {
    inFlightSequence = 0;
    consecutiveFailures = 0;
    dueNow = true;
  }

  /** Whether the newest attempt to send has failed. */
  public boolean isFailing() {
    return consecutiveFailures > 0;
  }

  /** Fails the beat in flight if it has timed out. */
  public void advance(long nowNanos) {
    if (inFlightSequence != 0 && nowNanos >= replyDeadlineNanos()) {
      inFlightSequence = 0;
      consecutiveFailures++;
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
    return inFlightSequence != 0;
  }

  /**
   * Notes that a beat is sent.
   *
   * @return its sequence
   */
  public long recordBeatSent(UrgentContent content, long nowNanos) {
    sequence++;
    awaitedSinceNanos = isInFlight() ? awaitedSinceNanos : nowNanos;
    firstAttemptNanos = isFailing() ? firstAttemptNanos : awaitedSinceNanos;
    inFlightSequence = sequence;
    lastSentNanos = nowNanos;
    dueNow = false;
    unansweredBeats.put(sequence, new SentBeat(nowNanos, content));
    if (unansweredBeats.size() > MAX_UNANSWERED) {
      unansweredBeats.remove(unansweredBeats.keySet().iterator().next());
    }
    return sequence;
  }

  /**
   * Records an acknowledgement.
   *
   * @return when that beat was sent; {@link Nanos#NEVER} if it is not known
   */
  public long onBeatAcknowledged(long beatSequence) {
    SentBeat sent = unansweredBeats.remove(beatSequence);
    if (sent == null) {
      return Nanos.NEVER;
    }
    clearInFlightBeat(beatSequence);
    consecutiveFailures = 0;
    awaitedSinceNanos = lastSentNanos;
    if (beatSequence > highestAckedSequence) {
      highestAckedSequence = beatSequence;
      lastAckedSentAtNanos = sent.atNanos();
      if (sent.content().hasNewFailureSince(lastReportedContent)) {
        fastUntilNanos = Nanos.after(sent.atNanos(), FAST_PERIOD);
      }
      lastReportedContent = sent.content();
      hasReported = true;
    }
    return sent.atNanos();
  }

  public void onBeatFailed(long beatSequence) {
    if (unansweredBeats.remove(beatSequence) != null && beatSequence == inFlightSequence) {
      consecutiveFailures++;
      clearInFlightBeat(beatSequence);
    }
  }

  /**
   * Notes that the reply to a beat has brought other orders.
   *
   * @param busy whether more are to come, such as the start order after a backup order
   */
  public void onOrdersChanged(boolean busy, long sentAtNanos) {
    reminders.recordOrdersChanged(busy, sentAtNanos);
    if (!busy) {
      fastUntilNanos = 0;
    }
  }

  private void clearInFlightBeat(long beatSequence) {
    if (beatSequence == inFlightSequence) {
      inFlightSequence = 0;
    }
  }

  private long fastIntervalNanos() {
    return Math.min(intervalNanos, Math.max(Nanos.of(FAST_INTERVAL), intervalNanos / 10));
  }

  private long retryDelayNanos() {
    return consecutiveFailures <= MAX_FAST_RETRIES ? fastIntervalNanos() : intervalNanos;
  }
}
