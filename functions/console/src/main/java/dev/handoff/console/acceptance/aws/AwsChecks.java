package dev.handoff.console.acceptance.aws;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.handoff.console.acceptance.AcceptanceCheck;
import dev.handoff.console.acceptance.CheckResult;
import dev.handoff.console.acceptance.CheckResult.Outcome;
import dev.handoff.console.acceptance.Poller;
import dev.handoff.console.acceptance.Poller.Look;
import dev.handoff.console.acceptance.Testbed;
import dev.handoff.console.acceptance.aws.AwsApi.Service;
import dev.handoff.console.doctor.Doctor;
import dev.handoff.console.installation.AwsInstallation;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.status.ClusterView.GroupView;
import dev.handoff.status.client.ClusterClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import software.amazon.awssdk.http.SdkHttpMethod;

/** The rows of the checklist of docs/aws.md that only an account can show. */
final class AwsChecks {

  private static final Duration REFUSAL = Duration.ofMinutes(2);

  /** The alarm needs three minutes without an invocation, and CloudWatch some more to see them. */
  private static final Duration ALARM = Duration.ofMinutes(10);

  private static final Lifetime MOVE = Lifetime.of(Duration.ofMinutes(10));

  private final AwsInstallation installation;
  private final AwsApi api;
  private final NodeCommands commands;
  private final Testbed testbed;
  private final Poller waiting;

  AwsChecks(AwsInstallation installation, AwsApi api, NodeCommands commands, Testbed testbed) {
    this.installation = installation;
    this.api = api;
    this.commands = commands;
    this.testbed = testbed;
    this.waiting = new Poller(installation.time());
  }

  /** One check; the text is what was seen. */
  @FunctionalInterface
  private interface Attempt {
    String seen() throws ClusterClientException;
  }

  /** Makes them all. The last one stops the controller. */
  void run(ClusterSpec spec, Consumer<CheckResult> results) {
    results.accept(doctor());
    attempt(AcceptanceCheck.OWN_HEARTBEAT_ONLY, () -> ownHeartbeatOnly(spec), results);
    attempt(AcceptanceCheck.TAG_REQUIRED, () -> tagRequired(spec), results);
    attempt(AcceptanceCheck.SNAPSHOT, this::snapshot, results);
    attempt(AcceptanceCheck.SILENT_ALARM, this::silentAlarm, results);
  }

  private static void attempt(
      AcceptanceCheck check, Attempt attempt, Consumer<CheckResult> results) {
    try {
      results.accept(new CheckResult(check, Outcome.PASSED, attempt.seen()));
    } catch (ClusterClientException e) {
      results.accept(new CheckResult(check, Outcome.FAILED, String.valueOf(e.getMessage())));
    }
  }

  private static ClusterClientException wrong(String what) {
    return new ClusterClientException(what, true);
  }

  private CheckResult doctor() {
    List<dev.handoff.console.doctor.Check> found = new ArrayList<>();
    String version = AwsChecks.class.getPackage().getImplementationVersion();
    new Doctor(installation, null, version, found::add).run();
    return CheckResult.ofDoctor(found);
  }

  /**
   * A node tries to write its own heartbeat, another one's, and the controller's orders to it. The
   * condition never holds, so nothing is written in any case: DynamoDB checks the permission first.
   */
  private String ownHeartbeatOnly(ClusterSpec spec) throws ClusterClientException {
    String first = Objects.requireNonNull(spec.nodes().getFirst().instance());
    String second = Objects.requireNonNull(spec.nodes().getLast().instance());
    String own = written(first, arn(first));
    if (!own.contains("ConditionalCheckFailed")) {
      throw wrong("a node may not write its own heartbeat: " + own);
    }
    for (String forbidden : new String[] {arn(second), "controller/" + arn(first)}) {
      String answer = written(first, forbidden);
      if (!answer.contains("AccessDenied")) {
        throw wrong("a node may write the item " + forbidden + ": " + answer);
      }
    }
    return "DynamoDB refused another node's item, and the controller's: AccessDenied";
  }

