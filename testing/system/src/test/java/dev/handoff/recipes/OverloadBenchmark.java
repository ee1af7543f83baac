package dev.handoff.recipes;

import dev.handoff.recipes.OverloadedOwner.Load;
import dev.handoff.recipes.OverloadedOwner.Reaction;
import dev.handoff.recipes.OverloadedOwner.Round;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.LambdaService.Start;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Measures how long an {@link OverloadedOwner} is silent, and how often it loses its address. The
 * builds run side by side, each on its own core. {@code benchmarks/overloaded-owner} starts it.
 */
public final class OverloadBenchmark {

  private OverloadBenchmark() {}

  /**
   * Takes the names of loads with commas between them, the number of rounds, and checkouts that
   * were built with {@code -Prelease}.
   */
  public static void main(String[] arguments) throws Exception {
    List<Load> loads =
        Stream.of(arguments[0].toUpperCase(Locale.ROOT).split(",", -1)).map(Load::valueOf).toList();
    int rounds = Integer.parseInt(arguments[1]);
    List<String> checkouts = List.of(arguments).subList(2, arguments.length);
    List<Future<Map<Load, List<Round>>>> results = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (String checkout : checkouts) {
        RecipeFiles files = new RecipeFiles(Recipe.HAPROXY, new Build(Path.of(checkout)));
        Trial trial = Trial.withHandoff(files, " " + KeepalivedTool.PACKAGES, Start.COLD);
        int core = results.size() % Runtime.getRuntime().availableProcessors();
        results.add(threads.submit(() -> measure(checkout, trial, core, loads, rounds)));
      }
    }
    System.out.println("CPUWeight= is imitated with control groups of version 1.\n");
    System.out.println(
        "| Load | Build | The link's silence: median, longest | Failovers | keepalived's silence"
            + " | Its failovers | Failed requests | The link's longest silence, to the last build's |");
    System.out.println("| --- ".repeat(8) + "|");
    for (Load load : loads) {
      double last = longestSilence(Objects.requireNonNull(results.getLast().get().get(load)));
      for (int i = 0; i < checkouts.size(); i++) {
        List<Round> played = Objects.requireNonNull(results.get(i).get().get(load));
        System.out.printf(
            Locale.ROOT,
            "| %s | %s | %s | %s | %d | %.2f |%n",
            load,
            checkouts.get(i),
            cells(played.stream().map(Round::handoff).toList()),
            cells(played.stream().map(Round::keepalived).toList()),
            played.stream().mapToInt(Round::failedRequests).sum(),
            longestSilence(played) / last);
      }
    }
    System.exit(0);
  }

  private static Map<Load, List<Round>> measure(
      String checkout, Trial trial, int core, List<Load> loads, int rounds) throws Exception {
    try {
      OverloadedOwner owner = new OverloadedOwner(trial, core);
      Map<Load, List<Round>> results = new EnumMap<>(Load.class);
      for (Load load : loads) {
        // A starved proxy is the counter-check, whose result does not depend on chance.
        for (int i = 0; i < (load == Load.STARVED ? 1 : rounds); i++) {
          Round round = owner.play(load);
          results.computeIfAbsent(load, _ -> new ArrayList<>()).add(round);
          double average = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
          System.err.printf(
              Locale.ROOT, "%s %s: %s, load average %.0f%n", checkout, load, round, average);
        }
      }
      return results;
    } catch (Exception | AssertionError e) {
      // The other build may go on for many minutes.
      System.err.println(checkout + " has failed: " + e);
      throw e;
    } finally {
      trial.close();
    }
  }

  private static double longestSilence(List<Round> rounds) {
    return rounds.stream().mapToDouble(r -> r.handoff().silenceSeconds()).max().orElseThrow();
  }

  private static String cells(List<Reaction> reactions) {
    List<Double> silences = reactions.stream().map(Reaction::silenceSeconds).sorted().toList();
    return String.format(
        Locale.ROOT,
        "%.2f s, %.2f s | %d of %d",
        (silences.get((silences.size() - 1) / 2) + silences.get(silences.size() / 2)) / 2,
        silences.getLast(),
        reactions.stream().filter(Reaction::failedOver).count(),
        reactions.size());
  }
}
