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
 * <p>It counts from when the last acknowledged beat was <em>sent</em>, because the controller can
 * have seen nothing newer. Only a renewal moves the end to a later time. A pause, a restart of the
 * beacon and a new plan do not, because the other nodes keep counting meanwhile.
 */
public final class Lease {

  /** What a plan says about the lease. Both lengths are NEVER if self-fencing is ignored. */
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

  /** Whether an earlier beacon of this boot has left the times. */
  private final boolean inherited;

  private Terms terms = Terms.NONE;

  /** The terms of the newest plan; null before the first. */
  private @Nullable Terms newestPlanTerms;

  private long planArrivedAtNanos;

  /** Whether a beat that names the newest plan has been acknowledged. */
  private boolean planReported;

  private long renewedAtNanos;
  private long stopAtNanos = Nanos.NEVER;
  private long endNanos = Nanos.NEVER;

  /** Whether the stop was postponed since the last renewal. */
  private boolean postponed;

  /** Continues the saved lease. The first beacon of a boot has none, and counts from its start. */
  Lease(@Nullable SavedLease saved, long nowNanos) {
    inherited = saved != null;
    renewedAtNanos = inherited ? 0 : nowNanos;
    if (saved != null) {
      stopAtNanos = saved.stopAtNanos();
      endNanos = saved.endNanos();
      postponed = saved.postponed();
    }
  }

  /** Applies a plan's times: shorter ones at once, and longer ones once the store knows of them. */
  void configure(Plan plan, long nowNanos) {
    boolean isFirstPlan = newestPlanTerms == null;
    newestPlanTerms = Terms.of(plan);
    planArrivedAtNanos = nowNanos;
    planReported = false;
    // The node reads a plan with a longer timeout, and is cut off before it can report that. The
    // cluster may still judge it by the old one. With a shorter timeout, the report may arrive
    // although its reply is lost. So the stricter plan counts until a report is acknowledged.
    terms = newestPlanTerms.withStricterLimits(terms);
    long fromNanos = isFirstPlan && !inherited ? renewedAtNanos : nowNanos;
    stopAtNanos = Math.min(stopAtNanos, Nanos.after(fromNanos, terms.stopAfterNanos));
    endNanos = Math.min(endNanos, Nanos.after(fromNanos, terms.endAfterNanos));
    if (isFirstPlan && inherited) {
      // An upgrade replaces the beacon, and the new one needs some seconds for its first beat.
      postponeStop(Nanos.after(nowNanos, terms.stopAfterNanos));
    }
  }

  /** Whether the terms of an earlier plan last until the next acknowledged beat. */
  public boolean usesPreviousPlanTerms() {
    return newestPlanTerms != null && !newestPlanTerms.equals(terms);
  }

  /** Renews the lease by a beat that was sent at this time. */
  void onBeatAcknowledged(long sentAtNanos) {
    if (newestPlanTerms != null && sentAtNanos >= planArrivedAtNanos) {
      terms = newestPlanTerms;
      planReported = true;
    }
    renew(sentAtNanos);
  }

  /** Renews the lease from this time. Without a plan, the length is not known. */
  public void renew(long sentAtNanos) {
    postponed &= sentAtNanos <= renewedAtNanos;
    renewedAtNanos = Math.max(renewedAtNanos, sentAtNanos);
    if (newestPlanTerms != null) {
      stopAtNanos = Math.max(stopAtNanos, Nanos.after(renewedAtNanos, terms.stopAfterNanos));
      endNanos = Math.max(endNanos, Nanos.after(renewedAtNanos, terms.endAfterNanos));
    }
  }

  /**
   * Gives a beacon that could not send beats until this time to renew the lease. That shortens the
   * time for an orderly stop. So it is granted once: a beacon that stalls or restarts again and
   * again would otherwise never begin to stop.
   */
  public void postponeStop(long untilNanos) {
    if (!postponed && untilNanos > stopAtNanos) {
      stopAtNanos = Math.min(untilNanos, endNanos);
      postponed = true;
    }
  }

  /** Returns what the node does at {@link #stopAtNanos}. Without a plan, that is nothing. */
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
