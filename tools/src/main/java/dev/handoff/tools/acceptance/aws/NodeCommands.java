package dev.handoff.tools.acceptance.aws;

import static dev.handoff.dispatch.EventJson.text;

import com.google.gson.JsonObject;
import dev.handoff.controller.port.Time;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.aws.AwsApi.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs shell commands as root on instances through Systems Manager's Run Command. It needs no key
 * or open port, and CloudTrail logs each command.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/systems-manager/latest/APIReference/API_SendCommand.html">SendCommand</a>
 */
final class NodeCommands {

  private static final Duration INTERVAL = Duration.ofMillis(500);

  /**
   * An instance that has lost the Elastic IP gets another public address within a few minutes, and
   * only then does its agent connect again.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final Set<String> IN_PROGRESS = Set.of("Pending", "InProgress", "Delayed", "");

  private final AwsApi api;
  private final Time time;

  NodeCommands(AwsApi api, Time time) {
    this.api = api;
    this.time = time;
  }

  /**
   * Runs a script and waits for it.
   *
   * @return the first 24,000 characters of its output
   * @throws ClusterClientException if it cannot run or exits with a non-zero code
   */
  String run(String instance, String script) throws ClusterClientException {
    long end = time.nanos() + TIMEOUT.toNanos();
    String command = send(instance, script, end);
    while (true) {
      time.pause(INTERVAL);
      JsonObject invocation = invocation(command, instance);
      String status = text(invocation, "Status");
      if (status.equals("Success")) {
        return text(invocation, "StandardOutputContent");
      }
      if (!IN_PROGRESS.contains(status)) {
        throw new ClusterClientException(
            "a command on %s ended with %s: %s"
                .formatted(instance, status, text(invocation, "StandardErrorContent").strip()),
            false);
      }
      if (time.nanos() > end) {
        throw new ClusterClientException(
            "a command on " + instance + " timed out after " + TIMEOUT, false);
      }
    }
  }

  /** Sends the command. Retries until Systems Manager knows a newly booted instance. */
  private String send(String instance, String script, long end) throws ClusterClientException {
    Map<String, ?> parameters =
        Map.of(
            "DocumentName", "AWS-RunShellScript",
            "InstanceIds", List.of(instance),
            "Parameters", Map.of("commands", List.of(script)),
            "TimeoutSeconds", TIMEOUT.toSeconds());
    while (true) {
      String retried = time.nanos() > end ? null : "InvalidInstanceId";
      Optional<JsonObject> sent = api.callUnless(retried, Service.SSM, "SendCommand", parameters);
      if (sent.isPresent()) {
        return text(sent.get().getAsJsonObject("Command"), "CommandId");
      }
      time.pause(Duration.ofSeconds(3));
    }
  }

  /** Returns an empty object until the new command is visible. */
  private JsonObject invocation(String command, String instance) throws ClusterClientException {
    var parameters = Map.of("CommandId", command, "InstanceId", instance);
    return api.callUnless("InvocationDoesNotExist", Service.SSM, "GetCommandInvocation", parameters)
        .orElseGet(JsonObject::new);
  }
}
