package dev.handoff.simulation.node;

import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.NodeGroundTruth;
import dev.handoff.simulation.node.SimulatedService.Health;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.port.Mailbox;
import dev.handoff.simulation.world.EventQueue;
import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Injects and ends the faults of one machine. */
public final class NodeFaultInjector {

  /** Drift stays within what the spec of self-fencing allows for. */
  private static final double MAX_DRIFT = 0.04;

  private static final long MAX_CLOCK_ERROR_MILLIS = Duration.ofMinutes(15).toMillis();

  private final Machine machine;
  private final Cloud cloud;
  private final EventQueue queue;
  private final ClusterSpec spec;

  /** Ends the current round of a fault that repeats; null: no such fault is active. */
  private @Nullable Runnable endRound;

  public NodeFaultInjector(Machine machine, Cloud cloud, ClusterSpec spec) {
    this.machine = machine;
    this.cloud = cloud;
    this.queue = cloud.queue();
    this.spec = spec;
  }

  /** Begins a fault. */
  public void begin(Fault fault) {
    if (fault.kind().isOfFirewall()) {
      machine.network().fault(fault.kind(), 1); // It is not counted, so it excuses nothing else.
      return;
    }
    machine.truth().adjustFaultCount(1, queue.nowNanos());
    switch (fault.kind()) {
      case NODE_CRASH, ZONE_LOSS -> machine.powerOff("loses power");
      case NODE_REBOOT -> {
        machine.powerOff("reboots");
        machine.powerOn();
      }
      case NODE_LEAVE -> machine.leave();
      case NODE_FREEZE -> machine.freeze(false);
      case NODE_PAUSE -> machine.freeze(true);
      case BEACON_CRASH -> machine.endBeacon();
      case BEACON_RESTARTS -> repeat(fault, machine::endBeacon, machine::startBeacon);
      case BEACON_STALLS -> repeat(fault, () -> machine.stall(1), () -> machine.stall(-1));
      case NODE_STALLS -> repeat(fault, () -> machine.freeze(false), machine::resume);
      case NODE_CLOCK_JUMP ->
          setWallError((long) ((fault.strength() * 2 - 1) * MAX_CLOCK_ERROR_MILLIS));
      case NODE_CLOCK_DRIFT ->
          machine.clock().rate(1 + (fault.strength() * 2 - 1) * MAX_DRIFT, queue.nowNanos());
      case GARBLED_BEAT -> garble();
      case EXTREME_BEAT -> writeExtremeBeat(fault);
      case FALSE_REPORT -> accusePeers();
      case PLAN_REFUSED -> machine.link().transport().newerPlans++;
      case PARTITION -> {
        machine.uplink().cut++;
        machine.network().fault(fault.kind(), 1);
      }
      case LINK_CUT, LINK_ONE_WAY, LINK_LOSES, LINK_DELAYS, LINK_REPLAYS, LINK_FORGED ->
          machine.network().fault(fault.kind(), 1);
      case CUT, STORE_OUTAGE -> machine.uplink().cut++;
      case DISK_FAILS -> machine.failDisk(1);
      case REPLIES_LOST -> machine.uplink().repliesLost++;
      case REPLIES_LATE -> machine.uplink().lateRepliesNanos.add(replyDelayNanos(fault));
      case PEERS_UNREADABLE -> machine.uplink().peersLost++;
      case PEERS_LATE -> machine.uplink().peersLate++;
      case SLOW_NETWORK -> machine.uplink().slow++;
      case SLOW_CALLS -> machine.uplink().slowCallsNanos.add(spec.beat().timeout().toNanos());
      case GATEWAY_LOST -> machine.truth().adjustGatewayFaultCount(1);
      case PROBE_BLIND -> machine.host().probesBlind++;
      case SERVICE_CRASH, SERVICE_HANGS -> {
        if (Election.isNeededBy(spec)) {
          failDatabase(fault.kind());
        } else {
          service(fault, 1);
        }
      }
      default -> service(fault, 1);
    }
    machine.noteImpairment();
  }

