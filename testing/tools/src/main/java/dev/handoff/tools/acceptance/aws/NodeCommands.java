package dev.handoff.tools.acceptance.aws;

import static java.util.Objects.requireNonNullElse;

import dev.handoff.controller.port.Time;
import dev.handoff.ui.client.ClusterClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import software.amazon.awssdk.services.ssm.model.CommandInvocationStatus;
import software.amazon.awssdk.services.ssm.model.GetCommandInvocationResponse;
import software.amazon.awssdk.services.ssm.model.InvalidInstanceIdException;
import software.amazon.awssdk.services.ssm.model.InvocationDoesNotExistException;
import software.amazon.awssdk.services.ssm.model.SendCommandRequest;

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

  private static final Set<CommandInvocationStatus> IN_PROGRESS =
      Set.of(
          CommandInvocationStatus.PENDING,
          CommandInvocationStatus.IN_PROGRESS,
          CommandInvocationStatus.DELAYED);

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
    long endNanos = time.nanos() + TIMEOUT.toNanos();
    String command = AwsApi.call("SendCommand", () -> send(instance, script, endNanos));
    while (true) {
      time.pause(INTERVAL);
      GetCommandInvocationResponse invocation =
          AwsApi.call("GetCommandInvocation", () -> invocation(command, instance));
      CommandInvocationStatus status = invocation.status();
      if (status == CommandInvocationStatus.SUCCESS) {
        return requireNonNullElse(invocation.standardOutputContent(), "");
      }
      if (!IN_PROGRESS.contains(status)) {
        throw new ClusterClientException(
            "a command on %s ended with %s: %s"
                .formatted(
                    instance,
                    invocation.statusAsString(),
                    requireNonNullElse(invocation.standardErrorContent(), "").strip()),
            false);
      }
      if (time.nanos() > endNanos) {
        throw new ClusterClientException(
            "a command on " + instance + " timed out after " + TIMEOUT, false);
      }
    }
  }

  /** Sends the command. Retries until Systems Manager knows a newly booted instance. */
  private String send(String instance, String script, long endNanos) {
    SendCommandRequest request =
        SendCommandRequest.builder()
            .documentName("AWS-RunShellScript")
            .instanceIds(instance)
            .parameters(Map.of("commands", List.of(script)))
            .timeoutSeconds((int) TIMEOUT.toSeconds())
            .build();
    while (true) {
      try {
        return api.ssm().sendCommand(request).command().commandId();
      } catch (InvalidInstanceIdException e) {
        if (time.nanos() > endNanos) {
          throw e;
        }
        time.pause(Duration.ofSeconds(3));
      }
    }
  }

  /** A new command that is not visible yet counts as pending. */
  private GetCommandInvocationResponse invocation(String command, String instance) {
    try {
      return api.ssm().getCommandInvocation(r -> r.commandId(command).instanceId(instance));
    } catch (InvocationDoesNotExistException e) {
      return GetCommandInvocationResponse.builder().status(CommandInvocationStatus.PENDING).build();
    }
  }
}
