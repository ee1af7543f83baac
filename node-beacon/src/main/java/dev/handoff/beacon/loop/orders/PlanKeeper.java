package dev.handoff.beacon.loop.orders;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Plan;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Holds the plan, and fetches the one that the orders name. */
public final class PlanKeeper {

  /** Retry delay after a fetch failed or returned the wrong version. */
  static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** Retry delay after a plan was refused. Only a new plan can help. */
  static final Duration REFUSED_RETRY_INTERVAL = Duration.ofSeconds(30);

  /** Timeout of a fetch. */
  public static final Duration FETCH_TIMEOUT = Duration.ofSeconds(5);

  private @Nullable Plan currentPlan;
  private @Nullable String requiredVersion;
  private boolean fetching;
  private boolean unsaved;
  private long nextFetchNanos;

  /** Why the newest plan was refused; null: it was not. */
  private @Nullable String refusalReason;

  /** The last message about a fetch: it is not logged twice in a row. */
  private String lastWarning = "";

  public @Nullable Plan currentPlan() {
    return currentPlan;
  }

  public String version() {
    return currentPlan == null ? "" : currentPlan.version();
  }

  /** Sets the version that the orders name. */
  public void setRequiredVersion(String version) {
    if (!version.equals(requiredVersion) && !fetching) {
      nextFetchNanos = 0;
    }
    requiredVersion = version;
  }

  public void advance(long nowNanos, Outbox out) {
    if (requiredVersion != null && nowNanos >= nextWakeNanos()) {
      fetching = true;
      nextFetchNanos = Nanos.after(nowNanos, FETCH_TIMEOUT);
      out.add(new Action.FetchPlan(requiredVersion));
    }
  }

  /**
   * Handles a fetched plan.
   *
   * @return whether to adopt it
   */
  public boolean acceptPlan(Plan plan, Identity self, long nowNanos, Outbox out) {
    onFetchFinished(nowNanos);
    if (!plan.cluster().equals(self.cluster()) || !plan.node().equals(self.node())) {
      out.warn(
          "ignored a plan for node %s of cluster %s: this is %s of %s"
              .formatted(plan.node(), plan.cluster(), self.node(), self.cluster()));
      return false;
    }
    // A slow fetch, or a function that was paused, brings an earlier plan. The controller may have
    // seen a later one confirmed, and judges the node by it. And a plan from before a maintenance
    // would stop the groups that the orders no longer name.
    boolean isWrongVersion =
        currentPlan != null && requiredVersion != null && !plan.version().equals(requiredVersion);
    if (plan.version().equals(version()) || isWrongVersion) {
      return false;
    }
    currentPlan = plan;
    unsaved = true;
    refusalReason = null;
    lastWarning = "";
    return true;
  }

  /** Forgets the version that the orders named. Returns the released plan, unless it is held. */
  public @Nullable Plan leaveCluster() {
    requiredVersion = null;
    Plan unmanagedPlan = currentPlan == null ? null : currentPlan.withoutControl();
    return unmanagedPlan == null || unmanagedPlan.equals(currentPlan) ? null : unmanagedPlan;
  }

  /**
   * Saves the plan if it is new. Call this only once the services that it drops are down: a beacon
   * that restarted with this plan would not know them, and leave them running.
   */
  public void savePlanIfNew(Outbox out) {
    if (unsaved && currentPlan != null) {
      unsaved = false;
      out.add(new Action.SavePlan(currentPlan));
    }
  }

  /**
   * Handles a plan that is invalid or unreadable, and keeps the current one. If the orders have
   * named a newer plan meanwhile, that is fetched soon.
   */
  public void onPlanRefused(String version, String reason, long nowNanos, Outbox out) {
    onFetchFinished(nowNanos);
    if (version.equals(requiredVersion)) {
      nextFetchNanos = Nanos.after(nowNanos, REFUSED_RETRY_INTERVAL);
    }
    String keptPlanSuffix = currentPlan == null ? "" : ", and keeps plan " + currentPlan.version();
    warnUnlessRepeated("refused plan %s%s: %s".formatted(version, keptPlanSuffix, reason), out);
    refusalReason = reason;
  }

  /** Handles a plan that could not be fetched. */
  public void onPlanUnavailable(String reason, long nowNanos, Outbox out) {
    onFetchFinished(nowNanos);
    warnUnlessRepeated("the plan could not be fetched: " + reason, out);
  }

  private void warnUnlessRepeated(String text, Outbox out) {
    if (!text.equals(lastWarning)) {
      out.warn(text);
      lastWarning = text;
    }
  }

  /** Returns why the plan that the orders name was refused, or null. */
  public @Nullable String refusalReason() {
    return version().equals(requiredVersion) ? null : refusalReason;
  }

  private void onFetchFinished(long nowNanos) {
    if (fetching) {
      fetching = false;
      nextFetchNanos = Nanos.after(nowNanos, RETRY_INTERVAL);
    }
  }

  public long nextWakeNanos() {
    return requiredVersion == null || requiredVersion.equals(version())
        ? Nanos.NEVER
        : nextFetchNanos;
  }
}