  private String arn(String instance) {
    return installation.access().settings(installation.deployment()).instanceArn(instance);
  }

  /** What DynamoDB answers a node that writes the item of a key. */
  private String written(String by, String key) throws ClusterClientException {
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

  /** Without its tag an Elastic IP stays where it is; with it the same move is completed. */
  private String tagRequired(ClusterSpec spec) throws ClusterClientException {
    Address.ElasticIp address =
        spec.addresses()
            .filter(Address.ElasticIp.class::isInstance)
            .map(Address.ElasticIp.class::cast)
            .findFirst()
            .orElseThrow();
    Map<String, String> tag =
        Map.of(
            "ResourceId.1", address.allocation(),
            "Tag.1.Key", "handoff",
            "Tag.1.Value", installation.deployment().tables());
    GroupView group = testbed.contact().status().groups().getFirst();
    long last = testbed.contact().history(1).getLast().number();
    String target = group.reserve().isEmpty() ? null : group.reserve().getFirst();
    api.ec2("DeleteTags", tag);
    try {
      testbed.contact().operate(new OperatorCommand.Move(group.name(), target, MOVE));
      waiting.until("the move is refused", REFUSAL, () -> refused(address.name(), last));
    } finally {
      api.ec2("CreateTags", tag);
    }
    waiting.until("the move is completed with the tag", REFUSAL, () -> moved(last));
    testbed.contact().operate(new OperatorCommand.Clear(group.name(), null));
    return "refused without the tag, completed with it";
  }

  private Look<String> refused(String address, long last) throws ClusterClientException {
    for (JournalEntry entry : testbed.contact().history(20)) {
      if (entry.number() > last
          && entry.happening() instanceof ClusterEvent.AddressMoveRefused stuck
          && stuck.address().equals(address)) {
        return Look.found(stuck.detail());
      }
    }
    return Look.missing("the journal has no refusal");
  }

  private Look<Boolean> moved(long last) throws ClusterClientException {
    return testbed.contact().history(20).stream()
            .anyMatch(entry ->
                entry.number() > last && entry.happening() instanceof ClusterEvent.OwnerChanged)
        ? Look.found(true)
        : Look.missing("the handover is not complete");
  }

  private String snapshot() throws ClusterClientException {
    JsonObject parameters = new JsonObject();
    parameters.addProperty(
        "logGroupName", "/aws/lambda/" + installation.deployment().functionName());
    parameters.addProperty("filterPattern", "rehearsed");
    List<String> lines = new ArrayList<>();
    for (JsonElement event :
        api.call(Service.LOGS, "FilterLogEvents", parameters).getAsJsonArray("events")) {
      lines.add(event.getAsJsonObject().get("message").getAsString().strip());
    }
    List<String> bad = lines.stream().filter(line -> line.contains("not-rehearsed")).toList();
    if (!bad.isEmpty()) {
      throw wrong(bad.getFirst());
    }
    if (lines.isEmpty()) {
      throw wrong("the function's log has no line 'rehearsed'");
    }
    return "the log says: " + lines.getFirst();
  }

  /** A function with no concurrency is not invoked any more, which is what the alarm is for. */
  private String silentAlarm() throws ClusterClientException {
    String path =
        "/2017-10-31/functions/%s/concurrency".formatted(installation.deployment().functionName());
    api.lambda(SdkHttpMethod.PUT, path, "{\"ReservedConcurrentExecutions\": 0}");
    try {
      return "mailed: "
          + waiting.until(
              "the alarm has arrived",
              ALARM,
              () ->
                  testbed.alerts().orElseThrow().stream()
                      .filter(subject -> subject.contains("controller-silent"))
                      .findFirst()
                      .map(Look::found)
                      .orElseGet(() -> Look.missing("no message about it")));
    } finally {
      api.lambda(SdkHttpMethod.DELETE, path, "");
    }
  }
}
