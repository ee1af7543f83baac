package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.SimulatedAccount.Result;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands say about their target, and about an answer that is incomplete. */
@SuppressWarnings("NullAway.Init") // set before each test
final class OneTargetTest {

  private static final String PROD = "installation prod in eu-west-1";

  private SimulatedAccount account;

  @BeforeEach
  void start(@TempDir Path home) throws IOException {
    account = new SimulatedAccount(home);
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "status --all", "status --json", "destroy --yes"})
  void theOutputNamesTheInstallationAndTheRegion(String line) {
    Result result = account.run("prod/api", line);

    assertTrue(result.out().contains(PROD), result::toString);
    assertEquals("", result.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"destroy", "standby node-a"})
  void aRequestForConsentNamesTheClusterAndItsInstallation(String line) {
    account.run("prod/api", "standby node-b");

    Result result = account.run("prod/api", line);

    assertEquals(ExitCode.BAD_INPUT, result.code(), result::toString);
    assertTrue(result.err().contains("cluster api (" + PROD), result::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status",
        "status --all",
        "history",
        "spec",
        "apply ~/staging/shop/cluster.yaml --dry-run"
      })
  void aReadOnlyWarnsAboutAnotherInstallation(String line) {
    account.environment.put("HANDOFF_DEPLOYMENT", "" + account.file("prod/shop/deployment.json"));

    Result result = account.run("staging/shop", line);

    assertEquals(ExitCode.DONE, result.code(), result::toString);
    assertTrue(result.err().matches("(?s)warning: .*" + PROD + ".*staging.*"), result::toString);
  }

  @Test
  void aReadOnlyWarnsAboutAnotherAccount() {
    account.foreignAccount = Optional.of("999999999999");

    Result result = account.run("prod/api", "status");

    assertEquals(ExitCode.DONE, result.code(), result::toString);
    assertTrue(result.err().contains("credentials are for account 999999999999"), result::toString);
  }

  @Test
  void aVariableThatNamesTheSameInstallationIsNoDisagreement() {
    account.environment.put("HANDOFF_STACK", "prod");

    assertEquals(ExitCode.DONE, account.run("prod/api", "maintenance on").code());
    assertEquals(List.of("prod/api"), account.requests);
  }

  @Test
  void aVariableDisagreesWithTheDirectorysFileEvenWithoutASpec() throws IOException {
    Files.delete(account.file("prod/api/cluster.yaml"));
    account.environment.put("HANDOFF_DEPLOYMENT", "" + account.file("prod/shop/deployment.json"));

    Result result = account.run("prod/api", "destroy --yes");

    assertEquals(ExitCode.BAD_INPUT, result.code(), result::toString);
    assertTrue(result.err().contains("./deployment.json names api"), result::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "terraform.tfvars | name = \"staging\"                        | 2",
        "terraform.tfvars | name = \"prod\"                           | 0",
        "samconfig.toml   | parameter_overrides = [\"Name=staging\"]  | 2"
      })
  void aVariableIsComparedWithAProjectThatIsNotDeployedYet(String file, String text, int code)
      throws IOException {
    Files.delete(account.file("staging/shop/deployment.json"));
    Files.createDirectory(account.file("staging/shop/vendor"));
    Files.writeString(account.file("staging/shop/vendor/VERSION"), "1.0");
    Files.writeString(account.file("staging/shop/" + file), text);
    account.environment.put("HANDOFF_STACK", "prod");

    assertEquals(code, account.run("staging/shop", "maintenance on").code());
  }

  @Test
  void theSpecCanBeSavedOverTheDirectorysFile() throws IOException {
    Files.writeString(account.file("prod/api/cluster.yaml"), "");

    assertEquals(SimulatedAccount.SPEC.formatted("api"), account.run("prod/api", "spec").out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"cluster\": api", "cluster:\n  api", "? cluster\n: api"})
  void destroyDoesNotFallBackToTheOnlyOtherCluster(String key) throws IOException {
    account.run("prod/api", "destroy --yes");
    account.passAMinute();
    Files.delete(account.file("prod/api/deployment.json"));
    Files.writeString(
        account.file("prod/api/cluster.yaml"), SimulatedAccount.SPEC.replace("cluster: %s", key));

    account.run("prod/api", "destroy --yes --stack prod");

    assertEquals(List.of("prod/api", "prod/api"), account.requests);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "history",
        "history --group web",
        "status --all",
        "failcount",
        "spec",
        "clear web",
        "explain web",
        "report",
        "drill web",
        "standby node-a",
        "destroy",
        "destroy --yes"
      })
  void aMistypedClusterIsAnError(String line) {
    Result result = account.run("prod/api", line + " --cluster shpo");

    assertEquals(ExitCode.FAILED, result.code(), result::toString);
    assertTrue(result.err().contains("did you mean 'shop'?"), result::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "history --group wbe, web, 2",
    "history --group htpd, httpd, 2",
    "history --node nod-b, node-b, 2",
    "history --kind group-dwn, group-down, 2",
    "failcount wbe, web, 2",
    "failcount web nod-b, node-b, 2",
    "explain wbe, web, 1",
    "report wbe, web, 1",
    "drill wbe, web, 1",
    "drill web nod-b, node-b, 1",
    "move wbe, web, 1",
    "ban web nod-b, node-b, 1",
    "clear wbe, web, 1",
    "cleanup web nod-b, node-b, 1",
    "standby nod-b, node-b, 1",
    "online nod-b, node-b, 1"
  })
  void aMistypedNameIsAnErrorThatSuggestsTheRightOne(String line, String meant, int code) {
    Result result = account.run("prod/api", line);

    assertEquals(code, result.code(), result::toString);
    assertTrue(result.err().contains("did you mean '" + meant + "'?"), result::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--group mail", "--node node-z"})
  void historyAcceptsANameThatIsOnlyInTheJournal(String option) {
    var event = new ClusterEvent.OperatorActed(new OperatorCommand.Clear("mail", "node-z"), "ann");
    account
        .cluster("prod/api")
        .ports()
        .journal()
        .append(List.of(JournalEntry.withoutIncident("api", 100, account.now(), event)));

    Result result = account.run("prod/api", "history " + option);

    assertTrue(result.out().contains("clear mail node-z"), result::toString);
  }

  @Test
  void theJournalOfADestroyedClusterComesWithAWarning() {
    account.run("prod/api", "destroy --yes");
    account.passAMinute();

    Result result = account.run("prod/api", "history");

    assertEquals(ExitCode.DONE, result.code(), result::toString);
    assertTrue(result.err().contains("does not exist any more"), result::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "150, history, older entries are left out",
    "150, history --since 2020-01-01T00:00:00Z, older entries are left out",
    "150, history --limit 150 --kind operator-acted, ''",
    "150, history --limit 200, ''",
    "1200, history --limit 5000, ''",
    "1200, history --limit 1100, older entries are left out",
    "1200, history --node node-b --since 60d, ''",
    "1200, history --node node-b, only the newest 1000"
  })
  void historySaysWhetherItLeavesEntriesOut(int added, String line, String warning) {
    var event = new ClusterEvent.OperatorActed(new OperatorCommand.Clear("web", null), "ann");
    account
        .cluster("prod/api")
        .ports()
        .journal()
        .append(
            LongStream.range(100, 100 + added)
                .mapToObj(
                    number -> JournalEntry.withoutIncident("api", number, account.now(), event))
                .toList());

    String said = account.run("prod/api", line).err();

    assertTrue(warning.isEmpty() ? said.isEmpty() : said.startsWith(warning), said);
  }
}
