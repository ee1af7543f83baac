package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.CountedInstallation.Cloud;
import dev.handoff.commands.CountedInstallation.Reads;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.ClusterEvent;
import dev.handoff.lab.command.LabCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.report.SampleHistory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Counts what each command reads of a long journal, on both clouds. */
final class JournalReadsTest {

  /** The journal has ten entries for each of these, which is more than one page holds. */
  private static final int OUTAGES = 110;

  private static final Map<Cloud, CountedInstallation> INSTALLATIONS = new EnumMap<>(Cloud.class);

  @BeforeAll
  static void storeAMonth(@TempDir Path home) throws IOException {
    SampleHistory month = SampleHistory.ofMonth(Instant.now(), OUTAGES);
    for (Cloud cloud : Cloud.values()) {
      Path folder = Files.createDirectory(home.resolve(cloud.name()));
      INSTALLATIONS.put(cloud, new CountedInstallation(cloud, month, folder));
    }
  }

  @AfterAll
  static void stop() {
    INSTALLATIONS.values().forEach(CountedInstallation::close);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # cloud | command                                       | shows               | calls | entries
          AWS     | history --since 1h                            | a is online         |     1 |    32
          ORACLE  | history --since 1h                            | a is online         |     2 |     1
          AWS     | history --limit 5                             | left out            |     1 |     6
          ORACLE  | history --limit 5                             | left out            |     6 |     5
          AWS     | history --kind outage-ended --limit 1         | left out            |     5 |    37
          ORACLE  | history --kind outage-ended --limit 1         | left out            |    37 |    32
          AWS     | history --group web --since 3h --json         | owner-changed       |     1 |    32
          ORACLE  | history --group web --since 3h --json         | owner-changed       |    12 |    11
          AWS     | report --output -                             | Failover report     |     3 |    50
          ORACLE  | report --output -                             | Failover report     |    19 |    16
          AWS     | report --since 1d --output -                  | (4 outages)         |     2 |   288
          ORACLE  | report --since 1d --output -                  | (4 outages)         |     4 |     4
          AWS     | report --since 30d --output -                 | (110 outages)       |     5 |  1103
          ORACLE  | report --since 30d --output -                 | (110 outages)       |   110 |   110
          AWS     | spec                                          | was applied by ann  |     3 |  1102
          ORACLE  | spec                                          | was applied by ann  |     2 |     1
          """)
  void aCommandReadsLittleMoreThanItShows(
      Cloud cloud, String command, String shown, int calls, int entries) {
    CountedInstallation installation = Objects.requireNonNull(INSTALLATIONS.get(cloud));

    String output = run(installation, command);

    Reads reads = installation.takeReads();
    assertTrue(output.contains(shown), output);
    assertEquals(List.of(calls, entries), List.of(reads.journalCalls(), reads.entries()));
  }

  @ParameterizedTest
  @EnumSource
  void aHistoryOfMoreThanOnePageIsWhole(Cloud cloud) {
    String output =
        run(Objects.requireNonNull(INSTALLATIONS.get(cloud)), "history --since 60d -n 5000 --json");

    assertEquals(OUTAGES * SampleHistory.ENTRIES_PER_OUTAGE + 2, output.lines().distinct().count());
  }

  @ParameterizedTest
  @EnumSource
  void theRecordSaysWhoChangedTheSpec(Cloud cloud, @TempDir Path home) throws IOException {
    Instant now = Instant.now();
    SampleHistory history =
        new SampleHistory(now.minusSeconds(60))
            .add(now, new ClusterEvent.SpecApplied(List.of("web changed"), "bob", null));

    try (var installation = new CountedInstallation(cloud, history, home)) {
      String output = run(installation, "spec");

      assertTrue(output.contains("was applied by bob"), output);
      assertEquals(0, installation.takeReads().journalCalls());
    }
  }

  @ParameterizedTest
  @EnumSource
  void theReportHasAnOutageThatIsStillInTheOutbox(Cloud cloud, @TempDir Path home)
      throws IOException {
    Instant recent = Instant.now().minus(Duration.ofMinutes(5));
    SampleHistory history =
        new SampleHistory(recent.minus(Duration.ofDays(2)))
            .addOutage(recent.minusSeconds(100), recent.minusSeconds(90), false)
            .addToOutbox(recent, SampleHistory.outage(recent.minusSeconds(5), recent, false));

    try (var installation = new CountedInstallation(cloud, history, home)) {
      String output = run(installation, "report --since 1d --output -");

      assertTrue(output.contains("unplanned 15 s (2 outages)"), output);
    }
  }

  /** Returns the standard output and the error output of a command. */
  private static String run(CountedInstallation installation, String command) {
    installation.takeReads();
    String[] args = command.split(" ", -1);
    StringWriter output = new StringWriter();
    var subcommands =
        new Subcommands(installation.environment, new SystemTime(), LabCommand::new, List.of());
    int code =
        Handoff.commandLineFor(subcommands, args)
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(output, true))
            .execute(args);
    // These clusters have no stored file, which 'spec' reports after it has said who applied it.
    assertEquals(command.equals("spec") ? ExitCode.FAILED : ExitCode.DONE, code, output::toString);
    return output.toString();
  }
}
