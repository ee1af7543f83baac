package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.SimulatedAccount.Result;
import dev.handoff.commands.installation.InvocationResult;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs every command that sends a request to the controller with an ambiguous target, a lost reply
 * and a failing store. It must change only what its user meant, and following its advice must end
 * in the same state as an undisturbed run.
 */
final class ChangingCommandsTest {

  private static final String SHOP = "prod/shop";
  private static final Duration OUTAGE = Duration.ofSeconds(5);

  /** The commands that send no request. Every other command needs a row in the table. */
  private static final Set<String> SEND_NOTHING =
      Set.of(
          "lab",
          "init",
          "enroll",
          "import",
          "status",
          "history",
          "explain",
          "doctor",
          "failcount",
          "dashboard",
          "report",
          "spec",
          "validate",
          "completion",
          "manual",
          "man");

  /** A command line, and what must happen first so that it changes something. */
  @SuppressWarnings("ImmutableEnumChecker") // the preparations hold no state
  enum Row {
    APPLY("apply ~/changed.yaml"),
    APPLY_CONFIRMED("apply ~/changed.yaml --yes --wait"),
    MOVE("move web"),
    MOVE_TO_A_NODE("move web node-b --lifetime forever"),
    BAN("ban web"),
    BAN_CONFIRMED("ban httpd --yes"),
    CLEAR("clear web", after("ban web node-b")),
    CLEANUP("cleanup web", ChangingCommandsTest::failOnTheBackup),
    STANDBY("standby node-a"),
    ONLINE("online node-b --wait", after("standby node-b")),
    MAINTENANCE_ON("maintenance on"),
    MAINTENANCE_OFF("maintenance off", after("maintenance on")),
    DRILL("drill web"),
    DESTROY("destroy --yes");

    private final String line;
    private final Consumer<SimulatedAccount> preparation;

    Row(String line) {
      this(line, _ -> {});
    }

    Row(String line, Consumer<SimulatedAccount> preparation) {
      this.line = line;
      this.preparation = preparation;
    }

    String verb() {
      return line.split(" ", 2)[0];
    }
  }

  private static final Map<Row, String> UNDISTURBED_STATES = new ConcurrentHashMap<>();

  @TempDir private Path home = Path.of("");

  @Test
  void theTableHasEveryCommandThatSendsARequest() {
    Set<String> missing = new TreeSet<>(Handoff.commandLine(Map.of()).getSubcommands().keySet());
    missing.removeAll(SEND_NOTHING);
    Arrays.stream(Row.values()).map(Row::verb).forEach(missing::remove);

    assertEquals(Set.of(), missing);
  }

  @ParameterizedTest
  @CsvSource({"true, keep, true", "false, keep, false", "true, release, false"})
  void destroyPrintsTheCommandThatRemovesTheSourceRoutesThatItLeaves(
      boolean isSource, String addresses, boolean prints) throws IOException {
    SimulatedAccount account = prepare(Row.DESTROY);
    ClusterSpec spec = account.cluster(SHOP).spec();
    List<Resource> resources = new ArrayList<>(spec.groups().getFirst().resources());
    resources.addFirst(new Address.PrivateIp("vip", "10.0.1.50", 24, isSource));
    ClusterSpec edited = spec.withEachGroup(group -> group.withResources(resources));
    new Operator(account.cluster(SHOP).ports())
        .run(spec.cluster(), OperatorCommand.Apply.ofSpec(edited).withAllAgreed());

    var result = account.run(SHOP, "destroy --yes --addresses " + addresses);

    assertEquals(prints, result.out().contains("sudo ip route flush proto 104"), result::toString);
  }

  @ParameterizedTest
  @EnumSource
  void changesOnlyTheClusterOfItsDirectory(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    String before = describeState(account);

    succeeds(account.run(SHOP, row.line));

    assertEquals(Set.of(SHOP), Set.copyOf(account.requests));
    assertNotEquals(before, describeState(account));
  }

  @ParameterizedTest
  @EnumSource
  void refusesIfTheEnvironmentNamesAnotherInstallation(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    account.environment.put("HANDOFF_STACK", "staging");

    refuses(
        account,
        account.run(SHOP, row.line),
        "installation staging",
        "installation prod",
        "--stack staging or --deployment deployment.json");
    refuses(account, account.run(SHOP, row.line + " --cluster shop"), "installation staging");

    succeeds(account.run(SHOP, row.line + " --deployment ~/prod/shop/deployment.json"));
    assertEquals(Set.of(SHOP), Set.copyOf(account.requests));
  }

