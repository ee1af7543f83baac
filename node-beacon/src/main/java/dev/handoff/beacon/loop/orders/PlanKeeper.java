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
  static final Duration REFUSED_INTERVAL = Duration.ofSeconds(30);

  /** Timeout of a fetch. */
  public static final Duration FETCH_TIMEOUT = Duration.ofSeconds(5);

  private @Nullable Plan held;
  private @Nullable String wanted;
  private boolean fetching;
  private boolean unsaved;
  private long nextFetchNanos;

  /** Why the newest plan was refused; null: it was not. */
  private @Nullable String refusal;

  /** The last message about a fetch: it is not logged twice in a row. */
  private String logged = "";

  public @Nullable Plan held() {
    return held;
  }

  public String version() {
    return held == null ? "" : held.version();
  }

  /** Sets the version that the orders name. */
  public void want(String version) {
    if (!version.equals(wanted) && !fetching) {
      nextFetchNanos = 0;
    }
    wanted = version;
  }

  public void advance(long nowNanos, Outbox out) {
    if (wanted != null && nowNanos >= nextWakeNanos()) {
      fetching = true;
      nextFetchNanos = Nanos.after(nowNanos, FETCH_TIMEOUT);
      out.add(new Action.FetchPlan(wanted));
    }
  }

  /**
   * Handles a fetched plan.
   *
   * @return whether to adopt it
   */
  public boolean arrived(Plan plan, Identity self, long nowNanos, Outbox out) {
    ended(nowNanos);
    if (!plan.cluster().equals(self.cluster()) || !plan.node().equals(self.node())) {
      out.warn(
          "ignored a plan for node %s of cluster %s: this is %s of %s"
              .formatted(plan.node(), plan.cluster(), self.node(), self.cluster()));
      return false;
    }
    // A slow fetch, or a function that was paused, brings an earlier plan. The controller may have
    // seen a later one confirmed, and judges the node by it. And a plan from before a maintenance
    // would stop the groups that the orders no longer name.
    boolean unasked = held != null && wanted != null && !plan.version().equals(wanted);
    if (plan.version().equals(version()) || unasked) {
      return false;
    }
    held = plan;
    unsaved = true;
    refusal = null;
    logged = "";
    return true;
  }

  /** Forgets the version that the orders named. Returns the released plan, unless it is held. */
  public @Nullable Plan release() {
    wanted = null;
    Plan released = held == null ? null : held.withoutControl();
    return released == null || released.equals(held) ? null : released;
  }

  /**
   * Saves the plan if it is new. Call this only once the services that it drops are down: a beacon
   * that restarted with this plan would not know them, and leave them running.
   */
  public void save(Outbox out) {
    if (unsaved && held != null) {
      unsaved = false;
      out.add(new Action.SavePlan(held));
    }
  }

  /**
   * Handles a plan that is invalid or unreadable, and keeps the current one. If the orders have
   * named a newer plan meanwhile, that is fetched soon.
   */
  public void refused(String version, String why, long nowNanos, Outbox out) {
    ended(nowNanos);
    if (version.equals(wanted)) {
      nextFetchNanos = Nanos.after(nowNanos, REFUSED_INTERVAL);
    }
    String then = held == null ? "" : ", and keeps plan " + held.version();
    log("refused plan %s%s: %s".formatted(version, then, why), out);
    refusal = why;
  }

  /** Handles a plan that could not be fetched. */
  public void unavailable(String why, long nowNanos, Outbox out) {
    ended(nowNanos);
    log("the plan could not be fetched: " + why, out);
  }

  private void log(String text, Outbox out) {
    if (!text.equals(logged)) {
      out.warn(text);
      logged = text;
    }
  }

  /** Returns why the plan that the orders name was refused, or null. */
  public @Nullable String refusal() {
    return version().equals(wanted) ? null : refusal;
  }

  private void ended(long nowNanos) {
    if (fetching) {
      fetching = false;
      nextFetchNanos = Nanos.after(nowNanos, RETRY_INTERVAL);
    }
  }

  public long nextWakeNanos() {
    return wanted == null || wanted.equals(version()) ? Nanos.NEVER : nextFetchNanos;
  }
}
