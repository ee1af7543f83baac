package dev.handoff.recipes;

import dev.handoff.testbed.Build;
import dev.handoff.testbed.LambdaService.Start;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * The command {@code testing/system/benchmarks/many-groups ROUNDS [CHECKOUT]}. One HAProxy serves
 * one private IP, and then six, each in a group of its own. It hangs on the owner and cannot
 * restart. The command prints the median of the clients' longest wait. Another build takes turns
 * with this one.
 */
public final class ManyGroups {

  private static final int MOST = 6;
  private static final Duration QUIET = Duration.ofSeconds(4);
  private static final Recipe RECIPE = Recipe.HAPROXY_PRIVATE_IP;

  private static final String CONFIGURATION = "/etc/haproxy/haproxy.cfg";

  private final Build build;
  private final Trial trial;
  private final TestBed bed;

  private ManyGroups(Build build) throws Exception {
    this.build = build;
    trial = Trial.withHandoff(new RecipeFiles(RECIPE, build), Start.FROM_SNAPSHOT);
    bed = trial.bed;
  }

  public static void main(String[] arguments) throws Exception {
    int rounds = Integer.parseInt(arguments[0]);
    List<ManyGroups> builds = new ArrayList<>();
    int code = 2;
    try {
      builds.add(new ManyGroups(Build.OWN));
      if (arguments.length > 1) {
        builds.add(new ManyGroups(new Build(Path.of(arguments[1]))));
      }
      measure(builds, 1, rounds);
      measure(builds, MOST, rounds);
      code = 0;
    } catch (Exception | AssertionError e) {
      System.err.println("The test bed has failed: " + e);
    } finally {
      for (ManyGroups each : builds) {
        each.trial.close();
      }
    }
    System.exit(code); // DynamoDB Local would keep the process alive.
  }

  private static void measure(List<ManyGroups> builds, int groups, int rounds) throws Exception {
    List<List<Double>> waits = new ArrayList<>();
    for (ManyGroups each : builds) {
      each.apply(groups);
      waits.add(new ArrayList<>());
    }
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < builds.size(); i++) {
        waits.get(i).add(builds.get(i).hang(groups).toMillis() / 1000.0);
      }
    }
    for (int i = 0; i < builds.size(); i++) {
      List<Double> sorted = waits.get(i).stream().sorted().toList();
      System.out.printf(
          Locale.ROOT,
          "%s, groups: %d, median %.1f s of %s%n",
          builds.get(i).build.checkout(),
          groups,
          sorted.get(rounds / 2),
          sorted);
    }
  }

  private static String address(int group) {
    return "10.0.1." + (50 + group);
  }

  private static String name(int group) {
    return group == 0 ? "web" : "web" + group;
  }

  /** Applies the recipe's spec with copies of its group, and brings them all to one node. */
  private void apply(int groups) throws Exception {
    String spec = new RecipeFiles(RECIPE, build).specText();
    String web = spec.substring(spec.indexOf("  web:"));
    StringBuilder all = new StringBuilder(spec);
    for (int i = 1; i < groups; i++) {
      all.append(
          web.replace("  web:", "  " + name(i) + ":")
              .replace("address: {", "address" + i + ": {")
              .replace(address(0), address(i)));
    }
    bed.apply(all + HandoffTool.MANY_MOVES);
    awaitOk();
    for (int i = 1; i < groups; i++) {
      bed.handoff("move " + name(i) + " " + trial.owner().name()).orFail();
      bed.handoff("clear " + name(i)).orFail();
    }
    awaitOk();
  }

  /**
   * Returns the longest wait. One address has as many clients as six, because they take processor
   * time.
   */
  private Duration hang(int groups) throws Exception {
    VirtualMachine struck = trial.owner();
    List<Requests> clients =
        IntStream.range(0, MOST)
            .mapToObj(i -> new Requests(trial.request(address(i % groups))))
            .toList();
    try {
      // The hang comes at any moment between two checks.
      Thread.sleep(ThreadLocalRandom.current().nextLong(1500, 3500));
      // A proxy that came back would serve the addresses that wait, and so hide their wait.
      struck.sh("echo broken >>" + CONFIGURATION + "; " + RECIPE.hang());
      Thread.sleep(QUIET);
      bed.await(
          "the end of the outage",
          () ->
              !bed.api().isMoving()
                  && !trial.owner().equals(struck)
                  && clients.stream().allMatch(c -> c.sinceLastFailure().compareTo(QUIET) > 0));
    } finally {
      clients.forEach(Requests::close);
    }
    struck.sh("sed -i '$d' " + CONFIGURATION + "; systemctl reset-failed; " + RECIPE.repair());
    bed.handoff("cleanup haproxy").orFail();
    awaitOk();
    return clients.stream().map(Requests::gap).max(Comparator.naturalOrder()).orElseThrow();
  }

  private void awaitOk() throws Exception {
    bed.await(
        "the status OK",
        () -> {
          Thread.sleep(Duration.ofSeconds(1));
          bed.lambda().runSchedule();
          return !bed.api().isMoving() && bed.status().get("level").getAsString().equals("ok");
        });
  }
}
