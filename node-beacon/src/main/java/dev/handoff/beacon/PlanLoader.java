package dev.handoff.beacon;

import dev.handoff.beacon.host.Host;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.host.systemd.ClusterUnits;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.threads.Background;
import dev.handoff.beacon.transport.FloatingAddresses;
import dev.handoff.beacon.transport.StoredPlan;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.config.PlanChecks;
import dev.handoff.events.Plan;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Fetches, checks and saves plans, and registers their units with systemd. */
final class PlanLoader {

  private final Transport transport;
  private final StateDirectory state;
  private final Host host;
  private final ForbiddenChanges forbiddenChanges;
  private final Consumer<Event> events;
  private final Logger log;
  private final AtomicReference<@Nullable Plan> unsavedPlan = new AtomicReference<>();
  private final Object diskLock = new Object();
  private volatile @Nullable Plan newestPlan;

  PlanLoader(
      Transport transport, StateDirectory state, Host host, Consumer<Event> events, Logger log) {
    this.transport = transport;
    this.state = state;
    this.host = host;
    this.forbiddenChanges = new ForbiddenChanges(host::findRefusedSetting);
    this.events = events;
    this.log = log;
  }

  /**
   * Passes the saved plan to the loop, if a plan was saved and is valid.
   *
   * @param copy the copy that was saved next to the lease, or empty to read the plan from the state
   *     directory
   */
  void loadSavedPlan(Optional<Plan> copy) throws IOException {
    (copy.isPresent() ? copy : state.loadPlan())
        .filter(plan -> PlanChecks.findProblems(plan).isEmpty())
        .ifPresent(this::acceptPlan);
  }

  /** Returns the full names of the systemd units in the newest plan. */
  Set<String> unitNames() {
    Plan plan = newestPlan;
    return plan == null ? Set.of() : ClusterUnits.allUnitNames(plan);
  }

  void releaseUnits() {
    callSystemd(host::releaseUnits);
  }

  /**
   * Fetches this node's plan and posts the result to the loop as an event. Blocks until the store
   * answers.
   */
  void fetch() {
    Event result = StoredPlan.fetch(transport);
    if (result instanceof Event.PlanArrived(Plan plan)) {
      forbiddenChanges
          .refusalReason(plan)
          .ifPresentOrElse(
              why -> events.accept(new Event.PlanRefused(plan.version(), why)),
              () -> acceptPlan(plan));
    } else {
      events.accept(result);
    }
  }

  private void acceptPlan(Plan plan) {
    newestPlan = plan;
    forbiddenChanges.recordAcceptedPlan(plan);
    host.configure(plan);
    FloatingAddresses.configure(plan);
    Background.run(this::registerSystemdUnits);
    events.accept(new Event.PlanArrived(plan));
  }

  /**
   * Registers the newest plan's units with systemd. Synchronized, so that a concurrent call cannot
   * overwrite them with the units of an older plan.
   */
  private synchronized void registerSystemdUnits() {
    Plan plan = newestPlan;
    if (plan != null) {
      callSystemd(() -> host.manageUnits(plan));
    }
  }

  /** A call to systemd, which returns an error message, or null on success. */
  private interface SystemdCall {
    @Nullable String send() throws InterruptedException;
  }

  private void callSystemd(SystemdCall call) {
    try {
      String failure = call.send();
      if (failure != null) {
        log.warn("cannot register the cluster's units with systemd: " + failure);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Writes a plan to the disk in the background. */
  void save(Plan plan) {
    // Configure the host again if this plan did not come from the store, because
    // acceptPlan has not seen it. For example, when the cluster is destroyed, the loop creates its
    // own plan in order to stop managing the services.
    if (!plan.equals(newestPlan)) {
      newestPlan = plan;
      host.configure(plan);
      Background.run(this::registerSystemdUnits);
    }
    unsavedPlan.set(plan);
    Background.run(this::flush);
  }

  /**
   * Blocks until the plan that was last passed to {@link #save} has been written to disk, or the
   * write has failed.
   */
  void flush() {
    synchronized (diskLock) {
      Plan plan = unsavedPlan.getAndSet(null);
      try {
        if (plan != null) {
          state.savePlan(plan);
        }
      } catch (IOException e) {
        log.warn("cannot save the plan for the next start: " + e.getMessage());
      }
    }
  }
}
