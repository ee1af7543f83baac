package dev.handoff.tools.chaos;

import dev.handoff.simulation.chaos.EventTable;
import dev.handoff.simulation.chaos.HourlyTotals;
import dev.handoff.simulation.chaos.PastStory;
import dev.handoff.simulation.chaos.Played;
import dev.handoff.simulation.chaos.RecurringStory;
import dev.handoff.simulation.chaos.TableRow;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Violation;
import dev.handoff.tools.chaos.switchover.SickOwner;
import dev.handoff.tools.chaos.switchover.Switchover;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.ProgressReporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Plays the tables of two events, of switchovers, of pasts and faults, and of recurring faults. */
@Command(
    name = "table",
    description = {
      "Simulate pairs of everyday events, switchovers that fail, faults after a past failure,"
          + " and short faults that keep returning.",
      "A story gives the same result on every machine. If only one is chosen, its timeline is"
          + " printed. The exit code is 1 if a story goes wrong."
    },
    footer = {
      "handoff chaos table",
      "handoff chaos table 'follows/*/at-once' --cloud oci",
      "handoff chaos table switchover/nginx/move",
      "handoff chaos table past",
      "handoff chaos table recurring",
      "handoff chaos table haproxy/owner-loses-power/then/owner-reboots"
    })
final class TableCommand extends BaseCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "STORIES",
      description =
          "SPEC/EVENT/GAP/EVENT, switchover/SPEC/TRIGGER/FAULT/PAST, past/SPEC/PAST/FAULT or"
              + " recurring/KIND/STORY, or its beginning. * stands for any text. Default: all.")
  private String pattern = "*";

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

  @Override
  public Integer call() {
    List<TableRow> stories = new ArrayList<>(EventTable.stories(pattern));
    stories.addAll(TableRow.matching(Switchover.all(cloud), pattern));
    stories.addAll(TableRow.matching(SickOwner.all(), pattern));
    stories.addAll(TableRow.matching(PastStory.all(), pattern));
    stories.addAll(TableRow.matching(RecurringStory.all(cloud), pattern));
    if (stories.isEmpty()) {
      throw usageError(
          "no story is named '" + pattern + "'; internals/faults.md explains their names");
    }
    if (jobs < 1) {
      throw usageError("--jobs is at least 1");
    }
    ProgressReporter progress = new ProgressReporter(err(), System::nanoTime);
    Map<String, List<Played>> bySpec = new LinkedHashMap<>();
    TableRow.playAll(stories, cloud, jobs, stories.size() == 1)
        .forEachOrdered(played -> {
          print(played);
          bySpec.computeIfAbsent(played.story().section(), _ -> new ArrayList<>()).add(played);
          progress.report(() -> "at " + played.story().name());
        });
    List<Played> results = bySpec.values().stream().flatMap(List::stream).toList();
    printLostSeconds(results);
    printHourlyTotals(results);
    out()
        .println(
            "spec                   stories  wrong  longest wait beside a node that may serve");
    bySpec.forEach(this::printRow);
    return bySpec.values().stream().allMatch(all -> wrong(all) == 0)
        ? ExitCode.DONE
        : ExitCode.FAILED;
  }

  private void print(Played played) {
    played.timeline().forEach(out()::println);
    for (Violation violation : played.violations()) {
      out()
          .printf(
              "BROKEN %s: %s: %s%n",
              played.story().name(), violation.invariant(), violation.message());
    }
  }

  /** Prints the cells of the table of pasts and faults, with a line for each spec and past. */
  private void printLostSeconds(List<Played> all) {
    Map<String, String> cellsByLine = new LinkedHashMap<>();
    Duration sum = Duration.ZERO;
    for (Played played : all) {
      if (played.story() instanceof PastStory story) {
        int slash = story.name().lastIndexOf('/');
        String cell =
            String.format(
                Locale.ROOT,
                "  %s %4d",
                story.name().substring(slash + 1),
                played.waited().toSeconds());
        cellsByLine.merge(story.name().substring(0, slash), cell, String::concat);
        sum = story.isHeldByOperator() ? sum : sum.plus(played.waited());
      }
    }
    if (!cellsByLine.isEmpty()) {
      out().println("seconds that clients lost");
      cellsByLine.forEach((line, cells) -> out().printf("%-32s%s%n", line, cells));
      out()
          .printf(Locale.ROOT, "sum: %,d s, without manual-move/probe-weight%n%n", sum.toSeconds());
    }
  }

  /** Prints a line for each story of the table of recurring faults. */
  private void printHourlyTotals(List<Played> all) {
    List<String> lines = new ArrayList<>();
    for (Played played : all) {
      HourlyTotals totals = played.totals();
      if (totals != null) {
        lines.add(
            String.format(
                Locale.ROOT,
                "%-52s %,6d  %,15d  %,12d  %5d  %5d",
                played.story().name(),
                totals.lost().toSeconds(),
                totals.lostWithoutHandoff().toSeconds(),
                totals.lostWithoutPage().toSeconds(),
                totals.moves(),
                totals.pages()));
      }
    }
    if (!lines.isEmpty()) {
      out()
          .printf(
              "%-52s   lost  without Handoff  no open page  moves  pages%n",
              "seconds that clients lost in an hour");
      lines.forEach(out()::println);
      out().println();
    }
  }

  private void printRow(String section, List<Played> all) {
    Played slowest = all.stream().max(Comparator.comparing(Played::waited)).orElseThrow();
    out()
        .printf(
            Locale.ROOT,
            "%-22s %,7d  %,5d  %3d s in %s%n",
            section,
            all.size(),
            wrong(all),
            slowest.waited().toSeconds(),
            slowest.story().name());
  }

  private static long wrong(List<Played> all) {
    return all.stream().filter(played -> !played.violations().isEmpty()).count();
  }
}
