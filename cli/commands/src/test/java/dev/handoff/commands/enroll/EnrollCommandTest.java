package dev.handoff.commands.enroll;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.SimulatedAccount;
import dev.handoff.commands.account.Ec2Inventory;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.regions.Region;

/**
 * Tests the order of a rollout with a fake ssh. EnrollScriptTest runs the steps on a booted
 * machine, and FirstUseIT enrolls a real pair.
 */
@SuppressWarnings("NullAway.Init") // set before each test
final class EnrollCommandTest {

  /** Notes each step with its host, and answers with a script that sees $host and $step. */
  private static final String SSH =
      """
      host=$4
      step=$(grep -oE "^'(inspect|download_dependencies|start_beacon|await_drained|remove_beacon)'" | tr -d "'")
      echo "$host ${step:-copy}" >>"${0%/*}/calls"
      echo format=deb; echo machine=x86_64
      """;

  /** The SHA-256 of the package's content. */
  private static final String DIGEST =
      "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

  private static final String UP_TO_DATE = "echo package=" + DIGEST + "\n";
  private static final String OWNER_IS_A = "[ $host != a ] || echo groups=1\n";

  @TempDir private Path folder = Path.of("");
  private final StringWriter output = new StringWriter();
  private String cluster = "web";
  private String deployed = "web";
  private String commandVersion = "1.0";
  private SimulatedAccount account;

