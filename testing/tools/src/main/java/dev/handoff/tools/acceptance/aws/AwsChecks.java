package dev.handoff.tools.acceptance.aws;

import dev.handoff.commands.doctor.Doctor;
import dev.handoff.commands.installation.AwsInstallation;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.text.TimeText;
import dev.handoff.tools.acceptance.AcceptanceCheck;
import dev.handoff.tools.acceptance.CheckResult;
import dev.handoff.tools.acceptance.CheckResult.Outcome;
import dev.handoff.tools.acceptance.OpenConnection;
import dev.handoff.tools.acceptance.Poller;
import dev.handoff.tools.acceptance.Poller.PollResult;
import dev.handoff.tools.acceptance.Testbed;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.ClusterView.GroupView;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.lambda.LambdaClient;

/** The checklist items of docs/guides/acceptance.md that need a real account. */
final class AwsChecks {

  private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(2);

  /** The alarm needs three silent minutes, and CloudWatch uses older data points for some more. */
  private static final Duration ALARM_TIMEOUT = Duration.ofMinutes(15);

  /** The network may follow the API a few seconds later. */
  private static final Duration PROPAGATION = Duration.ofSeconds(20);

  private static final Lifetime MOVE = Lifetime.of(Duration.ofMinutes(10));

  private final AwsInstallation installation;
  private final AwsApi api;
  private final NodeCommands commands;
  private final Testbed testbed;
  private final Poller poller;

  AwsChecks(AwsInstallation installation, AwsApi api, NodeCommands commands, Testbed testbed) {
    this.installation = installation;
    this.api = api;
    this.commands = commands;
    this.testbed = testbed;
    this.poller = new Poller(installation.time());
  }

  /** A check that returns its observation. */
  @FunctionalInterface
  private interface Attempt {
    String execute() throws ClusterClientException;
  }

  /** Runs all checks. The last one stops the controller. */
  void run(ClusterSpec spec, String publicIp, PagerFilter filter, Consumer<CheckResult> results) {
    results.accept(doctor());
    attempt(AcceptanceCheck.OWN_HEARTBEAT_ONLY, () -> ownHeartbeatOnly(spec), results);
    attempt(AcceptanceCheck.OPEN_CONNECTION, () -> openConnection(publicIp), results);
    attempt(AcceptanceCheck.TAG_REQUIRED, () -> tagRequired(spec), results);
    attempt(AcceptanceCheck.SNAPSHOT, this::snapshot, results);
    attempt(AcceptanceCheck.PAGER_FILTER, () -> filter.verify(causePage(filter)), results);
    attempt(AcceptanceCheck.SILENT_ALARM, this::silentAlarm, results);
  }

  private static void attempt(
      AcceptanceCheck check, Attempt attempt, Consumer<CheckResult> results) {
    try {
      results.accept(new CheckResult(check, Outcome.PASSED, attempt.execute()));
    } catch (ClusterClientException e) {
      results.accept(new CheckResult(check, Outcome.FAILED, String.valueOf(e.getMessage())));
    }
  }

  private static ClusterClientException failure(String what) {
    return new ClusterClientException(what, true);
  }

  private CheckResult doctor() {
    List<dev.handoff.commands.doctor.Check> found = new ArrayList<>();
    String version = AwsChecks.class.getPackage().getImplementationVersion();
    new Doctor(installation, null, version).run(found::add, _ -> {});
    return CheckResult.ofDoctor(found);
  }

  /**
   * Makes a node try to write its own heartbeat, another node's heartbeat, and its orders. The
   * condition is always false, so nothing is written. DynamoDB checks permissions first.
   */
  private String ownHeartbeatOnly(ClusterSpec spec) throws ClusterClientException {
    String first = Objects.requireNonNull(spec.nodes().getFirst().instance());
    String second = Objects.requireNonNull(spec.nodes().getLast().instance());
    String own = tryWrite(first, arn(first));
    if (!own.contains("ConditionalCheckFailed")) {
      throw failure("a node may not write its own heartbeat: " + own);
    }
    for (String forbidden : new String[] {arn(second), "controller/" + arn(first)}) {
      String answer = tryWrite(first, forbidden);
      if (!answer.contains("AccessDenied")) {
        throw failure("a node may write the item " + forbidden + ": " + answer);
      }
    }
    return "DynamoDB refused another node's item, and the controller's: AccessDenied";
  }

