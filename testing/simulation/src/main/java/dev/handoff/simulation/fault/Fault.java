package dev.handoff.simulation.fault;

/**
 * One fault of a plan.
 *
 * @param atNanos when it begins, in nanoseconds of virtual time
 * @param lastingNanos its duration; zero for an instantaneous fault
 * @param cluster index of the affected cluster
 * @param node index of the affected node, for a node fault; or {@link #OWNER} or {@link #BACKUP}
 * @param strength probability or extent, from zero to one
 * @param choice a random number drawn with the plan, for any further choices
 * @param phases if positive, it begins only when a group of its cluster has changed its phase so
 *     many times since {@code atNanos}, or when the next such fault is due
 */
public record Fault(
    FaultKind kind,
    long atNanos,
    long lastingNanos,
    int cluster,
    int node,
    double strength,
    long choice,
    int phases) {

  /** Stands for the node that owns the cluster's first group when the fault begins. */
  public static final int OWNER = -1;

  /** Stands for the node after that one. */
  public static final int BACKUP = -2;

  /** Creates a fault that begins at its time. */
  public Fault(
      FaultKind kind,
      long atNanos,
      long lastingNanos,
      int cluster,
      int node,
      double strength,
      long choice) {
    this(kind, atNanos, lastingNanos, cluster, node, strength, choice, 0);
  }

  public long untilNanos() {
    return atNanos + lastingNanos;
  }

  /** Returns a copy with another duration. */
  public Fault withDuration(long nanos) {
    return new Fault(kind, atNanos, nanos, cluster, node, strength, choice, phases);
  }

  /** Returns a copy that affects another node. */
  public Fault withTarget(int otherCluster, int otherNode) {
    return new Fault(
        kind, atNanos, lastingNanos, otherCluster, otherNode, strength, choice, phases);
  }

  /** Returns a copy that waits for so many changes of a phase. */
  public Fault withPhases(int count) {
    return new Fault(kind, atNanos, lastingNanos, cluster, node, strength, choice, count);
  }

  /** Returns a copy that begins at this time, and waits for nothing. */
  public Fault withStart(long nanos) {
    return new Fault(kind, nanos, lastingNanos, cluster, node, strength, choice);
  }

  /** Returns an index below the given count. */
  public int choose(int of) {
    return (int) Math.floorMod(choice, (long) of);
  }
}