  @BeforeEach
  void hasAPackage() throws IOException {
    account = new SimulatedAccount(folder.resolve("account"));
    Files.writeString(folder.resolve("handoff-beacon_1.0_amd64.deb"), "abc");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "echo instance=i-9|b: failed: this login leads to i-9, but the node is i-2",
        "echo 'heading=# Node b of another.'|is for another node or installation",
        "echo cluster=api|it is a node of the cluster 'api', and this directory is for 'web'",
        "echo 'no route to host' >&2; exit 255|handoff enroll b=USER@HOST"
      })
  void changesNoNodeIfOneDoesNotFit(String answer, String message) throws IOException {
    assertEquals(ExitCode.FAILED, enroll("if [ $host = b ]; then " + answer + "; fi"));

    assertTrue(output.toString().contains(message), output::toString);
    assertTrue(output.toString().contains("a: not changed"), output::toString);
    assertEquals(List.of("a inspect", "b inspect"), calls());
  }

  @Test
  void changesNoNodeWithoutAPackage() throws IOException {
    Files.delete(folder.resolve("handoff-beacon_1.0_amd64.deb"));

    assertEquals(ExitCode.FAILED, enroll(""));

    assertTrue(output.toString().contains("has no .deb of handoff-beacon 1.0"), output::toString);
    assertEquals(List.of("a inspect", "b inspect"), calls());
  }

  @Test
  void changesNoNodeIfOneCannotGetJava() throws IOException {
    Files.move(
        folder.resolve("handoff-beacon_1.0_amd64.deb"),
        folder.resolve("handoff-beacon_1.0_all.deb"));

    assertEquals(
        ExitCode.FAILED,
        enroll("[ $host.$step != b.download_dependencies ] || echo unavailable=offline"));

    assertTrue(output.toString().contains("b: failed: it cannot get Java 25"), output::toString);
    assertEquals("b download_dependencies", calls().getLast());
    assertFalse(calls().contains("a start_beacon"));
  }

  @Test
  void aNodeOutsideThePoolsCannotStandInForTheirMembers() throws IOException {
    enroll("", "--launch-template", "a");

    assertTrue(output.toString().contains("checks only members of a pool"), output::toString);
  }

  @Test
  void logsInNowhereWithTheFileOfAnotherCluster() throws IOException {
    deployed = "api";

    enroll("");

    assertTrue(output.toString().contains("is for the cluster api"), output::toString);
    assertFalse(Files.exists(folder.resolve("calls")));
  }

  @Test
  void beginsWithTheBackup() throws IOException {
    assertEquals(ExitCode.DONE, enroll(UP_TO_DATE + OWNER_IS_A), output::toString);

    assertEquals(List.of("a inspect", "b inspect", "b start_beacon", "a start_beacon"), calls());
  }

  @Test
  void sparesTheOwnerAfterTheBackupHasFailed() throws IOException {
    assertEquals(ExitCode.FAILED, enroll(UP_TO_DATE + OWNER_IS_A + "[ $step = inspect ]"));

    assertEquals(List.of("a inspect", "b inspect", "b start_beacon"), calls());
    assertTrue(output.toString().contains("a: not changed"), output::toString);
  }

  @Test
  void sendsThePackageOnlyToNodesWithAnotherBuild() throws IOException {
    enroll("if [ $host = a ]; then echo package=0123; else " + UP_TO_DATE + "fi");

    assertEquals(List.of("a copy"), calls().stream().filter(c -> c.endsWith("copy")).toList());
  }

  @Test
  void removesNoBeaconIfOneNodeStillServes() throws IOException {
    assertEquals(
        ExitCode.FAILED, enroll("[ $host.$step != b.await_drained ]", "--remove", "a", "b"));

    assertEquals(List.of("a inspect", "a await_drained", "b inspect", "b await_drained"), calls());
    assertTrue(output.toString().contains("a: not changed"), output::toString);
  }

  @Test
  void removesNoBeaconOfAnotherCluster() throws IOException {
    assertEquals(ExitCode.FAILED, enroll("echo cluster=api", "--remove", "a"));

    assertEquals(List.of("a inspect"), calls());
  }

  @Test
  void removalGoesOnAfterACheckedNodeHasFailed() throws IOException {
    assertEquals(ExitCode.FAILED, enroll("[ $host.$step != a.remove_beacon ]", "--remove"));

    assertEquals("b remove_beacon", calls().getLast());
  }

  @Test
  void removalOfAllNodesIsRefusedWhileTheClusterExists() throws IOException {
    cluster = deployed = "shop";

    enroll("", "--remove");

    assertTrue(
        output.toString().contains("deployment.json --cluster shop' first"), output::toString);
    assertFalse(Files.exists(folder.resolve("calls")));
  }

  @Test
  void withoutTheStoreOnlyNamedNodesAreRemoved() throws IOException {
    account.failStoreFor(Duration.ofDays(1));

    enroll("", "--remove");
    assertTrue(output.toString().contains("name its nodes"), output::toString);
    assertFalse(Files.exists(folder.resolve("calls")));

    assertEquals(ExitCode.DONE, enroll("", "--remove", "b"), output::toString);
  }

  @Test
  void logsInNowhereWithTheCredentialsOfAnotherAccount() throws IOException {
    account.foreignAccount = Optional.of("999999999999");

    enroll("");

    assertTrue(output.toString().contains("for account 999999999999"), output::toString);
    assertFalse(Files.exists(folder.resolve("calls")));
  }

  @ParameterizedTest
  @CsvSource({"staging/shop, installation staging", "prod/api, the cluster api"})
  void onlyTheDirectoryOptionOverridesAVariableThatNamesAnotherTarget(String other, String named)
      throws IOException {
    account.environment.put(
        "HANDOFF_DEPLOYMENT", folder + "/account/" + other + "/deployment.json");
    assertEquals(ExitCode.DONE, enroll(UP_TO_DATE), output::toString);

    // A test cannot change the current directory, so it changes the option's default.
    new CommandLine(newCommand())
        .setDefaultValueProvider(arg -> arg.paramLabel().equals("DIR") ? folder.toString() : null)
        .setErr(new PrintWriter(output))
        .execute();

    assertTrue(output.toString().contains("names " + named), output::toString);
  }

  @Test
  void aRollbackInstallsTheOlderVersionOfTheCommand() throws IOException {
    commandVersion = "0.9";
    Files.writeString(folder.resolve("handoff-beacon_0.9_amd64.deb"), "older");

    assertEquals(ExitCode.DONE, enroll(UP_TO_DATE, "--rollback"), output::toString);

    assertTrue(output.toString().contains("a: installing handoff-beacon_0.9_"), output::toString);
  }

  @Test
  void anOlderCommandDowngradesNothingByDefault() throws IOException {
    commandVersion = "0.9";
    Files.writeString(folder.resolve("handoff-beacon_0.9_amd64.deb"), "older");

    assertEquals(ExitCode.DONE, enroll(UP_TO_DATE), output::toString);

    assertFalse(output.toString().contains("installing"), output::toString);
  }

  @Test
  void aRollbackRefusesBeaconsThatAreNewerThanTheFunction() throws IOException {
    commandVersion = "1.1";

    enroll("", "--rollback");

    assertTrue(output.toString().contains("must not be newer than the function"), output::toString);
    assertFalse(Files.exists(folder.resolve("calls")));
  }

  private EnrollCommand newCommand() {
    URI nowhere = URI.create("http://127.0.0.1:1");
    return new EnrollCommand(
        (_, _, _) ->
            new Ec2Inventory(Region.EU_WEST_1, _ -> nowhere, AnonymousCredentialsProvider.create()),
        account,
        account.environment,
        commandVersion);
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(folder.resolve("calls"));
  }

  private int enroll(String answer, String... options) throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        cluster: %s
        nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
        groups: {web: {resources: {ip: {type: elastic-ip, allocation: eipalloc-1}}}}
        """
            .formatted(cluster));
    Files.writeString(
        folder.resolve("deployment.json"),
        """
        {"region": "eu-west-1", "account": "123456789012", "tables": "prod", "enrolls": "%s",
         "function": "arn:aws:lambda:eu-west-1:123456789012:function:f", "version": "1.0",
         "beacons": {"a": "# Node a.", "b": "# Node b."}}
        """
            .formatted(deployed));
    Path ssh = Files.writeString(folder.resolve("ssh"), SSH + answer);
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(List.of("--directory=" + folder, "--packages=" + folder, "--ssh=sh " + ssh));
    return new CommandLine(newCommand())
        .setOut(new PrintWriter(output))
        .setErr(new PrintWriter(output))
        .execute(arguments.toArray(String[]::new));
  }
}