  /** Ends a fault. */
  public void end(Fault fault) {
    if (fault.kind().isOfFirewall()) {
      machine.network().fault(fault.kind(), -1);
      return;
    }
    machine.truth().adjustFaultCount(-1, queue.nowNanos());
    switch (fault.kind()) {
      case NODE_CRASH, ZONE_LOSS -> machine.powerOn();
      case NODE_LEAVE -> {
        machine.powerOff("is off");
        machine.powerOn();
      }
      case NODE_FREEZE, NODE_PAUSE -> machine.resume();
      case BEACON_CRASH -> machine.startBeacon();
      case BEACON_RESTARTS, BEACON_STALLS, NODE_STALLS -> stopRepeating();
      case NODE_CLOCK_JUMP -> setWallError(0);
      case NODE_CLOCK_DRIFT -> machine.clock().rate(1, queue.nowNanos());
      case PARTITION -> {
        machine.uplink().cut--;
        machine.network().fault(fault.kind(), -1);
      }
      case LINK_CUT, LINK_ONE_WAY, LINK_LOSES, LINK_DELAYS, LINK_REPLAYS, LINK_FORGED ->
          machine.network().fault(fault.kind(), -1);
      case CUT, STORE_OUTAGE -> machine.uplink().cut--;
      case DISK_FAILS -> machine.failDisk(-1);
      case REPLIES_LOST -> machine.uplink().repliesLost--;
      case REPLIES_LATE -> machine.uplink().lateRepliesNanos.remove(replyDelayNanos(fault));
      case PEERS_UNREADABLE -> machine.uplink().peersLost--;
      case PEERS_LATE -> machine.uplink().peersLate--;
      case SLOW_NETWORK -> machine.uplink().slow--;
      case SLOW_CALLS -> machine.uplink().slowCallsNanos.removeLast();
      case GATEWAY_LOST -> machine.truth().adjustGatewayFaultCount(-1);
      case PROBE_BLIND -> machine.host().probesBlind--;
      case PLAN_REFUSED -> machine.link().transport().newerPlans--;
      case NODE_REBOOT, GARBLED_BEAT, EXTREME_BEAT, FALSE_REPORT -> {}
      default -> service(fault, -1);
    }
    machine.noteImpairment();
  }

  /** A beat is acknowledged after two replies, so this is about the time that ends a lease. */
  private Long replyDelayNanos(Fault fault) {
    return (long) (spec.beat().interval().toNanos() * (0.25 + 1.25 * fault.strength()));
  }

  /** Interrupts something for up to two beat intervals, lets it run for up to two, and so on. */
  private void repeat(Fault fault, Runnable interrupt, Runnable restore) {
    round(new SeededRandom(fault.choice()), fault.strength(), interrupt, restore);
  }

  private void round(SeededRandom random, double strength, Runnable interrupt, Runnable restore) {
    long longestNanos = 2 * spec.beat().interval().toNanos();
    long interruptedNanos = random.between(0, (long) (strength * longestNanos));
    interrupt.run();
    endRound = restore;
    queue.after(
        interruptedNanos,
        () -> {
          if (endRound != null) {
            restore.run();
            endRound = () -> {};
          }
        });
    queue.after(
        interruptedNanos + random.between(1, longestNanos),
        () -> {
          if (endRound != null) {
            round(random, strength, interrupt, restore);
          }
        });
  }

  private void stopRepeating() {
    if (endRound != null) {
      endRound.run();
      endRound = null;
    }
  }

  private void setWallError(long millis) {
    machine.clock().setWallError(millis);
    machine.truth().wallClockWrong().set(millis != 0, queue.nowNanos());
  }

  private void garble() {
    Mailbox mailbox = cloud.mailbox(machine.key());
    Beat last = mailbox.beat();
    boolean keepsRunning =
        last != null
            && (last.leaving()
                || last.groups().stream().anyMatch(g -> g.progress() == Progress.UNMANAGED));
    if (keepsRunning) {
      machine.truth().recordLastReportOverwritten();
    }
    mailbox.garble();
  }

  /** Returns the beat that another process finds; empty: none could write to the store now. */
  private Optional<Beat> forgeable() {
    return Optional.ofNullable(cloud.mailbox(machine.key()).beat())
        .filter(beat -> !machine.hasNoBeacon() && machine.uplink().returns() && !beat.leaving());
  }

  private void writeExtremeBeat(Fault fault) {
    forgeable()
        .ifPresent(real -> {
          SeededRandom random = new SeededRandom(fault.choice());
          Beat beat = FalseBeats.extreme(real, random);
          if (!beat.resources().equals(real.resources())) {
            machine.truth().recordForgedFailures();
          }
          machine
              .link()
              .forge(random.chance(0.5) ? beat : FalseBeats.withFalseName(beat, spec, random));
        });
  }

