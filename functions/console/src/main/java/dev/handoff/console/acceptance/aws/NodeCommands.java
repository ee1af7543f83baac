package dev.handoff.console.acceptance.aws;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.handoff.console.acceptance.aws.AwsApi.Service;
import dev.handoff.controller.port.Time;
import dev.handoff.status.client.ClusterClientException;
import java.time.Duration;
import java.util.Set;

/**
 * Runs shell commands as root on instances, by Systems Manager's Run Command: it needs neither a
 * key nor an open port, and CloudTrail notes each command.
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

  private static final Set<String> UNDER_WAY = Set.of("Pending", "InProgress", "Delayed", "");

  private final AwsApi api;
  private final Time time;

  NodeCommands(AwsApi api, Time time) {
    this.api = api;
    this.time = time;
  }

  /**
   * Runs it and waits for its end.
   *
   * @return what it printed, the first 24,000 characters
   * @throws Failure if it cannot be run, or ends with another code than 0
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
      if (!UNDER_WAY.contains(status)) {
        throw new ClusterClientException(
            "a command on %s ended with %s: %s"
                .formatted(instance, status, text(invocation, "StandardErrorContent").strip()),
            false);
      }
      if (time.nanos() > end) {
        throw new ClusterClientException(
            "a command on " + instance + " takes more than " + TIMEOUT, false);
      }
    }
  }

  /** An instance that has just booted is not known to Systems Manager yet. */
  private String send(String instance, String script, long end) throws ClusterClientException {
    JsonObject commands = new JsonObject();
    commands.add("commands", list(script));
    JsonObject parameters = new JsonObject();
    parameters.addProperty("DocumentName", "AWS-RunShellScript");
    parameters.add("InstanceIds", list(instance));
    parameters.add("Parameters", commands);
    parameters.addProperty("TimeoutSeconds", TIMEOUT.toSeconds());
    while (true) {
      try {
        return api.call(Service.SSM, "SendCommand", parameters)
            .getAsJsonObject("Command")
            .get("CommandId")
            .getAsString();
      } catch (ClusterClientException e) {
        if (!String.valueOf(e.getMessage()).contains("InvalidInstanceId") || time.nanos() > end) {
          throw e;
        }
        time.pause(Duration.ofSeconds(3));
      }
    }
  }

  /** Empty until the service knows the command that it has just taken. */
  private JsonObject invocation(String command, String instance) throws ClusterClientException {
    JsonObject parameters = new JsonObject();
    parameters.addProperty("CommandId", command);
    parameters.addProperty("InstanceId", instance);
    try {
      return api.call(Service.SSM, "GetCommandInvocation", parameters);
    } catch (ClusterClientException e) {
      if (String.valueOf(e.getMessage()).contains("InvocationDoesNotExist")) {
        return new JsonObject();
      }
      throw e;
    }
  }

  private static JsonArray list(String element) {
    JsonArray list = new JsonArray();
    list.add(element);
    return list;
  }

  private static String text(JsonObject object, String member) {
    return object.has(member) ? object.get(member).getAsString() : "";
  }
}