  @ParameterizedTest
  @EnumSource
  void refusesIfTheDirectoryNamesAnotherCluster(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    String line = row.line + " --deployment ~/prod/shop/deployment.json";

    if (row.verb().equals("apply")) { // Its file names the cluster, so only an option can disagree.
      refuses(account, account.run("prod/api", line + " --cluster api"), "api", "cluster shop");
    } else {
      refuses(account, account.run("prod/api", line), "--cluster shop or --cluster api");
      line += " --cluster shop";
    }

    succeeds(account.run("prod/api", line));
    assertEquals(Set.of(SHOP), Set.copyOf(account.requests));
  }

  @ParameterizedTest
  @EnumSource
  void refusesTheCredentialsOfAnotherAccount(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    account.foreignAccount = Optional.of("999999999999");

    refuses(account, account.run(SHOP, row.line), "123456789012", "999999999999", "AWS_PROFILE");
  }

  @ParameterizedTest
  @EnumSource
  void isNotBlockedByAnInvalidSpecInTheDirectory(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    Files.writeString(account.file(SHOP + "/cluster.yaml"), "cluster: api\nnodes: {");

    succeeds(account.run(SHOP, row.line));

    assertEquals(Set.of(SHOP), Set.copyOf(account.requests));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "APPLY.*")
  void theAdviceAfterALostReplyRepeatsNoEffect(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    account.network = ChangingCommandsTest::loseReply;

    followsAdviceToTheSameState(row, account, "it is not known whether the command took effect");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "APPLY.*")
  void applyLearnsFromTheRecordWhatALostReplyWouldHaveSaid(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    account.network = ChangingCommandsTest::loseReply;

    succeeds(account.run(SHOP, row.line));

    assertEquals(List.of(SHOP), account.requests);
    assertEquals(undisturbedState(row), describeState(account));
  }

  @ParameterizedTest
  @EnumSource
  void theAdviceAfterALostRequestHasTheEffect(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    account.network = _ -> new InvocationResult.Indeterminate("connection reset");

    followsAdviceToTheSameState(row, account, "it is not known whether the command took effect");
  }

  @ParameterizedTest
  @EnumSource
  void aBusyFunctionChangesNothingInTheResult(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    account.network =
        _ -> {
          account.network = Supplier::get;
          return new InvocationResult.Busy("too many requests");
        };

    Result result = account.run(SHOP, row.line);

    succeeds(result);
    assertTrue(result.err().contains("trying again in 1 s: too many requests"), result::err);
    assertEquals(undisturbedState(row), describeState(account));
  }

  @Test
  void aMoveWithoutANodeIsNotRepeatedOnceTheGroupHasMoved(@TempDir Path folder) throws IOException {
    SimulatedAccount account = new SimulatedAccount(folder);
    account.network =
        _ -> {
          new Operator(account.cluster(SHOP).ports())
              .run("shop", TestRecords.move("web", "node-b", null));
          IntStream.range(0, 5).forEach(_ -> account.cluster(SHOP).passABeat());
          return new InvocationResult.Busy("too many requests");
        };

    Result result = account.run(SHOP, "move web");

    assertEquals(ExitCode.FAILED, result.code(), result::err);
    assertTrue(
        result.lastLine().startsWith("nothing was changed: web has left node-a"), result::err);
    assertEquals(List.of(SHOP), account.requests);
  }

  @ParameterizedTest
  @EnumSource
  void saysThatNothingChangedIfTheFunctionWasNotInvoked(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    account.network = _ -> new InvocationResult.NotInvoked("throttled", false);

    followsAdviceToTheSameState(row, account, "nothing was changed");
  }

  @ParameterizedTest
  @EnumSource
  void outlastsAStoreThatFailsAfterTheRequest(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    failStoreAfterTheNextRequest(account, OUTAGE);

    Result result = account.run(SHOP, row.line);

    succeeds(result);
    assertFalse(result.err().contains("not known"), result::toString);
    assertEquals(undisturbedState(row), describeState(account));
  }

