package dev.handoff.commands.enroll;

import com.google.gson.Gson;
import dev.handoff.events.spec.NodeSpec;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reaches nodes with Run Command of AWS Systems Manager, through the AWS CLI. Run Command carries
 * no files, so a package goes through a bucket. Its link is presigned, and needs no right on the
 * node.
 */
final class SsmShell implements NodeShell {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** For the agent to accept a command, and again for the script. Systems Manager enforces both. */
  private static final String TIMEOUT_SECONDS = "600";

  private static final Set<String> RUNNING = Set.of("Pending", "InProgress", "Delayed");
  private static final Gson JSON = new Gson();

  private final String bucket;
  private final String region;
  private final Map<String, String> environment;
  private final Set<Path> uploaded = new HashSet<>();

  private record Invocation(String status, String output, String errors) {}

  SsmShell(String bucket, String region, Map<String, String> environment) {
    this.bucket = bucket;
    this.region = region;
    this.environment = environment;
  }

  @Override
  public String run(NodeSpec node, String script) throws IOException {
    String instance = String.valueOf(node.instance());
    String parameters =
        JSON.toJson(
            Map.of("commands", List.of(script), "executionTimeout", List.of(TIMEOUT_SECONDS)));
    String command =
        awsWithInput(
                parameters,
                "ssm",
                "send-command",
                "--document-name=AWS-RunShellScript",
                "--instance-ids=" + instance,
                "--timeout-seconds=" + TIMEOUT_SECONDS,
                "--parameters=file:///dev/stdin",
                "--query=Command.CommandId",
                "--output=text")
            .orFail();
    Invocation invocation;
    do {
      pause();
      invocation = invocation(command, instance);
    } while (RUNNING.contains(invocation.status));
    if (!invocation.status.equals("Success")) {
      throw new IOException(
          invocation.errors.isBlank()
              ? "the command %s ended as %s".formatted(command, invocation.status)
              : invocation.errors.strip());
    }
    return invocation.output.strip();
  }

  private Invocation invocation(String command, String instance) throws IOException {
    ProgramResult result =
        aws(
            "ssm",
            "get-command-invocation",
            "--command-id=" + command,
            "--instance-id=" + instance,
            "--query={status: Status, output: StandardOutputContent || '', errors: StandardErrorContent || ''}",
            "--output=json");
    // A new command is not visible at once.
    return result.errors().contains("(InvocationDoesNotExist)")
        ? new Invocation("Pending", "", "")
        : JSON.fromJson(result.orFail(), Invocation.class);
  }

  @Override
  public void stage(Path file) throws IOException {
    if (uploaded.contains(file)) {
      return;
    }
    // Whoever signs the link must be allowed to read it, and signing does not check that.
    for (List<String> call :
        List.of(
            List.of("s3", "cp", "--only-show-errors", file.toString(), url(file)),
            List.of("s3api", "head-object", "--bucket=" + bucket, "--key=" + key(file)))) {
      ProgramResult result = aws(call.toArray(String[]::new));
      if (result.code() != 0) {
        throw new IOException(
            "cannot use the bucket %s: %s\nGive --ssm a bucket in %s that you may write and read."
                .formatted(bucket, result.errors().strip(), region));
      }
    }
    uploaded.add(file);
  }

  @Override
  public String offer(NodeSpec node, Path file) throws IOException {
    stage(file);
    // The link is a secret, and the arguments of curl would show it to every user of the node.
    String link = "url = \"" + aws("s3", "presign", url(file)).orFail() + "\"";
    return "echo " + NodeShell.quote(link) + " | curl --fail --silent --show-error --config -";
  }

  private String url(Path file) {
    return "s3://" + bucket + "/" + key(file);
  }

  private static String key(Path file) {
    return "handoff/" + file.getFileName();
  }

  private ProgramResult aws(String... arguments) throws IOException {
    return awsWithInput("", arguments);
  }

  private ProgramResult awsWithInput(String input, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("env", "aws", "--region=" + region));
    command.addAll(List.of(arguments));
    ProgramResult result = ProgramResult.of(command, environment, input);
    if (result.code() == 127) {
      throw new IOException("--ssm needs the AWS CLI, but 'aws' is not on the PATH");
    }
    return result;
  }

  private static void pause() throws IOException {
    try {
      Thread.sleep(INTERVAL);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted; the command goes on in Systems Manager");
    }
  }
}
