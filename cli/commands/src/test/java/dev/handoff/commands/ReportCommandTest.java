package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.commands.SimulatedAccount.Result;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code handoff report} against the real controller, in virtual time. */
@SuppressWarnings("NullAway.Init") // set before each test
final class ReportCommandTest {

  private SimulatedAccount account;

  @BeforeEach
  void start(@TempDir Path home) throws IOException {
    account = new SimulatedAccount(home);
  }

  @Test
  void bothReportsHaveTheOutageOfTheJournal() throws IOException {
    account.cluster("prod/shop").crash("node-a");
    for (int minute = 0; minute < 3; minute++) {
      account.passAMinute();
    }
    JsonObject entry = parse(run("history --kind outage-ended --json"));

    JsonObject outage =
        parse(run("report httpd --since 1h --json"))
            .getAsJsonArray("outages")
            .get(0)
            .getAsJsonObject();
    Result written = run("report --since 1h --output ~/month.html");

    for (String field : List.of("since", "until", "cause")) {
      assertEquals(entry.get(field), outage.get(field), field);
    }
    String lasted = Duration.parse(outage.get("lasted").getAsString()).toSeconds() + " s";
    assertTrue(written.out().contains("unplanned " + lasted + " (1 outage)"), written::toString);
    assertTrue(Files.readString(account.file("month.html")).contains("<td>" + lasted + "</td>"));
    String failover = run("report --output -").out();
    assertTrue(failover.contains("<td>unplanned, " + lasted + "</td>"), failover);
    assertTrue(failover.contains("served there " + lasted + " after the fault"), failover);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          report --since month                          | neither an age nor a time
          report --since 0s                             | not in the past
          report --since 2999-01-01T00:00:00Z           | not in the past
          report --since 30d --epoch 2                  | give only one of them
          report --json                                 | --json needs --since
          report wbe --since 30d                        | did you mean 'web'?
          report --since 30d --output ~/missing/it.html | it cannot be written
          """)
  void badInputIsRefusedWithItsCause(String line, String cause) {
    Result result = run(line);

    assertEquals(ExitCode.BAD_INPUT, result.code(), result::toString);
    assertTrue(result.err().contains(cause), result::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"999999999999d", "-1000000000-01-01T00:00:00Z"})
  void aPeriodOfAnyLengthWorks(String since) {
    Result result = run("report --output - --since=" + since);

    assertTrue(result.err().contains("The journal can answer only from"), result::toString);
    assertTrue(run("history --since=" + since).out().contains("cluster created"));
  }

  private Result run(String line) {
    return account.run("prod/shop", line);
  }

  private static JsonObject parse(Result result) {
    return JsonParser.parseString(result.out()).getAsJsonObject();
  }
}
