package dev.handoff.init.cost;

import dev.handoff.init.cost.AwsCost.Extra;
import dev.handoff.init.cost.Cost.Line;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The hourly cost of an acceptance run on AWS. */
public final class AwsRunCost {

  private static final int INSTANCES = 3;

  /** One per instance, plus the Elastic IP. */
  private static final int PUBLIC_ADDRESSES = 4;

  private static final double GIGABYTES_OF_DISK = 8;
  private static final int NODES = 2;
  private static final Duration BEAT = Duration.ofSeconds(2);

  private AwsRunCost() {}

  /** Calculates the cost. AWS bills most of it by the second. */
  public static Cost ofAnHour() {
    double hours = Cost.MONTH.toHours();
    return new Cost(
        List.of(
            Line.of("nodes and client", INSTANCES, AwsPrice.SMALL_INSTANCE),
            Line.of("their public addresses", PUBLIC_ADDRESSES, AwsPrice.PUBLIC_ADDRESS),
            Line.of("their disks", INSTANCES * GIGABYTES_OF_DISK / hours, AwsPrice.DISK),
            new Line(
                "the installation (see 'handoff cost')",
                1,
                "hours",
                "prorated monthly cost",
                AwsCost.of(
                            new Traffic(NODES, BEAT, true),
                            Set.of(Extra.ALL_ALARMS, Extra.DASHBOARD))
                        .usd()
                    / hours,
                false)),
        "list prices of us-east-1 found in " + AwsPrice.AS_OF + ", no taxes",
        AwsPrice.FREE);
  }
}
