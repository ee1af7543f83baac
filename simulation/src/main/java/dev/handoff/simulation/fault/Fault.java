package dev.handoff.simulation.fault;

/**
 * One fault of a plan.
 *
 * @param atNanos when it begins, in nanoseconds of virtual time
 * @param lastingNanos its duration; zero for an instantaneous fault
 * @param cluster index of the affected cluster
 * @param node index of the affected node, for a node fault
 * @param strength probability or extent, from zero to one
 * @param choice a random number drawn with the plan, for any further choices
 */
public record Fault(
    FaultKind kind,
    long atNanos,
    long lastingNanos,
    int cluster,
    int node,
    double strength,
    long choice) {

  public long untilNanos() {
    return atNanos + lastingNanos;
  }

  /** Returns a copy with another duration. */
  public Fault lasting(long nanos) {
    return new Fault(kind, atNanos, nanos, cluster, node, strength, choice);
  }

  /** Returns an index below the given count. */
  public int choose(int of) {
    return (int) Math.floorMod(choice, (long) of);
  }
}
