package dev.handoff.commands;

import dev.handoff.commands.CountedInstallation.Cloud;
import dev.handoff.commands.CountedInstallation.Reads;
import dev.handoff.ui.report.SampleHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures {@code handoff report --since 30d} from the command's package, on both clouds. {@code
 * benchmarks/report} starts it.
 */
final class ReportBenchmark {

  /** The unit of the times in {@code /proc}, which is the same on every Linux. */
  private static final double TICKS_PER_SECOND = 100;

  private ReportBenchmark() {}

  private record Round(double cpuSeconds, double seconds, Reads reads) {}

  /** Takes the path of the command, an empty folder, and the number of rounds. */
  static void main(String[] args) throws IOException {
    Path command = Path.of(args[0]);
    int rounds = Integer.parseInt(args[2]);
    System.out.println("| Cloud | Outages | Entries | CPU time | Elapsed | Calls | Entries read |");
    System.out.println("| --- | --- | --- | --- | --- | --- | --- |");
    for (Cloud cloud : Cloud.values()) {
      for (int outages : List.of(25, 250)) {
        Path home = Files.createDirectory(Path.of(args[1], cloud + "-" + outages));
        SampleHistory month = SampleHistory.ofMonth(Instant.now(), outages);
        try (var installation = new CountedInstallation(cloud, month, home)) {
          // Skip the first round, because it warms the store up.
          List<Round> measured =
              Stream.generate(() -> measure(command, installation, home, outages))
                  .limit(rounds + 1L)
                  .toList()
                  .subList(1, rounds + 1);
          Reads reads = measured.getLast().reads();
          System.out.printf(
              Locale.ROOT,
              "| %s | %d | %d | %.2f s | %.2f s | %d | %d |%n",
              cloud == Cloud.AWS ? "AWS" : "Oracle Cloud",
              outages,
              month.journal().size(),
              median(measured.stream().map(Round::cpuSeconds)),
              median(measured.stream().map(Round::seconds)),
              reads.calls(),
              reads.entries());
        }
      }
    }
    System.out.println("Load: " + Files.readString(Path.of("/proc/loadavg")).split(" ", 2)[0]);
    // DynamoDB Local would keep this process alive.
    System.exit(0);
  }

  private static Round measure(
      Path command, CountedInstallation installation, Path home, int outages) {
    ProcessBuilder report =
        new ProcessBuilder(command.toString(), "report", "--since", "30d")
            .directory(home.toFile())
            .redirectErrorStream(true);
    Map<String, String> environment = report.environment();
    environment.keySet().retainAll(List.of("PATH"));
    environment.putAll(installation.environment);
    environment.put("HOME", home.toString());
    environment.put("AWS_ACCESS_KEY_ID", "operator");
    environment.put("AWS_SECRET_ACCESS_KEY", "test");
    try {
      double cpuBefore = readCpuSecondsOfChildren();
      long start = System.nanoTime();
      Process process = report.start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.onExit().join().exitValue() != 0 || !output.contains(outages + " outages")) {
        throw new IllegalStateException("the report is wrong: " + output);
      }
      return new Round(
          readCpuSecondsOfChildren() - cpuBefore,
          (System.nanoTime() - start) / 1e9,
          installation.takeReads());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the user and system time of all child processes that have ended. */
  private static double readCpuSecondsOfChildren() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(afterName[13]) + Long.parseLong(afterName[14])) / TICKS_PER_SECOND;
  }

  private static double median(Stream<Double> values) {
    List<Double> sorted = values.sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }
}
