package dev.handoff.init.cost;

import dev.handoff.init.cost.Cost.Line;
import java.time.Duration;
import java.util.List;

/** The hourly cost of an acceptance run on Oracle Cloud. */
public final class OciRunCost {

  private static final int INSTANCES = 3;
  private static final int GIGABYTES_OF_MEMORY = 4;
  private static final double GIGABYTES_OF_DISK = 47;
  private static final int NODES = 2;
  private static final Duration BEAT = Duration.ofSeconds(2);

  private OciRunCost() {}

  /** Calculates the cost. Oracle bills instances by the second. Public addresses are free. */
  public static Cost ofAnHour() {
    double hours = Cost.MONTH.toHours();
    return new Cost(
        List.of(
            Line.of("nodes and client, processors", INSTANCES, OciPrice.PROCESSOR),
            Line.of("nodes and client, memory", INSTANCES * GIGABYTES_OF_MEMORY, OciPrice.MEMORY),
            Line.of("their disks", INSTANCES * GIGABYTES_OF_DISK / hours, OciPrice.DISK),
            new Line(
                "the installation (see 'handoff cost --cloud oci')",
                1,
                "hours",
                "prorated monthly cost",
                OciCost.of(new Traffic(NODES, BEAT, true)).usd() / hours,
                false)),
        "list prices of Oracle Cloud found in " + OciPrice.AS_OF + ", no taxes",
        OciPrice.FREE);
  }
}
