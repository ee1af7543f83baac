package dev.handoff.beacon.loop.lease;

import dev.handoff.beacon.loop.message.SavedLease;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.SelfFencing;
import org.jspecify.annotations.Nullable;

/**
 * The time for which this node may run exclusive services without hearing from the cluster.
 *
 * <pre>
 * renewed                 stop                             end   another node may start
 *    ├── self-fencing.after ──┼── services stop in order ──────┼──────┤
 *    ├────────────────────── heartbeat.timeout ────────────────────┤
 * </pre>
 *
 * <p>The lease is counted from when the last acknowledged heartbeat was <em>sent</em>, because the
 * controller may have seen nothing newer. Only a renewal moves the end to a later time. A pause, a
 * restart of the beacon and a new plan do not, because the other nodes keep counting meanwhile.
 */
public final class Lease {

  /**
   * A plan's self-fencing action, and how long after a renewal the services are stopped and killed.
   * Both durations are {@link Nanos#NEVER} if self-fencing is turned off.
   */
  private record Terms(SelfFencing.Action action, long stopAfterNanos, long endAfterNanos) {

    static final Terms NONE = new Terms(SelfFencing.Action.IGNORE, Nanos.NEVER, Nanos.NEVER);

    static Terms of(Plan plan) {
      SelfFencing rule = plan.selfFencing();
      long endAfterNanos = Nanos.of(SelfFencing.timeUntilKill(plan.beat().timeout()));
      return rule.action() == SelfFencing.Action.IGNORE
          ? NONE
          : new Terms(
              rule.action(), Math.min(Nanos.of(rule.after()), endAfterNanos), endAfterNanos);
    }

    Terms withStricterLimits(Terms other) {
      return new Terms(
          action == SelfFencing.Action.IGNORE ? other.action : action,
          Math.min(stopAfterNanos, other.stopAfterNanos),
          Math.min(endAfterNanos, other.endAfterNanos));
    }
  }

  /**
   * Whether this lease continues a lease that a previous beacon process saved since the machine
   * booted.
   */
  private final boolean inherited;

  private Terms terms = Terms.NONE;

  /** The lease settings of the newest plan, or null before the first plan arrives. */
  private @Nullable Terms newestPlanTerms;

  private long planArrivedAtNanos;

  /** Whether the store has acknowledged a heartbeat that reports the newest plan's version. */
  private boolean planReported;

  private long renewedAtNanos;
  private long stopAtNanos = Nanos.NEVER;
  private long endNanos = Nanos.NEVER;

  /** Whether self-fencing has been postponed since the last renewal of the lease. */
  private boolean postponed;

  /**
   * Creates a lease that continues the saved lease. If there is no saved lease, as after a reboot,
   * the new lease starts now.
   */
  Lease(@Nullable SavedLease saved, long nowNanos) {
    inherited = saved != null;
    renewedAtNanos = inherited ? 0 : nowNanos;
    if (saved != null) {
      stopAtNanos = saved.stopAtNanos();
      endNanos = saved.endNanos();
      postponed = saved.postponed();
    }
  }

  /**
   * Applies a plan's self-fencing timeouts. Shorter timeouts apply immediately. Longer timeouts
   * apply only after the store has acknowledged a heartbeat that reports the plan.
   */
  void configure(Plan plan, long nowNanos) {
    boolean isFirstPlan = newestPlanTerms == null;
    newestPlanTerms = Terms.of(plan);
    planArrivedAtNanos = nowNanos;
    planReported = false;
    // Use the shorter of the old and new timeouts until a heartbeat with the new plan is
    // acknowledged, because the controller may be using either plan. It uses the old plan if that
    // heartbeat is lost, and the new plan if only the reply is lost.
    terms = newestPlanTerms.withStricterLimits(terms);
    long fromNanos = isFirstPlan && !inherited ? renewedAtNanos : nowNanos;
    stopAtNanos = Math.min(stopAtNanos, Nanos.after(fromNanos, terms.stopAfterNanos));
    endNanos = Math.min(endNanos, Nanos.after(fromNanos, terms.endAfterNanos));
    if (isFirstPlan && inherited) {
      // Postpone self-fencing after a restart of the beacon, for example in an upgrade, because the
      // new process needs a few seconds to send its first heartbeat.
      postponeStop(Nanos.after(nowNanos, terms.stopAfterNanos));
    }
  }

  /**
   * Returns whether the stricter timeouts of a previous plan still apply. They do until the next
   * heartbeat is acknowledged.
   */
  public boolean usesPreviousPlanTerms() {
    return newestPlanTerms != null && !newestPlanTerms.equals(terms);
  }

  /**
   * Renews the lease from the send time of an acknowledged heartbeat. If the heartbeat reported the
   * newest plan, that plan's timeouts apply from now on.
   */
  void onBeatAcknowledged(long sentAtNanos) {
    if (newestPlanTerms != null && sentAtNanos >= planArrivedAtNanos) {
      terms = newestPlanTerms;
      planReported = true;
    }
    renew(sentAtNanos);
  }

  /**
   * Renews the lease from the given send time. The deadlines do not move while the node has no
   * plan, because the plan defines the lease's length.
   */
  public void renew(long sentAtNanos) {
    postponed &= sentAtNanos <= renewedAtNanos;
    renewedAtNanos = Math.max(renewedAtNanos, sentAtNanos);
    if (newestPlanTerms != null) {
      stopAtNanos = Math.max(stopAtNanos, Nanos.after(renewedAtNanos, terms.stopAfterNanos));
      endNanos = Math.max(endNanos, Nanos.after(renewedAtNanos, terms.endAfterNanos));
    }
  }

  /**
   * Postpones the self-fencing stop until the given time, but not beyond the end of the lease. This
   * lets a beacon that was paused or restarted try to renew the lease.
   *
   * <p>A postponement shortens the time for a graceful stop, so only one is allowed per renewal.
   * Otherwise a beacon that stalls or restarts repeatedly would never start to stop its services.
   */
  public void postponeStop(long untilNanos) {
    if (!postponed && untilNanos > stopAtNanos) {
      stopAtNanos = Math.min(untilNanos, endNanos);
      postponed = true;
    }
  }

  /**
   * Returns the self-fencing action that the node takes at {@link #stopAtNanos}, or {@code IGNORE}
   * if the node has no plan.
   */
  SelfFencing.Action action() {
    return terms.action;
  }

  boolean isPlanReported() {
    return planReported;
  }

  boolean hasPlan() {
    return newestPlanTerms != null;
  }

  long stopAtNanos() {
    return stopAtNanos;
  }

  long endNanos() {
    return endNanos;
  }

  public boolean isPostponed() {
    return postponed;
  }
}
