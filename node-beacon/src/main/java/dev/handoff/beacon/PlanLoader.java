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
    this.forbiddenChanges = new ForbiddenChanges(host::allowListViolation);
    this.events = events;
    this.log = log;
  }

  /** Posts the copy of the plan beside the lease, or else that of the disk, if it is valid. */
  void loadSavedPlan(Optional<Plan> copy) throws IOException {
    (copy.isPresent() ? copy : state.loadPlan())
        .filter(plan -> PlanChecks.findProblems(plan).isEmpty())
        .ifPresent(this::acceptPlan);
  }

  /** Returns the full names of the units in the newest plan. */
  Set<String> unitNames() {
    Plan plan = newestPlan;
    return plan == null ? Set.of() : ClusterUnits.allUnitNames(plan);
  }

  void releaseUnits() {
    callSystemd(host::releaseUnits);
  }

  /** Blocks until the store answers. */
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
    events.accept(new Event.PlanArrived(plan));
    Background.run(this::registerSystemdUnits);
  }

  /** Synchronized, so that systemd ends up with the newest plan. */
  private synchronized void registerSystemdUnits() {
    Plan plan = newestPlan;
    if (plan != null) {
      callSystemd(() -> host.manageUnits(plan));
    }
  }

  /** A call to systemd. Returns null on success. */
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
    // A released plan is not fetched: the loop derives it.
    if (!plan.equals(newestPlan)) {
      newestPlan = plan;
      Background.run(this::registerSystemdUnits);
    }
    unsavedPlan.set(plan);
    Background.run(this::flush);
  }

  /** Blocks until the plan that was saved last is on the disk, or has failed to get there. */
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
