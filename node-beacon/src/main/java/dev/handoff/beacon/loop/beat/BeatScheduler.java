package dev.handoff.beacon.loop.beat;

import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Reminders;
import dev.handoff.events.Schedule;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.SelfFencing;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to send each heartbeat. The scheduler waits for one heartbeat at a time. If the
 * status changes meanwhile, the next heartbeat reports the change. A heartbeat times out after one
 * interval (at least {@link #MIN_TIMEOUT}), but a late reply is still accepted.
 *
 * <ul>
 *   <li>An ordinary heartbeat follows the previous one after an interval.
 *   <li>An urgent heartbeat is sent immediately, and so is a due {@linkplain Reminders reminder}.
 *   <li>A failed heartbeat is retried at the fast rate (see below) up to {@link #MAX_FAST_RETRIES}
 *       times, and then at the normal interval.
 *   <li>With self-fencing, an unanswered heartbeat is resent before it times out, so that the node
 *       makes {@link #ATTEMPTS_BEFORE_SELF_FENCING} attempts before it has to stop its groups.
 *   <li>After reporting a failure, the beacon expects new orders, which arrive in the reply to a
 *       heartbeat. It therefore uses the fast rate for {@link #FAST_PERIOD}, or until the orders
 *       show that the handover is finished. The fast rate is one heartbeat every {@link
 *       #FAST_INTERVAL}, but at most ten per interval.
 *   <li>In quiet mode, which a healthy peer link allows, an ordinary heartbeat is delayed by a
 *       further {@link BeatSpec#quietDelay}.
 * </ul>
 */
public final class BeatScheduler {

  static final Duration FAST_INTERVAL = Duration.ofMillis(200);
  static final Duration FAST_PERIOD = Duration.ofSeconds(5);
  static final Duration MIN_TIMEOUT = Duration.ofMillis(200);

  /**
   * How many times a failed heartbeat is retried at the fast rate. The value is {@link
   * #FAST_PERIOD} divided by {@link #FAST_INTERVAL}.
   */
  static final int MAX_FAST_RETRIES = 25;

  /**
   * How many times the node tries to send a due heartbeat before self-fencing starts, if the store
   * never replies.
   */
  static final int ATTEMPTS_BEFORE_SELF_FENCING = 4;

  /**
   * The maximum number of unanswered heartbeats that are remembered, so that a late reply can still
   * be accepted.
   */
  private static final int MAX_UNANSWERED = 16;

  /**
   * How long heartbeats report that earlier ones have failed. It covers a scheduled run of the
   * controller, in case the run that the first of them invokes fails.
   */
  private static final Duration GAP_REPORT_TIME = Schedule.ONE_RUN;

  /** The send time and the content of a heartbeat. */
  record SentBeat(long atNanos, UrgentContent content) {}

  private final Map<Long, SentBeat> unansweredBeats = new LinkedHashMap<>();
  private final Reminders reminders = new Reminders();
  private long intervalNanos = Nanos.of(BeatSpec.DEFAULT.interval());

  /** The sequence number of the last heartbeat that was sent. */
  private long sequence;

  /** The sequence number of the heartbeat in flight, or zero if none is in flight. */
  private long inFlightSequence;

  /** The highest sequence number that the store has acknowledged. */
  private long highestAckedSequence;

  private UrgentContent lastReportedContent = UrgentContent.EMPTY;
  private boolean hasReported;
  private boolean dueNow;
  private long lastSentNanos;

  /**
   * The time at which the wait for a reply started. Resending an unanswered heartbeat does not
   * reset this time.
   */
  private long awaitedSinceNanos;

  /** The send time of the newest acknowledged heartbeat. */
  private long lastAckedSentAtNanos;

  /** The plan's {@code self-fencing.after}, or zero if self-fencing is turned off. */
  private long selfFencingAfterNanos;

  private long consecutiveFailures;
  private long firstAttemptNanos;

  /** The sequence number of the first heartbeat since the last acknowledged one. */
  private long firstAttemptSequence;

  /** The value of {@link #firstAttemptSequence} when heartbeats last failed for an interval. */
  private long gapSequence;

  private long gapReportedUntilNanos;
  private long fastUntilNanos;
  private long quietDelayNanos;
  private boolean quiet;

  /**
   * Creates a scheduler.
   *
   * @param nowNanos the machine's uptime, whose value in milliseconds is also the initial sequence
   *     number. The sequence number grows by less than one per millisecond, so it keeps growing
   *     across beacon restarts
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

  /** Makes the next heartbeat due as soon as no heartbeat is in flight. */
  public void sendNow() {
    dueNow = true;
  }

  /** Returns the content of the newest acknowledged heartbeat. */
  public UrgentContent lastReportedContent() {
    return lastReportedContent;
  }

  /**
   * Returns whether a heartbeat should be sent now.
   *
   * @param urgent whether the node has an urgent change to report
   */
  public boolean isDue(boolean urgent, long nowNanos) {
    return nowNanos >= nextWakeNanos(urgent);
  }

  /**
   * Returns the time at which the next heartbeat is due. If a heartbeat is in flight, returns the
   * time at which it must be resent or times out.
   */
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
   * Returns the time at which to resend an unanswered heartbeat, or {@link Nanos#NEVER} if
   * self-fencing is off or would start first.
   *
   * <p>With the default settings, a heartbeat on a hung connection times out just as {@code
   * self-fencing.after} ends. Without an earlier resend, a single lost packet would stop a healthy
   * service.
   */
  private long nextResendNanos() {
    long resendDelayNanos =
        Math.max(
            Nanos.of(MIN_TIMEOUT),
            (selfFencingAfterNanos - intervalNanos) / ATTEMPTS_BEFORE_SELF_FENCING);
    long atNanos = Math.max(lastSentNanos, lastAckedSentAtNanos + intervalNanos) + resendDelayNanos;
    return atNanos < lastAckedSentAtNanos + selfFencingAfterNanos ? atNanos : Nanos.NEVER;
  }

  /** Returns whether a whole interval has passed since the last heartbeat was sent. */
  public boolean isIntervalOver(long nowNanos) {
    return nowNanos >= Nanos.after(lastSentNanos, intervalNanos);
  }

  public boolean isUrgent(UrgentContent content) {
    return !hasReported || content.hasUrgentChangeSince(lastReportedContent);
  }

  /**
   * Returns whether the heartbeat that is about to be sent must invoke the controller. If so, this
   * method also schedules the next reminder, so call it only once per heartbeat.
   */
  public boolean consumeControllerTrigger(UrgentContent content, long nowNanos) {
    boolean changed = isUrgent(content);
    // Repeat the report of a change, in case the controller misses it. Skip the repeats if a peer
    // is unreachable and no new orders are expected. An unreachable peer makes this node invoke the
    // controller after every heartbeat timeout anyway.
    boolean needsAnswer =
        changed
            && (content.unreachablePeers().isEmpty()
                || content.expectsOrdersAfter(lastReportedContent));
    // Also invoke the controller if the previous heartbeat failed. While the store was down, a run
    // of the controller may have failed, or may never have been triggered.
    if (needsAnswer || isFailing()) {
      reminders.recordChangeSent(nowNanos);
    } else if (changed || nowNanos >= reminders.dueNanos()) {
      reminders.recordReminderSent(nowNanos);
    } else {
      return false;
    }
    return true;
  }

  /**
   * Makes the next heartbeat due immediately after the beacon was paused, even if a heartbeat is in
   * flight.
   */
  public void resetAfterPause() {
    inFlightSequence = 0;
    consecutiveFailures = 0;
    dueNow = true;
  }

  /** Returns whether the most recent attempt to send a heartbeat failed. */
  public boolean isFailing() {
    return consecutiveFailures > 0;
  }

  /** Marks the heartbeat in flight as failed if it has timed out. */
  public void advance(long nowNanos) {
    if (inFlightSequence != 0 && nowNanos >= replyDeadlineNanos()) {
      inFlightSequence = 0;
      consecutiveFailures++;
    }
  }

  public boolean hasFailedForAnInterval(long nowNanos) {
    return isFailing() && nowNanos - firstAttemptNanos >= intervalNanos;
  }

  /**
   * Returns the sequence number at which heartbeats began to fail, or null unless they have lately
   * failed for a whole interval.
   */
  public @Nullable Long firstFailedBeat(long nowNanos) {
    return nowNanos < gapReportedUntilNanos ? gapSequence : null;
  }

  /** Returns how long a heartbeat may take before it counts as failed. */
  public long timeoutNanos() {
    return Math.max(intervalNanos, Nanos.of(MIN_TIMEOUT));
  }

  public boolean isInFlight() {
    return inFlightSequence != 0;
  }

  /**
   * Records that a heartbeat is being sent.
   *
   * @return the sequence number for the heartbeat
   */
  public long recordBeatSent(UrgentContent content, long nowNanos) {
    sequence++;
    if (hasFailedForAnInterval(nowNanos)) {
      gapSequence = firstAttemptSequence;
      gapReportedUntilNanos = Nanos.after(nowNanos, GAP_REPORT_TIME);
    } else if (!isFailing() && !isInFlight()) {
      firstAttemptSequence = sequence;
    }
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
   * Records that the store has acknowledged a heartbeat.
   *
   * @return the heartbeat's send time, or {@link Nanos#NEVER} if the sequence number is unknown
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
   * Updates the reminders and the heartbeat rate after a reply has brought changed orders.
   *
   * @param busy whether further orders are expected, such as the start order that follows a backup
   *     order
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
