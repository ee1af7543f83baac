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
 * Runs commands on nodes with AWS Systems Manager's Run Command, through the AWS CLI. Run Command
 * cannot transfer files, so packages are uploaded to an S3 bucket. A node downloads them from a
 * presigned URL, and therefore needs no permission for the bucket.
 */
final class SsmShell implements NodeShell {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * The timeout in seconds for the SSM agent to accept a command, and also the timeout for the
   * script to finish. Systems Manager enforces both timeouts.
   */
  private static final String TIMEOUT_SECONDS = "600";

  private static final Set<String> UNFINISHED_STATUSES = Set.of("Pending", "InProgress", "Delayed");
  private static final Gson JSON = new Gson();

  private final String bucket;
  private final String region;
  private final Map<String, String> environment;
  private final Set<Path> uploadedFiles = new HashSet<>();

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
    String commandId =
        runAwsCliWithInput(
                parameters,
                "ssm",
                "send-command",
                "--document-name=AWS-RunShellScript",
                "--instance-ids=" + instance,
                "--timeout-seconds=" + TIMEOUT_SECONDS,
                "--parameters=file:///dev/stdin",
                "--query=Command.CommandId",
                "--output=text")
            .outputOrThrow();
    Invocation invocation;
    do {
      sleepBeforeNextPoll();
      invocation = fetchInvocation(commandId, instance);
    } while (UNFINISHED_STATUSES.contains(invocation.status));
    if (!invocation.status.equals("Success")) {
      throw new IOException(
          invocation.errors.isBlank()
              ? "the command %s ended as %s".formatted(commandId, invocation.status)
              : invocation.errors.strip());
    }
    return invocation.output.strip();
  }

  private Invocation fetchInvocation(String commandId, String instanceId) throws IOException {
    ProgramResult result =
        runAwsCli(
            "ssm",
            "get-command-invocation",
            "--command-id=" + commandId,
            "--instance-id=" + instanceId,
            "--query={status: Status, output: StandardOutputContent || '', errors: StandardErrorContent || ''}",
            "--output=json");
    // Treat an unknown invocation as pending, because a new command takes a moment to become
    // visible in Systems Manager.
    return result.errors().contains("(InvocationDoesNotExist)")
        ? new Invocation("Pending", "", "")
        : JSON.fromJson(result.outputOrThrow(), Invocation.class);
  }

  @Override
  public void stageFile(Path file) throws IOException {
    if (uploadedFiles.contains(file)) {
      return;
    }
    // After the upload, check that the user can read the object. A presigned URL works only if its
    // signer has read permission, and presigning does not check this permission.
    for (List<String> call :
        List.of(
            List.of("s3", "cp", "--only-show-errors", file.toString(), s3Url(file)),
            List.of("s3api", "head-object", "--bucket=" + bucket, "--key=" + s3Key(file)))) {
      ProgramResult result = runAwsCli(call.toArray(String[]::new));
      if (result.exitCode() != 0) {
        throw new IOException(
            "cannot use the bucket %s: %s\nGive --ssm a bucket in %s that you may write and read."
                .formatted(bucket, result.errors().strip(), region));
      }
    }
    uploadedFiles.add(file);
  }

  @Override
  public String offerFile(NodeSpec node, Path file) throws IOException {
    stageFile(file);
    // Pass the presigned URL to curl on standard input, because the URL is a secret and every user
    // on the node can see curl's arguments.
    String curlConfig = "url = \"" + runAwsCli("s3", "presign", s3Url(file)).outputOrThrow() + "\"";
    return "echo "
        + NodeShell.quote(curlConfig)
        + " | curl --fail --silent --show-error --config -";
  }

  private String s3Url(Path file) {
    return "s3://" + bucket + "/" + s3Key(file);
  }

  private static String s3Key(Path file) {
    return "handoff/" + file.getFileName();
  }

  private ProgramResult runAwsCli(String... arguments) throws IOException {
    return runAwsCliWithInput("", arguments);
  }

  private ProgramResult runAwsCliWithInput(String input, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("env", "aws", "--region=" + region));
    command.addAll(List.of(arguments));
    ProgramResult result = ProgramResult.run(command, environment, input);
    if (result.exitCode() == 127) {
      throw new IOException("--ssm needs the AWS CLI, but 'aws' is not on the PATH");
    }
    return result;
  }

  private static void sleepBeforeNextPoll() throws IOException {
    try {
      Thread.sleep(POLL_INTERVAL);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted; the command goes on in Systems Manager");
    }
  }
}
