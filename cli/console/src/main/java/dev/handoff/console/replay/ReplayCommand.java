package dev.handoff.console.replay;

import dev.handoff.cli.BaseCommand;
import dev.handoff.cli.ExitCode;
import dev.handoff.cli.InvalidInputException;
import dev.handoff.cli.ProgressReporter;
import dev.handoff.cli.TerminalOptions;
import dev.handoff.cli.Variables;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.replay.Comparison;
import dev.handoff.simulation.replay.RecordedHistory;
import dev.handoff.simulation.replay.Silence;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Replays a recorded journal with a changed spec. */
@Command(
    name = "replay",
    description = {
      "Show how a changed spec would have handled past failures.",
      "The command reads service failures, lost nodes and operator commands from a"
          + " journal. It simulates them with the changed spec and prints the result next to"
          + " what really happened. It needs no account.",
      "A '!' marks a different result. A '?' marks an unreliable row: the simulation"
          + " with the recorded spec does not match the journal there."
    },
    footer = {
      "handoff history --json --limit 1000 > journal.jsonl",
      "handoff replay --journal journal.jsonl --spec new.yaml"
    })
public final class ReplayCommand extends BaseCommand {

  @Option(
      names = "--journal",
      required = true,
      paramLabel = "FILE",
      description = "The output of 'handoff history --json'.")
  private Path journal = Path.of("");

  @Option(names = "--spec", required = true, paramLabel = "FILE", description = "The changed spec.")
  private Path spec = Path.of("");

  @Option(
      names = "--recorded-spec",
      paramLabel = "FILE",
      description =
          "The spec that applied at the time. It is used to check that the simulation"
              + " matches the journal.")
  private @Nullable Path recordedSpec;

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description = "Replace {{NAME}} in the input with VALUE. Can be repeated.")
  private Map<String, String> variables = new HashMap<>();

  @Option(
      names = "--silence",
      paramLabel = "WHAT",
      defaultValue = "auto",
      description =
          "How to simulate a silent node: off (powered off), cut (running but"
              + " disconnected), or auto (cut if it returned within a minute). Default:"
              + " ${DEFAULT-VALUE}.")
  private Silence silence = Silence.AUTO;

  @Option(names = "--changed", description = "Show only the rows that differ.")
  private boolean onlyChanged;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  @Mixin private final TerminalOptions terminal;

  public ReplayCommand(TerminalOptions terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws InvalidInputException {
    ReplaySpecs specs = new ReplaySpecs(JournalFile.read(journal), new Variables(variables));
    ClusterSpec changed = specs.read(spec);
    ClusterSpec recorded = recordedSpec == null ? null : specs.read(recordedSpec);
    RecordedHistory past = RecordedHistory.of(specs.journal().entries(), silence);
    ProgressReporter progress = new ProgressReporter(err(), System::nanoTime);
    Comparison comparison =
        Comparison.of(
            past,
            recorded,
            changed,
            at -> progress.report(() -> "replayed up to %tF %<tT".formatted(utc(at))));
    if (json) {
      ComparisonLines.of(past, comparison, onlyChanged).forEach(out()::println);
    } else {
      String then = recordedSpec == null ? "" : name(recordedSpec);
      new ComparisonText(past, comparison, then, name(spec), onlyChanged)
          .lines(terminal.columns(), terminal.colors())
          .forEach(out()::println);
    }
    return ExitCode.DONE;
  }

  private static ZonedDateTime utc(Instant at) {
    return at.atZone(ZoneOffset.UTC);
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
