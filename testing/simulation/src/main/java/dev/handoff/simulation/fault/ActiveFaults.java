package dev.handoff.simulation.fault;

import dev.handoff.simulation.world.SeededRandom;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** The active faults that have no single target, each with its current probability. */
public final class ActiveFaults {

  private final Map<FaultKind, Fault> inForce = new EnumMap<>(FaultKind.class);

  public void begin(Fault fault) {
    inForce.put(fault.kind(), fault);
  }

  /** Ends a fault, unless a newer one of its kind has begun since. */
  public void end(Fault fault) {
    inForce.remove(fault.kind(), fault);
  }

  /** Whether a fault strikes now. */
  public boolean strikes(FaultKind kind, SeededRandom random) {
    if (inForce.isEmpty()) {
      return false;
    }
    Fault fault = inForce.get(kind);
    return fault != null && random.chance(fault.strength());
  }

  /** Returns the fault of a kind that is in force. */
  public Fault of(FaultKind kind) {
    return Objects.requireNonNull(inForce.get(kind));
  }

  /** Whether a fault of such a kind is in force. */
  public boolean any(Predicate<FaultKind> kind) {
    return inForce.keySet().stream().anyMatch(kind);
  }

  public void clear() {
    inForce.clear();
  }
}
