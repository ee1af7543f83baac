package dev.handoff.beacon.loop.orders;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.events.Plan;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node's current plan, and fetches a new plan when the orders name a different version.
 */
public final class PlanKeeper {

  /** Retry delay after a fetch failed or returned the wrong version. */
  static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /**
   * The delay before a refused plan is fetched again. The delay is long because only an operator
   * can fix the problem, with a new plan or a secret file.
   */
  static final Duration REFUSED_RETRY_INTERVAL = Duration.ofSeconds(30);

  /** The timeout for fetching a plan from the store. */
  public static final Duration FETCH_TIMEOUT = Duration.ofSeconds(5);

  private @Nullable Plan currentPlan;
  private @Nullable String requiredVersion;
  private boolean fetching;
  private boolean unsaved;
  private long nextFetchNanos;

  /** Why the newest plan was refused, or null if it was not refused. */
  private @Nullable String refusalReason;

  /** The last warning about a fetch, kept so that the same warning is not logged twice in a row. */
  private String lastWarning = "";

  public @Nullable Plan currentPlan() {
    return currentPlan;
  }

  public String version() {
    return currentPlan == null ? "" : currentPlan.version();
  }

  /**
   * Sets the plan version that the controller's orders require. The plan is fetched if the node
   * does not have it.
   */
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
   * Makes a plan the current plan, unless it is for another node, is already current, or is not the
   * required version.
   *
   * @return whether the plan was accepted, so that the caller must apply it
   */
  public boolean acceptPlan(Plan plan, Identity self, long nowNanos, Outbox out) {
    onFetchFinished(nowNanos);
    if (!plan.cluster().equals(self.cluster()) || !plan.node().equals(self.node())) {
      out.warn(
          "ignored a plan for node %s of cluster %s: this is %s of %s"
              .formatted(plan.node(), plan.cluster(), self.node(), self.cluster()));
      return false;
    }
    // Accept only the plan version that the orders require. A slow fetch or a paused controller can
    // deliver an old plan after the controller has started to rely on a newer one. An old plan
    // could also undo maintenance mode, and so stop running groups.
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

  /**
   * Stops fetching plans, because the node has left its cluster.
   *
   * @return a copy of the current plan that manages no service, or null if there is no plan or the
   *     current plan already equals that copy
   */
  public @Nullable Plan leaveCluster() {
    requiredVersion = null;
    Plan unmanagedPlan = currentPlan == null ? null : currentPlan.withoutControl();
    return unmanagedPlan == null || unmanagedPlan.equals(currentPlan) ? null : unmanagedPlan;
  }

  /**
   * Saves the current plan if it is not saved yet. Call this method only after the services that
   * the plan removes have stopped. Otherwise a beacon that restarts with this plan would not know
   * those services, and would leave them running.
   */
  public void savePlanIfNew(Outbox out) {
    if (unsaved && currentPlan != null) {
      unsaved = false;
      out.add(new Action.SavePlan(currentPlan));
    }
  }

  /**
   * Records that a fetched plan is invalid or unreadable, and keeps the current plan. If the orders
   * have named a newer version meanwhile, that version is fetched after the normal retry delay.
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

  /** Logs that the plan could not be fetched, and schedules a retry. */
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

  /**
   * Returns why the node refused the plan that its orders require, or null if it has not refused
   * that plan.
   */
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