  @ParameterizedTest
  @EnumSource
  void advisesACommandIfTheStoreFailsBeforeTheRequest(Row row) throws IOException {
    SimulatedAccount account = prepare(row);
    String before = describeState(account);
    account.failStoreFor(OUTAGE);

    Result result = account.run(SHOP, row.line);

    assertEquals(ExitCode.UNREACHABLE, result.code(), result::toString);
    assertEquals(before, describeState(account));
    succeeds(account.run(SHOP, advisedCommand(result)));
  }

  @Test
  void aDrillThatLosesTheStoreSaysWhereItHasMovedTheGroup() throws IOException {
    SimulatedAccount account = prepare(Row.DRILL);
    failStoreAfterTheNextRequest(account, Duration.ofSeconds(50));

    Result result = account.run(SHOP, "drill web --back --cluster shop");

    assertEquals(ExitCode.UNREACHABLE, result.code(), result::toString);
    assertTrue(result.lastLine().contains("after moving web to node-b"), result::toString);
    assertEquals("handoff clear web node-b --cluster shop", advisedCommand(result));
  }

  @Test
  void aMoveThatLosesTheStoreSaysThatItWasAccepted() throws IOException {
    SimulatedAccount account = prepare(Row.MOVE);
    failStoreAfterTheNextRequest(account, Duration.ofSeconds(50));

    Result result = account.run(SHOP, "move web");

    assertTrue(result.lastLine().contains("has accepted 'move web'"), result::toString);
    assertEquals("handoff status", advisedCommand(result));
  }

  @Test
  void applyDoesNotUndoASpecThatArrivesAfterItsPreview() throws IOException {
    SimulatedAccount account = prepare(Row.APPLY);
    String colleagues = SimulatedAccount.SPEC.formatted("shop") + "limits: {max-moves: 9}\n";
    Files.writeString(account.file("colleague.yaml"), colleagues);
    account.network =
        deliver -> {
          account.network = Supplier::get;
          succeeds(account.run(SHOP, "apply ~/colleague.yaml --yes"));
          return deliver.get();
        };

    Result result = account.run(SHOP, Row.APPLY.line);

    assertEquals(ExitCode.FAILED, result.code(), result::toString);
    assertTrue(result.err().contains("changed in the meantime"), result::toString);
    assertEquals(colleagues, account.run(SHOP, "spec").out());
  }

  @Test
  void applyCreatesAClusterAgainAfterDestroy() throws IOException {
    SimulatedAccount account = prepare(Row.DESTROY);
    succeeds(account.run(SHOP, Row.DESTROY.line));

    succeeds(account.run(SHOP, Row.APPLY.line));
  }

  @Test
  void aRefusedSpecIsTakenBackAlthoughItsReplyWasLost() throws IOException {
    SimulatedAccount account = prepareRefusedSpec();
    account.network =
        deliver -> {
          account.network = Supplier::get;
          return loseReply(deliver);
        };

    assertEquals(ExitCode.FAILED, account.run(SHOP, "apply ~/changed.yaml --yes").code());

    assertEquals(SimulatedAccount.SPEC.formatted("shop"), account.run(SHOP, "spec").out());
  }

  @Test
  void aRepeatedApplySaysWhyItCannotRestoreTheFormerSpec() throws IOException {
    SimulatedAccount account = prepareRefusedSpec();
    failStoreAfterTheNextRequest(account, Duration.ofMinutes(2));
    account.run(SHOP, "apply ~/changed.yaml --yes");
    account.passAMinute();
    account.passAMinute();

    Result result = account.run(SHOP, "apply ~/changed.yaml --yes");

    assertTrue(result.lastLine().contains("already stored before this command"), result::toString);
  }

  @Test
  void aDrillThatTimesOutSaysThatItsMoveRemains() throws IOException {
    Result result = prepare(Row.DRILL).run(SHOP, "drill web --back --timeout 1s");

    assertEquals(ExitCode.FAILED, result.code(), result::toString);
    assertEquals("handoff clear web node-b", advisedCommand(result));
  }

  @Test
  void aSuggestedCommandComesWithTheOptionsThatSelectedTheTarget() throws IOException {
    SimulatedAccount account = prepare(Row.DRILL);
    succeeds(account.run(SHOP, "move web node-a"));

    Result result = account.run("staging/shop", "drill web --stack prod");

    assertTrue(result.err().contains("'handoff clear web node-a --stack prod'"), result::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"move web --yes", "ban web --yes"})
  void aConfirmedCommandIsSentAlthoughTheStoreCannotBeRead(String line) throws IOException {
    SimulatedAccount account = prepare(Row.MOVE);
    account.failStoreFor(OUTAGE);

    Result result = account.run(SHOP, line);

    assertEquals(List.of(SHOP), account.requests);
    assertEquals("handoff status", advisedCommand(result));
  }

