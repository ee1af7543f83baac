package dev.handoff.simulation.invariant;

import dev.handoff.events.spec.GroupSpec;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.ClientOutages.Outage;
import dev.handoff.simulation.invariant.Fact.ReportRead;
import dev.handoff.simulation.invariant.Fact.ReportRead.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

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
  private static final long TWO_SCHEDULED_RUNS_NANOS = Duration.ofSeconds(130).toNanos();

  /** How long a time that a wrong clock has stored can lie ahead of another wrong clock. */
  private static final long WRONG_CLOCK_EFFECT_NANOS = Duration.ofMinutes(20).toNanos();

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
      case ReportRead report ->
          clients.all().stream()
              .filter(outage -> outage.group().equals(report.group()))
              .forEach(outage -> check(outage, report, truth, violations));
      default -> {}
    }
  }

  private void check(Outage outage, ReportRead report, GroundTruth truth, Violations violations) {
    GroupSpec group = truth.initialSpec().group(outage.group()).orElseThrow();
    long tolerance = TimeLimits.recordTolerance(truth.initialSpec(), group).toNanos();
    long fromNanos = Math.max(report.knownSinceNanos(), outage.fromNanos());
    if (outage.toNanos() - fromNanos <= tolerance) {
      return;
    }
    List<Entry> entries =
        report.entries().stream()
            .filter(it -> it.fromNanos() <= outage.toNanos() && it.toNanos() > outage.fromNanos())
            .toList();
    List<FaultKind> near = faultsNear(outage);
    long excess = longestServedPart(fromNanos, outage.toNanos(), entries) - tolerance;
    if (excess <= 0) {
      boolean mustBeExact =
          near.size() <= 1
              && PLAIN.containsAll(near)
              && group.addresses().size() == 1
              && outage.fromNanos() > report.knownSinceNanos()
              && outage.toNanos() < violations.nowNanos() - tolerance;
      if (mustBeExact && !isExact(outage, entries, tolerance)) {
        violations.report(describe(outage, "is not recorded exactly", entries, near));
      }
    } else if (truth.wasControllerClockWrongSince(outage.fromNanos() - WRONG_CLOCK_EFFECT_NANOS)) {
      violations.excuse(Excuse.MISDATED);
    } else if (near.stream().anyMatch(FaultKind::delaysAHandover)
        && excess <= TWO_SCHEDULED_RUNS_NANOS) {
      violations.excuse(Excuse.SHORT_GAP);
    } else if (near.contains(FaultKind.ADDRESS_STRAYS)
        && (!entries.isEmpty() || hasStrayedAndReturned(outage, tolerance))
        && excess + tolerance <= TimeLimits.SCHEDULE_INTERVAL.toNanos()) {
      violations.excuse(Excuse.UNSEEN_DRIFT);
    } else {
      violations.report(describe(outage, "counts as served", entries, near));
    }
  }

  /** Returns whether something else has both taken the address away and brought it back. */
  private boolean hasStrayedAndReturned(Outage outage, long tolerance) {
    long[] moves =
        faults.stream()
            .filter(fault -> fault.kind() == FaultKind.ADDRESS_STRAYS)
            .mapToLong(Fault::atNanos)
            .filter(
                at -> at >= outage.fromNanos() - tolerance && at <= outage.toNanos() + tolerance)
            .toArray();
    return moves.length > 1
        && moves[0] <= outage.fromNanos()
        && moves[moves.length - 1] >= outage.toNanos();
  }

  private static boolean isExact(Outage outage, List<Entry> entries, long tolerance) {
    return entries.size() == 1
        && !entries.getFirst().unknown()
        && Math.abs(entries.getFirst().fromNanos() - outage.fromNanos()) <= tolerance
        && Math.abs(entries.getFirst().toNanos() - outage.toNanos()) <= tolerance;
  }

  private static long longestServedPart(long fromNanos, long toNanos, List<Entry> entries) {
    long longest = 0;
    long servedFrom = fromNanos;
    for (Entry entry : entries) {
      longest = Math.max(longest, entry.fromNanos() - servedFrom);
      servedFrom = Math.max(servedFrom, entry.toNanos());
    }
    return Math.max(longest, toNanos - servedFrom);
  }

  /** Returns the faults that were active during the outage, or in the two runs before it. */
  private List<FaultKind> faultsNear(Outage outage) {
    return faults.stream()
        .filter(fault ->
            fault.atNanos() <= outage.toNanos()
                && fault.untilNanos() >= outage.fromNanos() - TWO_SCHEDULED_RUNS_NANOS)
        .map(Fault::kind)
        .toList();
  }

  private static String describe(
      Outage outage, String verdict, List<Entry> entries, List<FaultKind> near) {
    return "the outage of %s from %s to %s %s; entries: %s; faults: %s"
        .formatted(
            outage.address(),
            Duration.ofNanos(outage.fromNanos()),
            Duration.ofNanos(outage.toNanos()),
            verdict,
            entries.stream().map(Entry::description).toList(),
            near);
  }
}
