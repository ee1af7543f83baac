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
import java.util.concurrent.Callable;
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

  @Parameters(paramLabel = "RECIPE", description = "${COMPLETION-CANDIDATES}. Default: all.")
  private List<Recipe> recipes = List.of(Recipe.values());

  @Option(
      names = "--events",
      split = ",",
      paramLabel = "EVENT",
      description = "${COMPLETION-CANDIDATES}. Default: those of each recipe.")
  private List<Event> events = List.of(Event.values());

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
      code = new CommandLine(new RecipeTable()).execute(arguments);
    } catch (AssertionError e) {
      System.err.println("The test bed has failed: " + e.getMessage());
    }
    // DynamoDB Local would keep the process alive.
    System.exit(code);
  }

  @Override
  public Integer call() throws Exception {
    List<Row> rows = new ArrayList<>();
    for (Recipe recipe : recipes) {
      rows.addAll(play(recipe));
    }
    PrintWriter out = command.commandLine().getOut();
    out.println(Row.HEADING);
    rows.forEach(row -> out.println(row.markdown()));
    out.flush();
    if (chart != null) {
      Files.writeString(
          chart,
          GapChart.of(
              rows.stream().filter(row -> row.recipe() == Recipe.HAPROXY).toList(), delays()));
    }
    return rows.stream().allMatch(Row::isRight) ? 0 : 1;
  }

  private Delays delays() {
    return new Delays(Duration.ofMillis(answer), Duration.ofMillis(packets));
  }

  private List<Row> play(Recipe recipe) throws Exception {
    List<Row> rows =
        recipe.events().stream().filter(events::contains).map(e -> new Row(recipe, e)).toList();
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
      if (!withoutKeepalived && (recipe == Recipe.HAPROXY || recipe == Recipe.HAPROXY_PRIVATE_IP)) {
        trials.put(Row.Column.KEEPALIVED, Trial.withKeepalived(files));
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
