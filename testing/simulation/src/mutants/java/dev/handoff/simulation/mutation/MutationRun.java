package dev.handoff.simulation.mutation;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tries every mutant against the tests of its module, and the survivors against a number of
 * simulation seeds. Prints a line for each, and the survivors. The unchanged code must pass the
 * same checks first, because a check that always fails proves nothing.
 *
 * <p>With a budget of CPU seconds, the simulation alone searches for each mutant, with fresh seeds.
 *
 * <p>Arguments: the root of the sources, the number of seeds, the budget or zero, and, to try some
 * only, a part of their names or sources. Exit code 1 when a mutant survives, 2 when the code as it
 * is does not.
 */
final class MutationRun {

  /** A mutant that makes the code hang counts as caught. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** Tests of the beacon need it, as its POM has it; the JDK reads it only once. */
  private static final String HOST_HEADERS = "-Dsun.net.http.allowRestrictedHeaders=true";

  private static final long MAX_SEED = 1_000_000_000_000L;

  /** The end of what {@link ChaosTrial} prints. */
  private static final Pattern SEED = Pattern.compile("seed (\\d+)$");

  /** A test or the simulation, and which part of it. */
  private record Catcher(boolean isTest, String output) {}

  private final Path root;
  private final int seeds;
  private final long cpuSeconds;
  private final String classPath = System.getProperty("java.class.path");

  private MutationRun(Path root, int seeds, long cpuSeconds) {
    this.root = root;
    this.seeds = seeds;
    this.cpuSeconds = cpuSeconds;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Path root = Path.of(args[0]).toAbsolutePath().normalize();
    MutationRun run = new MutationRun(root, Integer.parseInt(args[1]), Long.parseLong(args[2]));
    String only = args.length > 3 ? args[3] : "";
    List<Mutant> chosen =
        Mutant.read(root.resolve("testing/simulation/src/mutants/mutants.yaml")).stream()
            .filter(mutant -> mutant.source().contains(only) || mutant.name().contains(only))
            .toList();
    List<Path> tested =
        run.cpuSeconds > 0 ? List.of() : chosen.stream().map(run::module).distinct().toList();
    for (Path module : tested) {
      Catcher failed = run.control(module);
      if (failed != null) {
        System.out.printf(
            "%s fails without any mutant: %s%n", root.relativize(module), failed.output());
        System.exit(2);
      }
    }
    System.exit(run.tryAll(chosen) ? 0 : 1);
  }

  /** Returns the check that fails without a mutant; null: none. */
  private @Nullable Catcher control(Path module) throws IOException, InterruptedException {
    Path nothing = Files.createTempDirectory("control");
    try {
      return catcher(nothing, module);
    } finally {
      delete(nothing);
    }
  }

  /** Whether all are caught. */
  private boolean tryAll(List<Mutant> chosen) throws IOException, InterruptedException {
    int byTests = 0;
    int bySimulation = 0;
    for (Mutant mutant : chosen) {
      Catcher catcher = trial(mutant);
      if (catcher != null && catcher.isTest()) {
        byTests++;
      } else if (catcher != null) {
        bySimulation++;
      }
      System.out.printf(
          "| %s | %s | %s |%n",
          mutant.source(), mutant.name(), catcher == null ? "**survives**" : catcher.output());
    }
    int survive = chosen.size() - byTests - bySimulation;
    System.out.printf(
        "%n%d mutants, %d caught by tests, %d by the simulation alone, %d survive%n",
        chosen.size(), byTests, bySimulation, survive);
    return survive == 0;
  }

  private @Nullable Catcher trial(Mutant mutant) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("mutant");
    try {
      mutant.compile(root, classPath, folder);
      return cpuSeconds > 0 ? search(folder) : catcher(folder, module(mutant));
    } finally {
      delete(folder);
    }
  }

  /** Returns the check that fails with the classes of a folder; null: none. */
  private @Nullable Catcher catcher(Path broken, Path module)
      throws IOException, InterruptedException {
    String tests = module.resolve("target/test-classes").toString();
    String byTest = caught(broken, module, TestTrial.class, List.of(tests));
    if (byTest != null) {
      return new Catcher(true, byTest);
    }
    String bySimulation = simulate(broken, 1, seeds, Long.MAX_VALUE);
    return bySimulation == null ? null : new Catcher(false, "simulation: " + bySimulation);
  }

  /** Returns the violation that fresh seeds find within the budget; null: none. */
  private @Nullable Catcher search(Path broken) throws IOException, InterruptedException {
    long first = ThreadLocalRandom.current().nextLong(MAX_SEED);
    String found = simulate(broken, first, Integer.MAX_VALUE, cpuSeconds);
    Matcher seed = SEED.matcher(String.valueOf(found));
    if (!seed.find()) {
      return null;
    }
    Path nothing = Files.createDirectory(broken.resolve("control"));
    String control = simulate(nothing, Long.parseLong(seed.group(1)), 1, Long.MAX_VALUE);
    if (control != null) {
      System.out.println("the simulation fails without any mutant: " + control);
      System.exit(2);
    }
    return new Catcher(false, "simulation: " + found);
  }

  private @Nullable String simulate(Path broken, long first, int count, long limitSeconds)
      throws IOException, InterruptedException {
    List<String> arguments = Stream.of(first, count, limitSeconds).map(String::valueOf).toList();
    return caught(broken, root, ChaosTrial.class, arguments);
  }

  /** Tests read files beside them, as Maven runs them. */
  private Path module(Mutant mutant) {
    return root.resolve(mutant.module());
  }

  private @Nullable String caught(
      Path broken, Path directory, Class<?> trial, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    List<String> path = new ArrayList<>(List.of(broken.toString()));
    path.addAll(arguments.stream().filter(argument -> argument.contains(File.separator)).toList());
    path.add(classPath);
    command.addAll(List.of(HOST_HEADERS, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", String.join(File.pathSeparator, path), trial.getName()));
    command.addAll(arguments);
    Path output = broken.resolve("output.txt");
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
      return "hangs";
    }
    return process.exitValue() == 0 ? null : lastLine(output);
  }

  private static String lastLine(Path output) throws IOException {
    List<String> lines = Files.readAllLines(output).stream().filter(l -> !l.isBlank()).toList();
    return lines.isEmpty() ? "died without output" : lines.getLast();
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
