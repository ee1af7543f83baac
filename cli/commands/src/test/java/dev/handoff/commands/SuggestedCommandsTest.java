package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.SimulatedAccount.Result;
import dev.handoff.events.text.SuggestedCommands;
import dev.handoff.ui.text.LineWrapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A suggested command must act on the cluster that it is about, also in another's directory. */
@SuppressWarnings("NullAway.Init") // set before each test
final class SuggestedCommandsTest {

  private static final Pattern SUGGESTION =
      Pattern.compile("handoff (clear|online|maintenance)( (?!and\\b)[\\w./-]+)*");

  private SimulatedAccount account;

  @BeforeEach
  void start(@TempDir Path home) throws IOException {
    account = new SimulatedAccount(home);
  }

  @ParameterizedTest
  @CsvSource({
    "prod/shop, status --cluster api",
    "prod/shop, status --all",
    "prod/shop, explain web --cluster api",
    "prod/shop, ban web node-b --cluster api",
    "prod/shop, move web node-b --cluster api",
    "staging/shop, status --stack prod --cluster api --color always",
    "staging/shop, status --all --stack prod",
    "staging/shop, status --deployment ~/prod/api/deployment.json --cluster api"
  })
  void eachPastedCommandReachesTheSameClusterAtAnyWidth(String directory, String line) {
    account.run("prod/api", "ban web node-b");
    account.run("prod/api", "standby node-b");
    account.run("prod/api", "maintenance on");
    List<String> pasted =
        List.of("40", "55", "70", "200").stream()
            .flatMap(columns -> {
              account.environment.put("COLUMNS", columns);
              Result result = account.run(directory, line);
              return SUGGESTION.matcher(result.out() + result.err()).results();
            })
            .map(MatchResult::group)
            .distinct()
            .toList();
    assertFalse(pasted.isEmpty());

    for (String command : pasted) {
      account.requests.clear();
      Result result = account.run(directory, command);
      assertEquals(List.of("prod/api"), account.requests, command + ": " + result);
    }
  }

  @ParameterizedTest
  @CsvSource({"--stack prod, --stack prod --cluster NAME", "--cluster api, --cluster api"})
  void theDashboardNamesTheOptionsThatItsCommandsNeed(String given, String needed) {
    // An interrupt stops the dashboard as soon as it has started.
    Thread.currentThread().interrupt();

    Result result = account.run("prod/shop", "dashboard --port 0 " + given);

    Thread.interrupted();
    assertEquals("note: the suggested commands also need " + needed, result.lastLine());
  }

  @Test
  void theNoteIsWrappedBecauseALiveScreenCutsLongLines() {
    assertEquals(
        List.of("note: the suggested commands also need", "  --cluster api"),
        LineWrapper.wrap(
            "", "  ", SuggestedCommands.ofCluster("api").formatNote().orElseThrow(), 40));
  }

  @Test
  void applyNamesTheClusterOfASpecFromAnotherDirectory() throws IOException {
    account.run("prod/api", "maintenance on");
    Files.writeString(
        account.file("next.yaml"),
        SimulatedAccount.SPEC.formatted("api") + "limits: {max-moves: 9}");

    Result result = account.run("prod/shop", "apply ~/next.yaml --yes --wait");

    assertTrue(result.err().contains("'handoff maintenance off --cluster api'"), result::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"spec", "explain web --json"})
  void dataIsPrintedAsItIs(String line) throws IOException {
    Files.writeString(
        account.file("next.yaml"),
        SimulatedAccount.SPEC.formatted("api")
            + "limits: {max-moves: 9} # See 'handoff status'.\n");
    account.run("prod/api", "apply ~/next.yaml --yes");

    String out = account.run("prod/shop", line + " --cluster api").out();

    assertTrue(out.contains("handoff "), out);
    assertFalse(out.contains("--cluster"), out);
  }

  @Test
  void exactlyTheCommandsWithConnectionOptionsAreCompleted() {
    assertEquals(
        Handoff.commandLine(Map.of()).getSubcommands().entrySet().stream()
            .filter(command -> command.getValue().getCommandSpec().findOption("--stack") != null)
            .filter(command -> command.getValue().getCommandSpec().findOption("--endpoint") != null)
            .map(Map.Entry::getKey)
            .sorted()
            .toList(),
        SuggestedCommands.SUBCOMMANDS);
  }

  @Test
  void aValueIsQuotedForTheShell() {
    var commands = new SuggestedCommands(Map.of("--deployment", "my $1.json"));

    assertEquals(
        "undo: handoff clear web --deployment 'my $1.json'",
        commands.complete("undo: handoff clear web"));
  }
}
