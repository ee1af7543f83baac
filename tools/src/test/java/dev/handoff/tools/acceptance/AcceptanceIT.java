package dev.handoff.tools.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.client.AwsSettings.Endpoints;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.LocalFunction;
import dev.handoff.aws.local.MotoServer;
import dev.handoff.aws.local.TerraformMirror;
import dev.handoff.cli.ExitCode;
import dev.handoff.events.json.Json;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.tools.acceptance.CheckResult.Outcome;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;

/**
 * Runs the command on a local AWS API server with real Terraform and beacons. Kills it three times
 * at random points. Reproduce with {@code -Dhandoff.seed=N}.
 */
@Requires({Tool.MOTO, Tool.TERRAFORM})
final class AcceptanceIT {

  private static final List<String> RESUME = List.of("--resume");
  private static final Duration LONGEST = Duration.ofMinutes(20);

  @TempDir private Path folder = Path.of("");

  private final long seed = Long.getLong("handoff.seed", System.nanoTime() % 1_000);
  private final Random random = new Random(seed);
  private URI server = URI.create("http://127.0.0.1:1");

  @Test
  void repeatedlyKilledRunPassesAndLeavesNothing() throws Exception {
    server = MotoServer.shared().endpoint();

    // Kill during creation: pending resources are not in the state.
    List<String> words = new ArrayList<>(List.of("--endpoint", server.toString()));
    words.addAll(CommandProcess.newRun(folder, LocalFunction.artifact().toAbsolutePath()));
    Process creating = start(words);
    int created = 1 + random.nextInt(50);
    await(creating, () -> finished("terraform.log") >= created);
    killAll(creating);

    // Kill during failovers: nodes and controller die with the command.
    Process testing = start(RESUME);
    int results = 2 + random.nextInt(6);
    await(testing, () -> run().results().size() >= results);
    killAll(testing);

    // Kill during removal.
    Process removing = start(RESUME);
    await(removing, () -> run().phase() == Run.Phase.REMOVING);
    long before = finished("terraform.log");
    int removed = 1 + random.nextInt(50);
    await(removing, () -> finished("terraform.log") >= before + removed);
    killAll(removing);

    Process last = start(RESUME);
    assertTrue(last.waitFor(LONGEST.toSeconds(), TimeUnit.SECONDS), this::output);

    assertEquals(ExitCode.DONE, last.exitValue(), this::output);
    assertEquals(Run.Phase.REMOVED, run().phase());
    assertEquals(4, run().failovers().size(), this::output);
    assertEquals(List.of(), left(run().id()), this::output);
    for (String ending : new String[] {"txt", "json", "html"}) {
      String report = Files.readString(folder.resolve("run/report." + ending));
      assertTrue(report.contains("DynamoDB Local"), report);
    }
    assertFalse(
        run().results().stream().anyMatch(r -> r.outcome() == Outcome.PASSED),
        "nothing has passed on a real account");
  }

  private Process start(List<String> words) throws IOException {
    Map<String, String> variables = new HashMap<>(TerraformMirror.environment(folder));
    // The command takes the first terraform on the PATH.
    variables.put(
        "PATH", Tool.TERRAFORM.path().getParent() + File.pathSeparator + System.getenv("PATH"));
    return CommandProcess.start(folder, variables, words);
  }

  private void await(Process process, BooleanSupplier moment) {
    try {
      Awaitility.await()
          .atMost(LONGEST)
          .pollInterval(Duration.ofMillis(100))
          .failFast(() -> !process.isAlive())
          .until(moment::getAsBoolean);
    } catch (ConditionTimeoutException | TerminalFailureException e) {
      throw new AssertionError(output(), e);
    }
  }

  /** Kills the command and Terraform, like a power loss. */
  private static void killAll(Process process) throws InterruptedException {
    List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
    process.destroyForcibly().waitFor();
    all.forEach(ProcessHandle::destroyForcibly);
    all.forEach(each -> each.onExit().join());
  }

  /** Counts Terraform's completed steps. */
  private long finished(String log) {
    Path file = folder.resolve("run/modules/terraform/acceptance/aws").resolve(log);
    try (Stream<String> lines = Files.lines(file)) {
      return lines.filter(line -> line.contains("\"type\":\"apply_complete\"")).count();
    } catch (IOException e) {
      return 0; // Not started yet.
    }
  }

  private Run run() {
    try {
      return Json.read(Files.readString(folder.resolve("run/run.json")), Run.class);
    } catch (Exception e) {
      throw new AssertionError("no run", e);
    }
  }

  private String output() {
    try {
      return "seed " + seed + "\n" + Files.readString(folder.resolve("output"));
    } catch (IOException e) {
      return "seed " + seed + ", no output";
    }
  }

  /** Lists remaining instances, addresses and tables without using the command's code. */
  private List<String> left(String run) {
    List<String> left = new ArrayList<>();
    AwsSettings settings =
        new AwsSettings(
            DynamoDbLocalServer.REGION,
            DynamoDbLocalServer.ACCOUNT,
            run,
            new Endpoints(server, server, server));
    try (Ec2Client ec2 =
            new AwsClients(settings, DynamoDbLocalServer.CREDENTIALS).ec2(Duration.ofSeconds(30));
        DynamoDbClient tables =
            new AwsClients(settings, DynamoDbLocalServer.CREDENTIALS).dynamoDb()) {
      tables.listTables().tableNames().stream()
          .filter(name -> name.contains(run))
          .forEach(left::add);
      // Nothing else runs on that server which could have such a tag.
      Filter tagged = Filter.builder().name("tag-key").values(Run.TAG).build();
      ec2.describeAddresses(r -> r.filters(tagged))
          .addresses()
          .forEach(address -> left.add(address.allocationId()));
      ec2.describeSubnets(r -> r.filters(tagged))
          .subnets()
          .forEach(subnet -> left.add(subnet.subnetId()));
      ec2.describeInstances(r -> r.filters(tagged)).reservations().stream()
          .flatMap(reservation -> reservation.instances().stream())
          .filter(instance -> instance.state().name() != InstanceStateName.TERMINATED)
          .map(Instance::instanceId)
          .forEach(left::add);
    }
    return left;
  }
}
