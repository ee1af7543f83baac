package dev.handoff.init.cost;

import dev.handoff.cli.BaseCommand;
import dev.handoff.cli.CloudName;
import dev.handoff.cli.ExitCode;
import dev.handoff.cli.operator.OperatorVerbs.DurationWithUnit;
import dev.handoff.cli.text.JsonLine;
import dev.handoff.events.json.JsonBuilder;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.text.Durations;
import dev.handoff.init.cost.AwsCost.Extra;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Calculates what a cluster costs. */
@Command(
    name = "cost",
    description = {
      "Estimate the monthly cost of a cluster.",
      "The estimate uses built-in list prices and needs no account. It excludes your"
          + " instances, their addresses and their traffic."
    },
    footer = "handoff cost --nodes 2 --beat 2s --link")
public final class CostCommand extends BaseCommand {

  private static final int MAX_NODES = 1_000;
  private static final Duration MIN_BEAT = Duration.ofMillis(100);

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "2",
      description = "The number of nodes. Default: ${DEFAULT-VALUE}.")
  private int nodes;

  @Option(
      names = "--beat",
      paramLabel = "DURATION",
      defaultValue = "2s",
      converter = DurationWithUnit.class,
      description =
          "The heartbeat interval (beat.interval in the spec). Default: ${DEFAULT-VALUE}.")
  private Duration beat = Duration.ofSeconds(2);

  @Option(
      names = "--cloud",
      paramLabel = "aws|oci",
      defaultValue = "aws",
      description = "The cloud whose prices apply. Default: aws.")
  private CloudName cloud = CloudName.aws;

  @Option(
      names = "--metrics",
      description =
          "AWS: include the optional CloudWatch metrics of the cluster (ClusterMetrics,"
              + " cluster_metrics).")
  private boolean metrics;

  @Option(names = "--link", description = "Assume a healthy peer link (link in the spec).")
  private boolean link;

  @Option(
      names = "--all-alarms",
      description = "AWS: include the optional alarms (AllAlarms, all_alarms).")
  private boolean allAlarms;

  @Option(
      names = "--dashboard",
      description = "AWS: include the CloudWatch dashboard (CreateDashboard, dashboard).")
  private boolean dashboard;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  @Override
  public Integer call() {
    if (nodes < 1 || nodes > MAX_NODES) {
      throw usageError("--nodes is " + nodes + "; it must be 1 to " + MAX_NODES);
    }
    if (beat.compareTo(MIN_BEAT) < 0) {
      throw usageError("--beat must be at least 100ms");
    }
    if (link && (nodes < 2 || nodes > LinkSpec.MAX_NODES)) {
      throw usageError("--link needs 2 to " + LinkSpec.MAX_NODES + " nodes");
    }
    if (!extras().isEmpty() && cloud != CloudName.aws) {
      throw usageError("--metrics, --all-alarms and --dashboard apply only to --cloud aws");
    }
    Cost cost = cost(link);
    if (json) {
      cost.lines().forEach(line -> out().println(json(line)));
      out().println(result(cost));
    } else {
      print(cost);
    }
    return ExitCode.DONE;
  }

  private Cost cost(boolean linked) {
    Traffic traffic = new Traffic(nodes, beat, linked);
    return switch (cloud) {
      case aws -> AwsCost.of(traffic, extras());
      case oci -> OciCost.of(traffic);
    };
  }

  private Set<Extra> extras() {
    Set<Extra> extras = EnumSet.allOf(Extra.class);
    extras.removeIf(extra ->
        switch (extra) {
          case ALL_ALARMS -> !allAlarms;
          case DASHBOARD -> !dashboard;
          case CLUSTER_METRICS -> !metrics;
        });
    return extras;
  }

  private void print(Cost cost) {
    out()
        .printf(
            "A month of one cluster: nodes %d, a beat every %s%s%n(%s)%n%n",
            nodes,
            Durations.format(new Traffic(nodes, beat, link).writeInterval()),
            link ? " with the peer link" : "",
            cost.prices());
    for (Cost.Line line : cost.lines()) {
      String quantity =
          line.quantity() < 100 && line.quantity() != Math.rint(line.quantity())
              ? String.format(Locale.ROOT, "%.3f", line.quantity())
              : String.format(Locale.ROOT, "%,.0f", line.quantity());
      out()
          .printf(
              Locale.ROOT,
              "%8.2f  %s: %s %s, %s%n",
              line.usd(),
              line.what(),
              quantity,
              line.unit(),
              line.price());
    }
    out().printf(Locale.ROOT, "%n%8.2f  USD a month%n", cost.usd());
    out()
        .printf(
            Locale.ROOT,
            "%8.2f  with the full free tier that %s%n",
            cost.usdAfterFreeTier(),
            cost.free());
    if (!link && nodes > 1 && nodes <= LinkSpec.MAX_NODES) {
      out()
          .printf(
              Locale.ROOT,
              "%8.2f  with the peer link (--link) and no free tier%n",
              cost(true).usd());
    }
  }

  private static JsonBuilder json(Cost.Line line) {
    return JsonLine.now("cost")
        .with("what", line.what())
        .with("quantity", line.quantity())
        .with("unit", line.unit())
        .with("price", line.price())
        .with("usd", line.usd());
  }

  private static JsonBuilder result(Cost cost) {
    return JsonLine.now("result")
        .with("ok", true)
        .with("usd", cost.usd())
        .with("usd-after-free-tier", cost.usdAfterFreeTier())
        .with("prices", cost.prices());
  }
}