  private String arn(String instance) {
    return installation.access().settings(installation.deployment()).instanceArn(instance);
  }

  /** Tries a write from a node and returns DynamoDB's response. */
  private String tryWrite(String by, String key) throws ClusterClientException {
    return commands
        .run(
            by,
            """
            aws dynamodb update-item --region %s --table-name %s \\
              --key '{"node": {"S": "%s"}, "kind": {"S": "beat"}}' \\
              --update-expression 'SET beat = :beat' --condition-expression 'beat = :beat' \\
              --expression-attribute-values '{":beat": {"S": "acceptance"}}' 2>&1 || true
            """
                .formatted(api.region().id(), installation.tables().nodes(), key))
        .strip();
  }

  private String openConnection(String publicIp) throws ClusterClientException {
    String group = testbed.controller().status().groups().getFirst().name();
    long last = testbed.controller().history(1).getLast().number();
    try (OpenConnection connection = new OpenConnection(new InetSocketAddress(publicIp, 80))) {
      testbed.operate(new OperatorCommand.Move(group, backup(), MOVE, null, false));
      poller.until("the group has moved", MOVE_TIMEOUT, () -> moved(last));
      testbed.operate(new OperatorCommand.Clear(group, null));
      installation.time().pause(PROPAGATION);
      if (!connection.isReset(installation.time(), PROPAGATION)) {
        throw failure("the new owner did not answer it, so a NAT gateway would lose connections");
      }
      return "the new owner got its next segment, and answered";
    } catch (IOException e) {
      throw failure("the connection did not last until the address had moved: " + e.getMessage());
    }
  }

  /** Waits for a node that can take over. After a move, the former owner needs a moment. */
  private String backup() throws ClusterClientException {
    return poller.until(
        "another node can take over",
        MOVE_TIMEOUT,
        () ->
            testbed.controller().status().groups().getFirst().backups().stream()
                .findFirst()
                .map(PollResult::found)
                .orElseGet(() -> PollResult.missing("none can")));
  }

  /** Checks that an untagged Elastic IP stays put, and that tagging it completes the move. */
  private String tagRequired(ClusterSpec spec) throws ClusterClientException {
    Address.ElasticIp address =
        spec.addresses()
            .filter(Address.ElasticIp.class::isInstance)
            .map(Address.ElasticIp.class::cast)
            .findFirst()
            .orElseThrow();
    Tag tag = Tag.builder().key("handoff").value(installation.deployment().tables()).build();
    GroupView group = testbed.controller().status().groups().getFirst();
    long last = testbed.controller().history(1).getLast().number();
    String target = backup();
    AwsApi.call(
        "DeleteTags", () -> api.ec2().deleteTags(r -> r.resources(address.allocation()).tags(tag)));
    OperatorCommand move = new OperatorCommand.Move(group.name(), target, MOVE, null, false);
    try {
      requireRefusal(move);
    } finally {
      AwsApi.call(
          "CreateTags",
          () -> api.ec2().createTags(r -> r.resources(address.allocation()).tags(tag)));
    }
    // The denied dry run has dropped the move, and has made the controller pass that node over.
    testbed.operate(new OperatorCommand.Cleanup(group.name(), null));
    poller.until(
        "the move is accepted with the tag",
        MOVE_TIMEOUT,
        () -> PollResult.found(testbed.operate(move)));
    poller.until("the move is completed with the tag", MOVE_TIMEOUT, () -> moved(last));
    testbed.operate(new OperatorCommand.Clear(group.name(), null));
    return "refused without the tag, completed with it";
  }

