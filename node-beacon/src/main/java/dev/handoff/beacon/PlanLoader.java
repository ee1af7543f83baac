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
  private final ForbiddenChanges changes;
  private final Consumer<Event> events;
  private final Logger log;
  private final AtomicReference<@Nullable Plan> unsaved = new AtomicReference<>();
  private final Object disk = new Object();
  private volatile @Nullable Plan newest;

  PlanLoader(
      Transport transport, StateDirectory state, Host host, Consumer<Event> events, Logger log) {
    this.transport = transport;
    this.state = state;
    this.host = host;
    this.changes = new ForbiddenChanges(host::forbidden);
    this.events = events;
    this.log = log;
  }

  /** Posts the copy of the plan beside the lease, or else that of the disk, if it is valid. */
  void loadSaved(Optional<Plan> copy) throws IOException {
    (copy.isPresent() ? copy : state.plan())
        .filter(plan -> PlanChecks.problems(plan).isEmpty())
        .ifPresent(this::arrived);
  }

  /** Returns the full names of the units in the newest plan. */
  Set<String> namedUnits() {
    Plan plan = newest;
    return plan == null ? Set.of() : ClusterUnits.named(plan);
  }

  void releaseUnits() {
    callSystemd(host::releaseUnits);
  }

  /** Blocks until the store answers. */
  void fetch() {
    Event result = StoredPlan.fetch(transport);
    if (result instanceof Event.PlanArrived(Plan plan)) {
      changes
          .refusal(plan)
          .ifPresentOrElse(
              why -> events.accept(new Event.PlanRefused(plan.version(), why)),
              () -> arrived(plan));
    } else {
      events.accept(result);
    }
  }

  private void arrived(Plan plan) {
    newest = plan;
    changes.accepted(plan);
    host.configure(plan);
    FloatingAddresses.configure(plan);
    events.accept(new Event.PlanArrived(plan));
    Background.run(this::manageUnits);
  }

  /** Synchronized, so that systemd ends up with the newest plan. */
  private synchronized void manageUnits() {
    Plan plan = newest;
    if (plan != null) {
      callSystemd(() -> host.manageUnits(plan));
    }
  }

  /** A call to systemd. Returns null on success. */
  private interface SystemdCall {
    @Nullable String send() throws InterruptedException;
  }

  private void callSystemd(SystemdCall message) {
    try {
      String failure = message.send();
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
    if (!plan.equals(newest)) {
      newest = plan;
      Background.run(this::manageUnits);
    }
    unsaved.set(plan);
    Background.run(this::flush);
  }

  /** Blocks until the plan that was saved last is on the disk, or has failed to get there. */
  void flush() {
    synchronized (disk) {
      Plan plan = unsaved.getAndSet(null);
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