  private void accusePeers() {
    List<Beat> peers =
        spec.nodes().stream()
            .filter(node -> !node.name().equals(machine.name()))
            .flatMap(node -> Stream.ofNullable(cloud.mailbox(Cloud.key(spec, node)).beat()))
            .toList();
    forgeable()
        .ifPresent(real -> {
          peers.forEach(peer ->
              cloud
                  .history()
                  .truth(spec.cluster())
                  .node(peer.node())
                  .recordFalselyReportedLost(queue.nowNanos()));
          machine.link().forge(FalseBeats.accusing(real, peers, LinkReport.State.LOST));
        });
  }

  /** A group that follows a primary has no program of its own. Its clients use the database. */
  private void failDatabase(FaultKind kind) {
    if (kind == FaultKind.SERVICE_CRASH) {
      machine.database().crash();
    } else {
      machine.database().hang();
    }
  }

  private static void countSlowness(List<Double> active, Fault fault, int step) {
    Double multiple = fault.strength() * FaultKind.MAX_SLOWNESS;
    if (step > 0) {
      active.add(multiple);
    } else {
      active.remove(multiple);
    }
  }

  private void service(Fault fault, int step) {
    List<Service> all =
        spec.groups().stream().map(GroupSpec::services).flatMap(List::stream).toList();
    if (all.isEmpty()) {
      return;
    }
    Service service = all.get(fault.choose(all.size()));
    SimulatedService state = machine.host().service(service);
    String name = NodeGroundTruth.nameOnMachine(service);
    switch (fault.kind()) {
      case SERVICE_CRASH -> {
        if (step > 0) {
          machine.host().crash(service);
        }
      }
      case SERVICE_HANGS -> {
        if (step > 0) {
          machine.host().degrade(service, Health.MUTE);
        }
      }
      case SERVICE_FAILS -> {
        if (step > 0) {
          machine.host().degrade(service, Health.BAD);
        }
      }
      case SERVICE_FLAPS -> {
        state.flaps += step;
        if (step > 0) {
          machine.host().crash(service);
        }
      }
      case FOREIGN_START -> {
        if (step > 0 && machine.observes(service)) {
          machine.host().startFromOutside(service);
        }
      }
      case FOREIGN_RESTART -> {
        if (step > 0) {
          machine.host().restartFromOutside(service);
        }
      }
      case SERVICE_AILS, SHARED_DEPENDENCY -> {
        machine.truth().recordServiceFailure(name);
        state.dependencyLost += step;
      }
      case FAILING_MONITORS -> {
        all.stream()
            .map(NodeGroundTruth::nameOnMachine)
            .forEach(machine.truth()::recordServiceFailure);
        machine.host().failingMonitors += step;
      }
      case START_FAILS -> state.startFails += step;
      case START_HANGS -> state.startHangs += step;
      case START_SLOW -> {
        machine.truth().recordServiceFailure(name);
        countSlowness(state.slowStarts, fault, step);
      }
      case STOP_SLOW -> countSlowness(state.slowStops, fault, step);
      case STOP_HANGS -> state.stopHangs += step;
      case STOP_FAILS -> {
        state.stopFails += step;
        machine.host().deliverKill(state);
        machine.truth().setUnkillable(name, state.stopFails > 0, queue.nowNanos());
      }
      case NO_PROCESSES -> {
        machine.host().processesRefused += step;
        all.stream()
            .map(NodeGroundTruth::nameOnMachine)
            .forEach(machine.truth()::recordServiceFailure);
        if (step > 0) {
          machine.host().crash(service);
        }
        // What needs a program to stop it cannot be stopped, and nothing shows that it has.
        for (Service each : all) {
          boolean stays =
              machine.host().needsAProcess(each) || machine.host().service(each).stopFails > 0;
          machine
              .truth()
              .setUnkillable(NodeGroundTruth.nameOnMachine(each), stays, queue.nowNanos());
        }
      }
      case CHECK_UNKNOWN -> state.unknown += step;
      default -> throw new IllegalArgumentException(fault.kind() + " is not a node fault");
    }
    if (step < 0) {
      machine.host().repairIfExternal(service);
    }
  }
}
