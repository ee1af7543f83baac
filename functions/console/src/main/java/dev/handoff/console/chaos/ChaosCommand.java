package dev.handoff.console.chaos;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.handoff.cli.ExitCode;
import dev.handoff.cli.ProgressReporter;
import dev.handoff.cli.text.Timestamps;
import dev.handoff.simulation.chaos.Chaos;
import dev.handoff.simulation.chaos.Report;
import dev.handoff.simulation.chaos.Result;
import dev.handoff.simulation.chaos.Scenes;
import dev.handoff.simulation.chaos.Summary;
import dev.handoff.simulation.chaos.Trace;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.promise.Violation;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Simulates clusters under faults and checks the promises. */
@Command(
    name = "chaos",
    description = {
      "Simulate random faults and check the guarantees.",
      "Each seed defines one simulation and gives the same result on every machine. The"
          + " exit code is 1 if a guarantee is violated."
    },
    footer = "handoff chaos --seeds 100 --dense")
public final class ChaosCommand implements Callable<Integer> {

  private static final int MAX_TRACES = 3;

  @Option(
      names = "--seeds",
      required = true,
      paramLabel = "N",
      description = "The number of simulations to run.")
  private int seeds;

  @Option(
      names = "--seed",
      paramLabel = "S",
      defaultValue = "1",
      description = "The first seed. Default: ${DEFAULT-VALUE}.")
  private long first;

  @Option(
      names = "--calm",
      description =
          "Run only the simulations that last for weeks or have a thousand clusters. That"
              + " is about one in sixteen.")
  private boolean calm;

  @Option(
      names = "--dense",
      description = "Run only the short simulations with many faults. They find the most bugs.")
  private boolean dense;

  @Option(
      names = "--jobs",
      paramLabel = "J",
      description = "The number of parallel simulations. Default: one per processor.")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--cloud",
      paramLabel = "CLOUD",
      description = "The cloud to simulate: aws or oci. Default: aws.")
  private Provider cloud = Provider.AWS;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  @Spec private CommandSpec command = CommandSpec.create();

  private Duration simulated = Duration.ZERO;
  private int broken;

  @Override
  public Integer call() {
    if (seeds < 1 || jobs < 1) {
      throw new ParameterException(command.commandLine(), "--seeds and --jobs are at least 1");
    }
    if (calm && dense) {
      throw new ParameterException(command.commandLine(), "--calm and --dense exclude each other");
    }
    if (selectedSeeds().findAny().isEmpty()) {
      throw new ParameterException(
          command.commandLine(),
          dense
              ? "none of these seeds is dense: fifteen of sixteen are"
              : "none of these seeds is calm: about one of sixteen is");
    }
    Chaos chaos = new Chaos(cloud, Set.of(), jobs);
    ProgressReporter progress =
        new ProgressReporter(command.commandLine().getErr(), System::nanoTime);
    Report report = chaos.run(selectedSeeds().iterator(), result -> onResult(result, progress));
    report.broken().stream().limit(MAX_TRACES).forEach(result -> printTraces(chaos, result));
    if (report.broken().size() > MAX_TRACES) {
      report.broken().stream().skip(MAX_TRACES).forEach(this::printBriefly);
    }
    if (json) {
      out().println(result(report));
    } else {
      Summary.lines(report).forEach(out()::println);
    }
    return report.broken().isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
  }

  private LongStream selectedSeeds() {
    return LongStream.range(first, first + seeds)
        .filter(seed -> !calm || !Scenes.isDense(seed))
        .filter(seed -> !dense || Scenes.isDense(seed));
  }

  private boolean onResult(Result result, ProgressReporter progress) {
    simulated = simulated.plusNanos(result.nanos());
    if (!result.violations().isEmpty()) {
      broken++;
      // Report it now, because traces are printed only at the end.
      command.commandLine().getErr().println("... broken at seed " + result.scene().seed());
    }
    progress.report(() ->
        "at seed %d: %,d hours so far, %d simulations failed"
            .formatted(result.scene().seed(), simulated.toHours(), broken));
    return true;
  }

  private void printTraces(Chaos chaos, Result result) {
    for (Violation violation : result.violations()) {
      List<String> trace = Trace.of(chaos, result, violation);
      if (json) {
        out().println(violation(result, violation, trace));
      } else {
        trace.forEach(out()::println);
        out().println();
      }
    }
  }

  /** Prints violations without their traces. */
  private void printBriefly(Result result) {
    for (Violation violation : result.violations()) {
      if (json) {
        out().println(violation(result, violation, List.of()));
      } else {
        out().println("BROKEN      " + violation.promise());
        out().println("replay      " + Trace.replay(result.scene().seed(), cloud));
        out().println();
      }
    }
  }

  private JsonObject violation(Result result, Violation violation, List<String> trace) {
    JsonObject line = event("violation");
    line.addProperty("seed", result.scene().seed());
    line.addProperty("promise", violation.promise());
    line.addProperty("cluster", violation.cluster());
    line.addProperty("detail", violation.words());
    line.addProperty("replay", Trace.replay(result.scene().seed(), cloud));
    JsonArray lines = new JsonArray();
    trace.forEach(lines::add);
    line.add("story", lines);
    return line;
  }

  private static JsonObject result(Report report) {
    JsonObject line = event("result");
    line.addProperty("ok", report.broken().isEmpty());
    line.addProperty("worlds", report.worlds());
    line.addProperty("simulated-hours", report.hours());
    line.addProperty("histories", Summary.digest(report));
    line.addProperty("failovers", report.tally().failovers());
    line.addProperty("functions", report.tally().evaluations());
    JsonObject faults = new JsonObject();
    report.tally().faults().forEach((kind, n) -> faults.addProperty(Summary.name(kind), n));
    line.add("faults", faults);
    line.addProperty("violations", report.violations().size());
    return line;
  }

  private static JsonObject event(String name) {
    JsonObject line = new JsonObject();
    line.addProperty("at", Timestamps.iso(Instant.now()));
    line.addProperty("event", name);
    return line;
  }

  private PrintWriter out() {
    return command.commandLine().getOut();
  }
}
