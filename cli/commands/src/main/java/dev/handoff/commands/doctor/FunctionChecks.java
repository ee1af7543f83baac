package dev.handoff.commands.doctor;

import dev.handoff.commands.installation.Deployment;
import dev.handoff.commands.installation.InvocationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.lambda.model.EventSourceMappingConfiguration;
import software.amazon.awssdk.services.lambda.model.GetFunctionConfigurationResponse;
import software.amazon.awssdk.services.lambda.model.ResourceNotFoundException;
import software.amazon.awssdk.services.lambda.model.State;

/** Checks the function, its stream trigger and its permissions. */
record FunctionChecks(Deployment deployment, LambdaClient lambda, @Nullable String version) {

  private static final String AREA = "function";
  private static final String LOG_GROUP = "/aws/lambda/";
  private static final String SOURCES = "stream";

  /** The function must outlast a full beat timeout between two reads. */
  private static final int TIMEOUT_SECONDS = 150;

  List<Check> run(InvocationResult selfTest) {
    List<Check> checks = new ArrayList<>();
    checks.add(configuration());
    checks.add(sources());
    checks.addAll(
        new SelfTestChecks("EC2", version, LOG_GROUP + deployment.functionName(), remedy())
            .of(selfTest));
    return checks;
  }

  private Check configuration() {
    String name = deployment.functionName();
    String qualifier = deployment.qualifier().isEmpty() ? null : deployment.qualifier();
    try {
      return configuration(
          deployment,
          lambda.getFunctionConfiguration(r -> r.functionName(name).qualifier(qualifier)));
    } catch (SdkException e) {
      return lookupFailed(AREA, "lambda:GetFunctionConfiguration", e);
    }
  }

  static Check configuration(Deployment deployment, GetFunctionConfigurationResponse found) {
    if (found.state() != null && found.state() != State.ACTIVE) {
      return Check.fail(
          AREA,
          "it is " + found.stateAsString() + ": " + found.stateReason(),
          "deploy again to publish a new version and point the alias to it");
    }
    Map<String, String> variables =
        found.environment() == null ? Map.of() : found.environment().variables();
    String tables = variables.getOrDefault("HANDOFF_TABLES", "");
    String account = variables.getOrDefault("HANDOFF_ACCOUNT", "");
    if (!tables.isEmpty() && !tables.equals(deployment.tables())) {
      return Check.fail(
          AREA,
          "it works on the tables of %s, not of %s".formatted(tables, deployment.tables()),
          "set HANDOFF_TABLES: deploy again");
    }
    if (!account.isEmpty() && !account.equals(deployment.account())) {
      return Check.fail(
          AREA, "it expects nodes in account " + account, "set HANDOFF_ACCOUNT: deploy again");
    }
    Integer timeout = found.timeout();
    if (timeout != null && timeout < TIMEOUT_SECONDS) {
      return Check.warn(
          AREA,
          "its timeout is " + timeout + " s: too short to check a slow node twice",
          "set it to " + TIMEOUT_SECONDS + " s");
    }
    return Check.ok(AREA, deployment.function() + " is there");
  }

  private Check sources() {
    try {
      var found = lambda.listEventSourceMappings(r -> r.functionName(deployment.function()));
      return sources(deployment, found.eventSourceMappings());
    } catch (SdkException e) {
      return lookupFailed(SOURCES, "lambda:ListEventSourceMappings", e);
    }
  }

  static Check sources(Deployment deployment, List<EventSourceMappingConfiguration> found) {
    String stream = ":table/" + deployment.tables() + "-nodes/stream/";
    var ours =
        found.stream()
            .filter(each -> String.valueOf(each.eventSourceArn()).contains(stream))
            .toList();
    if (ours.isEmpty()) {
      return Check.fail(
          SOURCES,
          "no event source connects the nodes table to the function: urgent heartbeats "
              + "trigger nothing",
          "deploy again");
    }
    var source = ours.getFirst();
    String state = Objects.toString(source.state(), "");
    String last = Objects.toString(source.lastProcessingResult(), "");
    // The event source stays enabled while every delivery fails, so failovers wait for the
    // schedule.
    if (last.startsWith("PROBLEM")) {
      return Check.fail(
          SOURCES,
          "urgent heartbeats do not reach the function: " + last,
          "read the log "
              + LOG_GROUP
              + deployment.functionName()
              + ", and check that the function's role may read the stream; the next urgent heartbeat that arrives clears this");
    }
    return state.equals("Enabled") || state.isEmpty()
        ? Check.ok(
            SOURCES, "urgent heartbeats reach the function" + (last.isEmpty() ? "" : ": " + last))
        : Check.fail(
            SOURCES,
            "the event source is " + state + " " + last,
            "aws lambda update-event-source-mapping --enabled --uuid " + source.uuid());
  }

  private String remedy() {
    return "tag the resources to move with handoff = %s, and check the role %s-function"
        .formatted(deployment.tables(), deployment.tables());
  }

  private static Check lookupFailed(String area, String action, SdkException e) {
    if (e instanceof ResourceNotFoundException) {
      return Check.fail(area, "it does not exist: " + e.getMessage(), "deploy again");
    }
    return e instanceof AwsServiceException aws
            && "AccessDeniedException".equals(aws.awsErrorDetails().errorCode())
        ? Check.warn(
            area, "you are not allowed to read it", "to have it checked, ask for " + action)
        : Check.fail(area, String.valueOf(e.getMessage()), "check your network connection");
  }
}