  /** The controller's dry run is denied, so it cancels the move before anything is stopped. */
  private void requireRefusal(OperatorCommand move) throws ClusterClientException {
    // IAM learns of a deleted tag a little later.
    installation.time().pause(PROPAGATION);
    try {
      testbed.operate(move);
    } catch (ClusterClientException e) {
      if (String.valueOf(e.getMessage()).contains("UnauthorizedOperation")) {
        return;
      }
      throw e;
    }
    throw failure("the move was accepted, although the address has no tag");
  }

  private PollResult<Boolean> moved(long last) throws ClusterClientException {
    return testbed.controller().history(20).stream()
            .anyMatch(entry ->
                entry.number() > last && entry.details() instanceof ClusterEvent.OwnerChanged)
        ? PollResult.found(true)
        : PollResult.missing("the handover is not complete");
  }

  private String snapshot() throws ClusterClientException {
    String log = "/aws/lambda/" + installation.deployment().functionName();
    List<String> lines =
        AwsApi.call(
            "FilterLogEvents",
            () ->
                api
                    .logs()
                    .filterLogEventsPaginator(r -> r.logGroupName(log).filterPattern("primed"))
                    .events()
                    .stream()
                    .map(event -> event.message().strip())
                    .toList());
    List<String> bad = lines.stream().filter(line -> line.contains("not-primed")).toList();
    if (!bad.isEmpty()) {
      throw failure(bad.getFirst());
    }
    if (lines.isEmpty()) {
      throw failure("the function's log has no line 'primed'");
    }
    return "the log says: " + lines.getFirst();
  }

  /** Cuts both nodes off from the store until that has paged, and returns the page. */
  private Testbed.ReceivedAlert causePage(PagerFilter filter) throws ClusterClientException {
    String backup = backup();
    String owner = testbed.controller().status().groups().getFirst().owner();
    if (owner == null) {
      throw failure("the group has no owner, so no page was caused");
    }
    // Cut the backup off first and reconnect it last, so that the group does not fail over.
    testbed.cause(AcceptanceCheck.STORE_CUT_OFF, backup);
    try {
      testbed.cause(AcceptanceCheck.STORE_CUT_OFF, owner);
      return filter.awaitPage();
    } finally {
      testbed.repair(AcceptanceCheck.STORE_CUT_OFF, owner);
      testbed.repair(AcceptanceCheck.STORE_CUT_OFF, backup);
    }
  }

  /** Triggers the alarm by setting the concurrency to zero, which stops all invocations. */
  private String silentAlarm() throws ClusterClientException {
    String function = installation.deployment().functionName();
    changeLambda(lambda ->
        lambda.putFunctionConcurrency(
            r -> r.functionName(function).reservedConcurrentExecutions(0)));
    Instant stopped = installation.time().now();
    try {
      String mail =
          poller.until(
              "the alarm has arrived",
              ALARM_TIMEOUT,
              () ->
                  testbed.alerts().orElseThrow().stream()
                      .map(Testbed.ReceivedAlert::subject)
                      // The same alarm also sends a mail when it changes to OK.
                      .filter(subject -> subject.matches("ALARM: .*controller-silent.*"))
                      .findFirst()
                      .map(PollResult::found)
                      .orElseGet(() -> PollResult.missing("no message about it")));
      Duration delay = Duration.between(stopped, installation.time().now());
      return "mailed after %s: %s".formatted(TimeText.formatDuration(delay), mail);
    } finally {
      changeLambda(lambda -> lambda.deleteFunctionConcurrency(r -> r.functionName(function)));
    }
  }

  private void changeLambda(Consumer<LambdaClient> call) throws ClusterClientException {
    try (LambdaClient lambda = installation.newLambdaClient()) {
      call.accept(lambda);
    } catch (SdkException e) {
      throw failure("cannot change the concurrency: " + e.getMessage());
    }
  }
}
