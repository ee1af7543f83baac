package dev.handoff.recipes;

import dev.handoff.testbed.Build;
import dev.handoff.testbed.Delays;
import dev.handoff.testbed.LambdaService.Start;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code testing/system/benchmarks/recipes}. */
@Command(
    name = "recipes",
    sortOptions = false,
    description = {
      "Plays recipes on the test bed, and prints a table of what their clients got. It needs root"
          + " and the tools of .ci/install-tools. Run it on an idle machine.",
      "Each build, and keepalived for HAProxy, has its own bed, and they take turns. The exit code"
          + " is 1 if this build left clients unserved, or its status or mails disagreed with them."
    })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RecipeTable implements Callable<Integer> {

  @Parameters(
      paramLabel = "RECIPE[:EVENT,...]",
      description =
          "For example haproxy, or nginx:crash,move. An unknown name shows the choices. Default: all recipes with all their events.")
  private List<Selection> selections =
      Stream.of(Recipe.values()).map(recipe -> new Selection(recipe, recipe.events())).toList();

  @Option(names = "--rounds", description = "The table shows medians. Default: ${DEFAULT-VALUE}.")
  private int rounds = 1;

  @Option(names = "--other", paramLabel = "CHECKOUT", description = "A tree built with -Prelease.")
  private @Nullable Path other;

  @Option(names = "--no-keepalived", description = "Leaves keepalived out.")
  private boolean withoutKeepalived;

  @Option(
      names = "--answer",
      paramLabel = "MS",
      description = "EC2's time to answer a move. Default: ${DEFAULT-VALUE}.")
  private long answer = Delays.USUAL.answer().toMillis();

  @Option(
      names = "--packets",
      paramLabel = "MS",
      description = "The time from that answer until packets follow. Default: ${DEFAULT-VALUE}.")
  private long packets = Delays.USUAL.packets().toMillis();

  @Option(names = "--suite", description = "Debian's release. Default: ${DEFAULT-VALUE}.")
  private String suite = RecipeFiles.DEBIAN_13;

  @Option(
      names = "--crowd",
      paramLabel = "N",
      description = "Further idle connections in each event.")
  private int crowd;

  @Option(
      names = "--chart",
      paramLabel = "FILE",
      description = "Also draws HAProxy's rows beside keepalived's, as SVG.")
  private @Nullable Path chart;

  @Option(names = "--help", usageHelp = true, description = "Shows this text.")
  @SuppressWarnings("unused") // picocli reads it
  private boolean help;

  @Spec private CommandSpec command;

  public static void main(String[] arguments) {
    int code = 2;
    try {
      code = createCommandLine().execute(arguments);
    } catch (AssertionError e) {
      System.err.println("The test bed has failed: " + e.getMessage());
    }
    // DynamoDB Local would keep the process alive.
    System.exit(code);
  }

  static CommandLine createCommandLine() {
    return new CommandLine(new RecipeTable()).registerConverter(Selection.class, Selection::parse);
  }

  @Override
  public Integer call() throws Exception {
    List<Row> rows = new ArrayList<>();
    PrintWriter out = command.commandLine().getOut();
    out.println(Row.heading(other != null));
    // Write each result at once, so that a later failure of the test bed does not lose it.
    for (Selection selection : selections) {
      List<Row> played = play(selection);
      played.forEach(row -> out.println(row.markdown()));
      out.flush();
      if (chart != null && selection.recipe() == Recipe.HAPROXY) {
        Files.writeString(chart, GapChart.of(played, delays()));
      }
      rows.addAll(played);
    }
    return rows.stream().allMatch(Row::isRight) ? 0 : 1;
  }

  private Delays delays() {
    return new Delays(Duration.ofMillis(answer), Duration.ofMillis(packets));
  }

  private List<Row> play(Selection selection) throws Exception {
    Recipe recipe = selection.recipe();
    List<Row> rows = selection.events().stream().map(e -> new Row(recipe, e)).toList();
    Map<Row.Column, Trial> trials = new LinkedHashMap<>();
    RecipeFiles files = new RecipeFiles(recipe, Build.OWN, suite);
    try {
      trials.put(Row.Column.OWN, Trial.withHandoff(files, Start.FROM_SNAPSHOT));
      if (other != null) {
        trials.put(
            Row.Column.OTHER,
            Trial.withHandoff(
                new RecipeFiles(recipe, new Build(other), suite), Start.FROM_SNAPSHOT));
      }
      Optional<Recipe> counterpart = recipe.keepalivedCounterpart();
      if (!withoutKeepalived && counterpart.isPresent()) {
        trials.put(
            Row.Column.KEEPALIVED,
            Trial.withKeepalived(new RecipeFiles(counterpart.get(), Build.OWN, suite)));
      }
      trials.values().forEach(trial -> trial.setDelays(delays()));
      trials.values().forEach(trial -> trial.setCrowd(crowd));
      for (int round = 0; round < rounds; round++) {
        for (Row row : rows) {
          for (var trial : trials.entrySet()) {
            Outcome outcome = trial.getValue().play(row.event());
            row.add(trial.getKey(), outcome);
            log(row, trial.getKey(), outcome);
            if (!outcome.disagreements().isEmpty()) {
              command.commandLine().getErr().println(trial.getValue().bed.diagnosis());
            }
          }
        }
      }
      return rows;
    } finally {
      for (Trial trial : trials.values()) {
        trial.close();
      }
    }
  }

  /** Writes each single result to standard error, so that the table alone can be redirected. */
  private void log(Row row, Row.Column column, Outcome outcome) {
    PrintWriter log = command.commandLine().getErr();
    log.printf(
        Locale.ROOT,
        "%s, %s, %s: gap %.1f s, %d failed, download %s, idle %s, told after %s, called after %s%n",
        row.recipe(),
        row.event(),
        column.name().toLowerCase(Locale.ROOT),
        outcome.gap().toMillis() / 1000.0,
        outcome.failed(),
        outcome.download(),
        outcome.idle(),
        outcome.told(),
        outcome.called());
    outcome.mails().forEach(mail -> log.println("    " + mail.severity() + ": " + mail.subject()));
    outcome.disagreements().forEach(sentence -> log.println("    WRONG: " + sentence));
    log.flush();
  }
}
