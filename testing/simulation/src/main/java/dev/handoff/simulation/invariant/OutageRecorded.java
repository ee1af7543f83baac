package dev.handoff.simulation.invariant;

import dev.handoff.controller.history.Interruption;
import dev.handoff.controller.history.Interruptions;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.ClientOutages.Outage;
import dev.handoff.simulation.port.Cloud;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks invariant 19: the availability report counts no outage of a client as served. After a
 * crash, a power loss, a failed service or a planned move, it has exactly one entry for the outage,
 * with the right ends.
 */
final class OutageRecorded implements Invariant {

  /** The faults whose outages must be recorded exactly, if one of them comes alone. */
  private static final Set<FaultKind> PLAIN =
      EnumSet.of(
          FaultKind.NODE_CRASH,
          FaultKind.NODE_REBOOT,
          FaultKind.NODE_LEAVE,
          FaultKind.SERVICE_CRASH,
          FaultKind.SERVICE_HANGS,
          FaultKind.SERVICE_FAILS,
          FaultKind.SERVICE_AILS);

  /** How long the controller may be blind before the manual calls that time unknown. */
  private static final Duration TWO_SCHEDULED_RUNS = Duration.ofSeconds(130);

  private final ClientOutages clients = new ClientOutages();
  private final List<Fault> faults = new ArrayList<>();

  @Override
  public String name() {
    return "outage-recorded";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    clients.observe(fact, truth, violations.nowNanos());
    switch (fact) {
      case Fact.FaultBegan began -> faults.add(began.fault());
      case Fact.ReportRead(_, Interruptions report) ->
          clients.all().forEach(outage -> check(outage, report, truth, violations));
      default -> {}
    }
  }

  private void check(
      Outage outage, Interruptions report, GroundTruth truth, Violations violations) {
    ClusterSpec spec = truth.initialSpec();
    GroupSpec group = spec.group(outage.group()).orElseThrow();
    long knownNanos = report.knownSince(group.name()).map(it -> nanosOf(it)).orElse(Long.MAX_VALUE);
    long tolerance = TimeLimits.recordTolerance(spec, group).toNanos();
    if (outage.toNanos() - Math.max(knownNanos, outage.fromNanos()) <= tolerance) {
      return;
    }
    List<Interruption> entries =
        report.of(group.name()).stream()
            .filter(it -> nanosOf(it.since()) <= outage.toNanos() && endOf(it) > outage.fromNanos())
            .toList();
    List<FaultKind> near = faultsNear(outage);
    long served = longestServedPart(outage, knownNanos, entries);
    if (served > tolerance) {
      Excuse excuse = findExcuse(outage, near, served - tolerance, truth);
      if (excuse == null) {
        violations.report(
            "%s of %s count as served: %s; near: %s"
                .formatted(Duration.ofNanos(served), describe(outage), entries, near));
      } else {
        violations.excuse(excuse);
      }
    } else if (near.size() <= 1
        && PLAIN.containsAll(near)
        && group.addresses().size() == 1
        && outage.fromNanos() > knownNanos
        && outage.toNanos() < violations.nowNanos() - tolerance
        && !isExact(outage, entries, tolerance)) {
      violations.report(describe(outage) + " is recorded as " + entries + "; near: " + near);
    }
  }

  private static @Nullable Excuse findExcuse(
      Outage outage, List<FaultKind> near, long excessNanos, GroundTruth truth) {
    if (near.contains(FaultKind.FUNCTION_CLOCK)
        || truth.wasControllerClockWrongSince(
            outage.fromNanos() - Duration.ofMinutes(20).toNanos())) {
      return Excuse.MISDATED;
    }
    if (near.stream().anyMatch(FaultKind::delaysAHandover)
        && excessNanos <= TWO_SCHEDULED_RUNS.toNanos()) {
      return Excuse.SHORT_GAP;
    }
    return null;
  }

  private static boolean isExact(Outage outage, List<Interruption> entries, long tolerance) {
    return entries.size() == 1
        && entries.getFirst().kind() != Interruption.Kind.UNKNOWN
        && Math.abs(nanosOf(entries.getFirst().since()) - outage.fromNanos()) <= tolerance
        && Math.abs(endOf(entries.getFirst()) - outage.toNanos()) <= tolerance;
  }

  private static long longestServedPart(
      Outage outage, long knownNanos, List<Interruption> entries) {
    long longest = 0;
    long servedFrom = Math.max(knownNanos, outage.fromNanos());
    for (Interruption entry : entries) {
      longest = Math.max(longest, nanosOf(entry.since()) - servedFrom);
      servedFrom = Math.max(servedFrom, endOf(entry));
    }
    return Math.max(longest, outage.toNanos() - servedFrom);
  }

  /** Returns the faults that were active during the outage, or in the two runs before it. */
  private List<FaultKind> faultsNear(Outage outage) {
    return faults.stream()
        .filter(fault ->
            fault.atNanos() <= outage.toNanos()
                && fault.untilNanos() >= outage.fromNanos() - TWO_SCHEDULED_RUNS.toNanos())
        .map(Fault::kind)
        .toList();
  }

  private static String describe(Outage outage) {
    return "the outage of %s from %s to %s"
        .formatted(
            outage.address(),
            Cloud.BEGINNING.plusNanos(outage.fromNanos()),
            Cloud.BEGINNING.plusNanos(outage.toNanos()));
  }

  private static long endOf(Interruption entry) {
    return entry.until() == null ? Long.MAX_VALUE : nanosOf(entry.until());
  }

  private static long nanosOf(Instant time) {
    return Duration.between(Cloud.BEGINNING, time).toNanos();
  }
}