  private SimulatedAccount prepareRefusedSpec() throws IOException {
    SimulatedAccount account = prepare(Row.APPLY);
    Files.writeString(
        account.file("changed.yaml"),
        SimulatedAccount.SPEC
            .formatted("shop")
            .replace("unit: httpd", "unit: httpd, stop-timeout: 7s"));
    List.of("node-a", "node-b").forEach(node -> account.cluster(SHOP).refusePlans(node, "no"));
    return account;
  }

  private static Consumer<SimulatedAccount> after(String line) {
    return account -> {
      succeeds(account.run(SHOP, line));
      account.passAMinute();
    };
  }

  private static void failOnTheBackup(SimulatedAccount account) {
    account
        .cluster(SHOP)
        .report("node-b", ResourceReport.basic("httpd", ResourceReport.State.STOPPED, 1, null));
    account.passAMinute();
  }

  private SimulatedAccount prepare(Row row) throws IOException {
    SimulatedAccount account = new SimulatedAccount(home);
    Files.writeString(
        account.file("changed.yaml"),
        SimulatedAccount.SPEC.formatted("shop") + "limits: {max-moves: 7}\n");
    row.preparation.accept(account);
    account.requests.clear();
    return account;
  }

  private static InvocationResult loseReply(Supplier<InvocationResult> deliver) {
    assertInstanceOf(InvocationResult.Answered.class, deliver.get());
    return new InvocationResult.Indeterminate("connection reset");
  }

  private static void failStoreAfterTheNextRequest(SimulatedAccount account, Duration duration) {
    account.network =
        deliver -> {
          account.network = Supplier::get;
          InvocationResult reply = deliver.get();
          account.failStoreFor(duration);
          return reply;
        };
  }

  private void followsAdviceToTheSameState(Row row, SimulatedAccount account, String situation)
      throws IOException {
    Result result = account.run(SHOP, row.line);
    assertEquals(ExitCode.UNREACHABLE, result.code(), result::toString);
    assertTrue(result.lastLine().startsWith(situation), result::toString);
    account.network = Supplier::get;
    account.passAMinute();

    succeeds(account.run(SHOP, advisedCommand(result)));

    assertEquals(Set.of(SHOP), Set.copyOf(account.requests));
    assertEquals(undisturbedState(row), describeState(account));
  }

  private static String advisedCommand(Result result) {
    int start = result.lastLine().lastIndexOf(": handoff ");
    assertTrue(start >= 0, result::toString);
    return result.lastLine().substring(start + 2);
  }

  private String undisturbedState(Row row) throws IOException {
    if (!UNDISTURBED_STATES.containsKey(row)) {
      SimulatedAccount account = prepare(row);
      succeeds(account.run(SHOP, row.line));
      UNDISTURBED_STATES.put(row, describeState(account));
    }
    return Objects.requireNonNull(UNDISTURBED_STATES.get(row));
  }

  /** Waits until the cluster is at rest, and returns what clients get and what commands can set. */
  private static String describeState(SimulatedAccount account) {
    account.passAMinute();
    SimulatedCluster cluster = account.cluster(SHOP);
    String served = "served: " + cluster.answers();
    if (!(cluster.ports().store().read("shop") instanceof Reading.Found found)) {
      return served;
    }
    ClusterRecord record = found.record();
    return "%s by %s; %s; standby: %s; maintenance: %s; %s; %s"
        .formatted(
            served,
            record.group("web").owner(),
            record.constraints().stream().map(each -> each.kind() + " " + each.node()).toList(),
            record.nodes().keySet().stream().filter(node -> record.node(node).standby()).toList(),
            record.maintenance(),
            record.specFingerprint(),
            account.run(SHOP, "failcount").out());
  }

  private static void succeeds(Result result) {
    assertEquals(ExitCode.DONE, result.code(), result::toString);
  }

  private static void refuses(SimulatedAccount account, Result result, String... named) {
    assertEquals(ExitCode.BAD_INPUT, result.code(), result::toString);
    assertEquals(List.of(), account.requests);
    for (String text : named) {
      assertTrue(result.err().contains(text), result::toString);
    }
  }
}
